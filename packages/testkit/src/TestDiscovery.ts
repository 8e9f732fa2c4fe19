/**
 * A discovery that is controlled by a test.
 *
 * @since 0.1.0
 */
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Queue from "effect/Queue"
import * as Stream from "effect/Stream"
import * as SubscriptionRef from "effect/SubscriptionRef"
import * as Discovery from "@gc/core/Discovery"
import type { LocalNode } from "@gc/core/LocalNode"
import type { Peer } from "@gc/core/Peer"

/**
 * A source that emits the looks of the test to every node that runs it.
 *
 * **Details**
 *
 * A node that starts to run it first receives the last look, if there was one. The same holds if it runs the source again after `break`.
 *
 * @category models
 * @since 0.1.0
 */
export interface TestDiscovery {
  readonly source: Discovery.Source
  /** `source` as a layer. */
  readonly layer: Layer.Layer<Discovery.Discovery>
  /** Emits a look with this complete set. */
  readonly set: (peers: ReadonlyArray<Peer>) => Effect.Effect<void>
  /** Emits a failed look: `LookFailed` with this detail, or this error. */
  readonly fail: (error: string | Discovery.DiscoveryError) => Effect.Effect<void>
  /** Fails the streams that run now, with `SourceBroken` and this detail, or with this error. */
  readonly break: (error: string | Discovery.DiscoveryError) => Effect.Effect<void>
  /** Makes the last set final: current streams end, and later ones end after emitting it. */
  readonly end: Effect.Effect<void>
  /** The nodes that run the source now. */
  readonly running: Effect.Effect<ReadonlyArray<LocalNode>>
  /** The nodes among them that may be announced, which excludes `announce: false`. */
  readonly announced: Effect.Effect<ReadonlyArray<LocalNode>>
  /** Waits until this number of nodes runs the source. */
  readonly awaitRunning: (count: number) => Effect.Effect<void>
}

type Lookups = Queue.Queue<Discovery.Lookup, Discovery.DiscoveryError | Cause.Done>

interface Run {
  readonly self: LocalNode
  readonly announced: boolean
  readonly lookups: Lookups
}

/**
 * Creates a source. Its default name is `test`. With `peers`, it has a first look.
 *
 * @category constructors
 * @since 0.1.0
 */
export const make = Effect.fnUntraced(function* (
  options: { readonly name?: string | undefined; readonly peers?: ReadonlyArray<Peer> | undefined } = {}
): Effect.fn.Return<TestDiscovery> {
  const name = options.name ?? "test"
  const runs = yield* SubscriptionRef.make<ReadonlyArray<Run>>([])
  let last: Discovery.Lookup | undefined = options.peers === undefined ? undefined : Discovery.peers(options.peers)
  let ended = false

  const each = (act: (lookups: Lookups) => void) =>
    Effect.map(SubscriptionRef.get(runs), (all) => all.forEach((run) => act(run.lookups)))

  const lookup = (next: Discovery.Lookup) =>
    Effect.suspend(() => {
      last = next
      return each((lookups) => Queue.offerUnsafe(lookups, next))
    })

  const failedWith = (reason: Discovery.DiscoveryReason) => new Discovery.DiscoveryError({ source: name, reason })

  const source = Discovery.make({
    name,
    looks: ({ announce, self }) =>
      Stream.unwrap(
        Effect.gen(function* () {
          const run: Run = {
            self,
            announced: announce !== false,
            lookups: yield* Queue.unbounded<Discovery.Lookup, Discovery.DiscoveryError | Cause.Done>()
          }
          if (last !== undefined) Queue.offerUnsafe(run.lookups, last)
          if (ended) Queue.endUnsafe(run.lookups)
          yield* Effect.acquireRelease(
            SubscriptionRef.update(runs, (all) => [...all, run]),
            () => SubscriptionRef.update(runs, (all) => all.filter((other) => other !== run))
          )
          return Stream.fromQueue(run.lookups)
        })
      )
  })

  return {
    source,
    layer: Layer.succeed(Discovery.Discovery, source),
    set: (peers) => lookup(Discovery.peers(peers)),
    fail: (error) =>
      lookup(
        Discovery.unknown(typeof error === "string" ? failedWith(new Discovery.LookupFailed({ detail: error })) : error)
      ),
    break: (error) => {
      const broken = typeof error === "string" ? failedWith(new Discovery.SourceBroken({ detail: error })) : error
      return each((lookups) => Queue.failCauseUnsafe(lookups, Cause.fail(broken)))
    },
    end: Effect.suspend(() => {
      ended = true
      return each((lookups) => Queue.endUnsafe(lookups))
    }),
    running: Effect.map(SubscriptionRef.get(runs), (all) => all.map((run) => run.self)),
    announced: Effect.map(SubscriptionRef.get(runs), (all) =>
      all.filter((run) => run.announced).map((run) => run.self)
    ),
    awaitRunning: (count) =>
      SubscriptionRef.changes(runs).pipe(
        Stream.filter((all) => all.length === count),
        Stream.take(1),
        Stream.runDrain
      )
  }
})

/**
 * `make` as a layer of `Discovery`, for sets that do not change.
 *
 * @category layers
 * @since 0.1.0
 */
export const layer = (peers: ReadonlyArray<Peer>): Layer.Layer<Discovery.Discovery> =>
  Layer.unwrap(Effect.map(make({ peers }), (discovery) => discovery.layer))
