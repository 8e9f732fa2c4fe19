import { Cluster, Program, Topics } from "@gc/core"
import * as Epmd from "@gc/discovery-epmd"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer, Schema, Stream } from "effect"
import { createInterface } from "node:readline"

const program = Effect.gen(function* () {
  const chat = yield* Topics.make("chat", Schema.Struct({ text: Schema.String }))
  const topic = `room/${process.argv[2] ?? "red"}`

  const events = yield* chat.subscribe(topic)
  yield* Effect.forkChild(
    Stream.runForEach(events, (event) =>
      event._tag === "Gap"
        ? Effect.log(`may have missed messages from ${event.from}`)
        : Effect.log(`${event.from}: ${event.message.text}`)
    )
  )

  const lines = Stream.fromAsyncIterable(createInterface({ input: process.stdin }), String)
  yield* Stream.runForEach(lines, (text) => chat.publish(topic, { text }))
})

const ClusterLive = Cluster.layer({ cluster: "shop" }).pipe(
  Layer.provide([Epmd.layer(), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

Program.run(Effect.provide(program, ClusterLive))
