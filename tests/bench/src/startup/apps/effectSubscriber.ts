/** Subscribes with the Effect API and the imports of the manual, and leaves again. */
import { Cluster, Program, Topics } from "@gc/core"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer, Schema } from "effect"
import { address, cookie, reportStart } from "./reportStart.ts"

class Chat extends Topics.Service<Chat>()("bench/Chat", {
  name: "chat",
  schema: Schema.Struct({ text: Schema.String })
}) {}

const AppLive = Chat.layer.pipe(
  Layer.provide(Cluster.layer({ cluster: "bench", cookie })),
  Layer.provide([Static.layer([address]), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

const program = Chat.use((chat) => chat.subscribe("lobby")).pipe(Effect.map(reportStart), Effect.scoped)

Program.run(Effect.provide(program, AppLive))
