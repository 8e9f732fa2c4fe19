/** The part for all nodes: they record events, and broadcast numbers. */
import * as Channel from "@gc/core/Channel"
import * as Cluster from "@gc/core/Cluster"
import * as Tcp from "@gc/transport-tcp"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Stream from "effect/Stream"
import type { Id } from "../history.ts"
import { by, heard, role, write } from "./self.ts"

export const NodeLive = Cluster.layer({
  cluster: "nemesis",
  node: role.name,
  cookie: role.cookie,
  metadata: { id: by }
}).pipe(Layer.provide(Tcp.layer({ host: role.host, port: role.port })))

/** Does a step with the numbers from 1 on, with a pause in milliseconds after each, until the scope closes. */
export const repeat = <E, R>(pause: number, step: (n: number) => Effect.Effect<unknown, E, R>) => {
  let n = 0
  return Effect.suspend(() => step(++n)).pipe(Effect.andThen(Effect.sleep(pause)), Effect.forever, Effect.forkScoped)
}

export const takePart = Effect.gen(function* () {
  const cluster = yield* Cluster.Cluster
  yield* cluster.events.pipe(
    Stream.filter(({ _tag, member }) => !member.self && _tag !== "Updated" && _tag !== "Removed"),
    Stream.runForEach((event) =>
      Effect.sync(() => {
        const peer = event.member.metadata["id"] as Id
        write({ is: "seen", by, peer, tag: event._tag, ...(event._tag === "Down" && { reason: event.reason }) })
      })
    ),
    Effect.forkScoped
  )
  const { broadcast, receive } = yield* Channel.bytes("numbers")
  yield* Effect.map(receive, (messages) => {
    for (const { message } of messages) heard.push(JSON.parse(Buffer.from(message).toString()) as [Id, number])
  }).pipe(Effect.forever, Effect.forkScoped)
  // Three in a row, so that there are messages in flight that could overtake each other.
  yield* repeat(1_000, (round) => {
    write({ is: "sent", by, over: "channel", n: 3 * round })
    return Effect.forEach([2, 1, 0], (back) => broadcast(Buffer.from(JSON.stringify([by, 3 * round - back]))))
  })
})
