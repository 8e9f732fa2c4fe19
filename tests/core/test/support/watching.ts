import type { ConnectError } from "@gc/core/ClusterError"
import type { ClusterEvent } from "@gc/core/ClusterEvent"
import { Entropy } from "@gc/core/unstable/Machine"
import * as Observer from "@gc/core/Observer"
import * as Peer from "@gc/core/Peer"
import { Transport } from "@gc/core/Transport"
import * as SeededEntropy from "@gc/testkit/unstable/SeededEntropy"
import * as Clock from "effect/Clock"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Result from "effect/Result"
import * as Stream from "effect/Stream"
import { addressOf, type makeWorld } from "./world.ts"

type World = Effect.Success<ReturnType<typeof makeWorld>>

const cookie = `hex:${"0123456789abcdef".repeat(4)}`

/** Creates an observer on its own host, with the clock of that host. */
export const observerOn = Effect.fnUntraced(function* (
  world: World,
  host: string,
  options: Partial<Observer.Options> = {}
) {
  const services = Context.make(Transport, world.network.transport(host)).pipe(
    Context.add(Clock.Clock, world.network.clock(host)),
    Context.add(Entropy, SeededEntropy.make(host))
  )
  const observer = yield* Observer.make({ cluster: "test", name: `${host}@${host}`, cookie, ...options }).pipe(
    Effect.provideContext(services)
  )
  const observe = (peer: Peer.Peer) => Stream.provideContext(observer.observe(peer), services)
  const hear = (peer: Peer.Peer) => Stream.provideContext(observer.observe(peer, { hearing: true }), services)
  return { ...observer, observe, hear }
})

const peerAt = (host: string): Peer.Peer => Peer.fromAddress(addressOf(host))

/** A running observation. */
interface Watch {
  readonly received: ReadonlyArray<ClusterEvent | Observer.Synced>
  /** `received` as strings: `Up a@a`, `Synced`, `Down c@c`. */
  readonly texts: () => ReadonlyArray<string>
  /** `received` without `Synced`. */
  readonly events: () => ReadonlyArray<ClusterEvent>
  readonly end: Effect.Effect<ConnectError | "ended">
  readonly stop: Effect.Effect<void>
}

/** Observes a node in the background. Waits for `gate` before each event. */
export const watch = Effect.fnUntraced(function* (
  observer: { readonly observe: (peer: Peer.Peer) => Stream.Stream<ClusterEvent | Observer.Synced, ConnectError> },
  host: string,
  gate: Effect.Effect<unknown> = Effect.void
) {
  const received: Array<ClusterEvent | Observer.Synced> = []
  const fiber = yield* observer.observe(peerAt(host)).pipe(
    Stream.runForEach((each) =>
      Effect.andThen(
        gate,
        Effect.sync(() => void received.push(each))
      )
    ),
    Effect.result,
    Effect.forkScoped({ startImmediately: true })
  )
  const watching: Watch = {
    received,
    texts: () => received.map((each) => (each._tag === "Synced" ? each._tag : `${each._tag} ${each.member.name}`)),
    events: () => received.flatMap((each) => (each._tag === "Synced" ? [] : [each])),
    end: Effect.map(Fiber.join(fiber), (result) => (Result.isFailure(result) ? result.failure : "ended")),
    stop: Fiber.interrupt(fiber)
  }
  return watching
})
