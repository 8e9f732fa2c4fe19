import { Cluster, Program, Topics } from "@gc/core"
import * as Epmd from "@gc/discovery-epmd"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer, Schema, Stream } from "effect"
import { createInterface } from "node:readline"

const Line = Schema.Struct({ text: Schema.String })
class Chat extends Topics.Service<Chat>()("app/Chat", {
  name: "chat",
  schema: Line
}) {}

const topic = `room/${process.argv[2] ?? "red"}`
const ReaderLive = Chat.layerHandler(topic, ({ from, ...event }) =>
  Effect.log(
    event._tag === "Gap"
      ? `may have missed messages from ${from}`
      : `${from}: ${event.message.text}`
  )
)

const program = Chat.use((chat) => {
  const lines = Stream.fromAsyncIterable(
    createInterface({ input: process.stdin }),
    String
  )
  return Stream.runForEach(lines, (text) => chat.publish(topic, { text }))
})

const ClusterLive = Cluster.layer({ cluster: "shop" }).pipe(
  Layer.provide([Epmd.layer(), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

const AppLive = ReaderLive.pipe(
  Layer.provideMerge(Chat.layer),
  Layer.provide(ClusterLive)
)

Program.run(Effect.provide(program, AppLive))
