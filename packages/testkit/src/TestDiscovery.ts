/**
 * A discovery whose results your test controls.
 *
 * @since 0.1.0
 */
import * as Field from "@gc/core/Field"
import * as OptionChecks from "@gc/core/unstable/OptionChecks"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Predicate from "effect/Predicate"
import * as Queue from "effect/Queue"
import * as Stream from "effect/Stream"
import * as SubscriptionRef from "effect/SubscriptionRef"
import * as Discovery from "@gc/core/Discovery"
import type { LocalNode } from "@gc/core/LocalNode"
import type { Peer } from "@gc/core/Peer"

/**
 * A discovery source that your test controls. Every node that runs the source receives the lookups that you emit.
 *
 * **Details**
 *
 * When a node starts running the source, it first receives the most recent lookup, if there has been one. The same
 * happens when it restarts the source after `break`.
 *
 * @category models
 * @since 0.1.0
 */
export interface TestDiscovery {
  readonly source: Discovery.Source
  /** Provides `source` as a layer. */
  readonly layer: Layer.Layer<Discovery.Discovery>
  /** Emits a successful lookup with this complete list of peers. */
  readonly set: (peers: ReadonlyArray<Peer>) => Effect.Effect<void>
  /** Emits a failed lookup. Pass either an error, or a string to use as the detail of a `LookupFailed` error. */
  readonly fail: (error: string | Discovery.DiscoveryError) => Effect.Effect<void>
  /**
   * Makes the streams that are currently running fail. Pass either an error, or a string to use as the detail of a
   * `SourceBroken` error.
   */
  readonly break: (error: string | Discovery.DiscoveryError) => Effect.Effect<void>
  /** Makes the most recent list final. The running streams end, and any later streams end after emitting that list. */
  readonly end: Effect.Effect<void>
  /** Returns the nodes that are currently running the source. */
  readonly running: Effect.Effect<ReadonlyArray<LocalNode>>
  /** Returns the running nodes that may be announced, which are those without `announce: false`. */
  readonly announced: Effect.Effect<ReadonlyArray<LocalNode>>
  /** Waits until the given number of nodes are running the source. */
  readonly awaitRunning: (count: number) => Effect.Effect<void>
}

type Lookups = Queue.Queue<Discovery.Lookup, Discovery.DiscoveryError | Cause.Done>

interface Run {
  readonly self: LocalNode
  readonly announced: boolean
  readonly lookups: Lookups
}

const described = Field.struct({
  name: OptionChecks.optional<string>("The name of the source.", "a string", Predicate.isString),
  peers: OptionChecks.optional<ReadonlyArray<Peer>>("The peers of the first lookup.", "a list of peers", Array.isArray)
})

/**
 * Creates a discovery that your test controls. Its name defaults to `test`. If you pass `peers`, they become its first
 * lookup.
 *
 * @category constructors
 * @since 0.1.0
 */
export const make = Effect.fnUntraced(function* (
  options: { readonly name?: string | undefined; readonly peers?: ReadonlyArray<Peer> | undefined } = {}
): Effect.fn.Return<TestDiscovery> {
  const { name = "test", peers } = OptionChecks.expectOptions(described, options)
  const runs = yield* SubscriptionRef.make<ReadonlyArray<Run>>([])
  let last: Discovery.Lookup | undefined = peers === undefined ? undefined : Discovery.peers(peers)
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
 * Provides a `Discovery` that always reports the given peers. Use `make` if your test needs to change them.
 *
 * @category layers
 * @since 0.1.0
 */
export const layer = (peers: ReadonlyArray<Peer>): Layer.Layer<Discovery.Discovery> =>
  Layer.unwrap(Effect.map(make({ peers }), (discovery) => discovery.layer))
