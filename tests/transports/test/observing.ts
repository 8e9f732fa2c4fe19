import * as Observer from "@gc/core/Observer"
import type { StreamOptions } from "@gc/core/StreamOptions"
import type * as Peer from "@gc/core/Peer"
import * as Transport from "@gc/core/Transport"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Result from "effect/Result"
import * as Stream from "effect/Stream"
import { cookie } from "./joining.ts"
import type { TransportUnderTest } from "./transportUnderTest.ts"

/** Starts an observer of the cluster in `joining.ts`. */
export const observer = (
  subject: TransportUnderTest,
  options: Partial<Observer.Options> = {},
  own: StreamOptions = {}
) =>
  Observer.make({ cluster: "orders", cookie, ...options }).pipe(
    Effect.provideService(Transport.Transport, subject.make({ host: "127.0.0.1", port: 0, ...own }))
  )

/** Observes a cluster in the background. Returns the events so far, and the reason for the end. */
export const watch = Effect.fnUntraced(function* (watcher: Observer.Observer, peer: Peer.Peer) {
  const events: Array<string> = []
  const fiber = yield* watcher.observe(peer).pipe(
    Stream.runForEach((each) =>
      Effect.sync(() => void events.push(each._tag === "Synced" ? each._tag : `${each._tag} ${each.member.name}`))
    ),
    Effect.result,
    Effect.forkScoped
  )
  const end = Effect.map(Fiber.join(fiber), (result) => (Result.isFailure(result) ? result.failure.reason : "ended"))
  return { events: events as ReadonlyArray<string>, end, stop: Fiber.interrupt(fiber) }
})
