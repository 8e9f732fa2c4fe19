import type * as Peer from "@gc/core/Peer"
import { type Delays, doublingDelay } from "@gc/core/unstable/Delays"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Result from "effect/Result"
import * as Stream from "effect/Stream"
import { type EventRecord, recordOf } from "../events.ts"
import { type CliFailure, failure } from "../failure.ts"
import type { Entrance } from "./entrance.ts"
import { reach, type Reached } from "./reach.ts"
import { difference, View } from "./view.ts"

/** The delays between the attempts to find a node. */
const delays: Delays = { first: 500, longest: 15_000 }

/** The number of attempts to read the members, each from another node if one ends meanwhile. */
const attempts = 3

/** The members as one node of the cluster sees them. */
export interface Snapshot {
  readonly by: Reached
  readonly view: View
}

const take = Effect.fnUntraced(function* (entrance: Entrance) {
  const by = yield* reach(entrance)
  const view = new View()
  yield* entrance.observer.observe(by.peer).pipe(
    Stream.takeUntil((event) => event._tag === "Synced"),
    Stream.runForEach((event) => Effect.sync(() => void (event._tag !== "Synced" && view.apply(event))))
  )
  return { by, view } satisfies Snapshot
})

/** Reads the members from the first node that answers. */
export const snapshot = (entrance: Entrance): Effect.Effect<Snapshot, CliFailure> =>
  take(entrance).pipe(
    Effect.retry({ while: (error) => error._tag === "ConnectError", times: attempts - 1 }),
    Effect.catchTag("ConnectError", (error) => failure("failed", error.message))
  )

/** A record about the watched node: `watching`, `synced` or `lost`. */
const recordOfWatching = (event: string, { node }: Reached, more: object = {}): EventRecord => ({
  event,
  node: node.name,
  instance: node.instance,
  at: new Date().toISOString(),
  ...more
})

/** Where `watch` prints: `emit` is for events, and `say` for notes to the user. */
export interface Output {
  readonly emit: (record: EventRecord) => Effect.Effect<void>
  readonly say: (text: string) => Effect.Effect<void>
}

/**
 * Watches one node until the link closes, and returns whether its full list of members had arrived. Members that have
 * already been printed are not printed again.
 */
const watchNode = (entrance: Entrance, by: Reached, state: { view: View | undefined }, { emit }: Output) =>
  Effect.gen(function* () {
    yield* emit(recordOfWatching("watching", by))
    const before = state.view
    const view = new View()
    let isSynced = false
    const ended = yield* entrance.observer.observe(by.peer).pipe(
      Stream.runForEach((event) =>
        Effect.gen(function* () {
          if (event._tag === "Synced") {
            if (before !== undefined) yield* Effect.forEach(difference(before, view), emit, { discard: true })
            isSynced = true
            state.view = view
            return yield* emit(recordOfWatching("synced", by))
          }
          view.apply(event)
          if (isSynced || before === undefined) yield* emit(recordOf(event))
        })
      ),
      Effect.result
    )
    if (Result.isFailure(ended) && ended.failure.reason === "shutting_down") {
      const member = state.view?.get(by.node.name)
      if (member?.instance === by.node.instance) {
        const left = { _tag: "Left", member } as const
        state.view?.apply(left)
        yield* emit(recordOf(left))
      }
    }
    const reason = Result.isFailure(ended) ? ended.failure.detail : "the node closed the link"
    yield* emit(recordOfWatching("lost", by, { reason }))
    return isSynced
  })

/** Returns the peers to try after the watched node has gone: the other members, at their advertised addresses. */
const remainingPeers = (view: View | undefined, gone: Reached): ReadonlyArray<Peer.Peer> =>
  (view?.members ?? [])
    .filter(({ instance }) => instance !== gone.node.instance)
    .flatMap(({ addresses, name }) => addresses.slice(0, 1).map((address) => ({ name, address })))

/** Watches the cluster through one node after another, without an end. Fails if no node can be reached at the start. */
export const watchCluster = (entrance: Entrance, output: Output): Effect.Effect<never, CliFailure> =>
  Effect.gen(function* () {
    const state: { view: View | undefined } = { view: undefined }
    let by = yield* reach(entrance)
    for (;;) {
      if (!(yield* watchNode(entrance, by, state, output))) yield* Effect.sleep(delays.first)
      const known = remainingPeers(state.view, by)
      yield* output.say(`lost the link to ${by.node.name}; connecting to another node`)
      for (let failures = 1; ; failures++) {
        const next = yield* Effect.result(reach(entrance, known))
        if (Result.isSuccess(next)) {
          by = next.success
          break
        }
        const delay = doublingDelay(delays, failures)
        yield* output.say(`${next.failure.message}\nretrying in ${Duration.toSeconds(delay)} s`)
        yield* Effect.sleep(delay)
      }
    }
  })
