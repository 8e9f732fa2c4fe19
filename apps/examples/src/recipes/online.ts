import { Cluster, Presence, Program } from "@gc/core"
import * as Epmd from "@gc/discovery-epmd"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer, Schema, Stream } from "effect"

class Online extends Presence.Service<Online>()("app/Online", {
  name: "online",
  schema: Schema.Null
}) {}

const program = Effect.gen(function* () {
  const online = yield* Online
  const who = Effect.map(online.entries, (all) =>
    all.map(({ key, node }) => `${key} on ${node}`).join(", ")
  )
  yield* online.publish(process.argv[2] ?? "ada", null)
  yield* Stream.runForEachArray(online.changes, () =>
    Effect.flatMap(who, Effect.log)
  )
})

const ClusterLive = Cluster.layer({ cluster: "shop" }).pipe(
  Layer.provide([Epmd.layer(), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

Program.run(Effect.provide(program, Layer.provide(Online.layer, ClusterLive)))
