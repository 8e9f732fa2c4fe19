/** An Effect app with the imports of the manual. It starts a node, answers one call of its own, and prints what that has cost. */
import { Cluster, Program } from "@gc/core"
import * as Static from "@gc/discovery-static"
import * as ClusterRpc from "@gc/rpc"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer, Redacted } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"

const group = RpcGroup.make(Rpc.make("Ping"))
class Pings extends ClusterRpc.Service<Pings>()("bench/Pings", { name: "pings", group }) {}

const AppLive = Layer.merge(Pings.layer, Pings.layerServer()).pipe(
  Layer.provide(group.toLayer({ Ping: () => Effect.void })),
  Layer.provide(Cluster.layer({ cluster: "startup", cookie: Redacted.make(`hex:${"5a".repeat(32)}`) })),
  Layer.provide([Static.layer([]), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

const program = Effect.gen(function* () {
  yield* Pings.use((pings) => pings.any.Ping())
  const { system, user } = process.cpuUsage()
  process.stdout.write(`started ${(system + user) / 1_000} ${process.memoryUsage.rss() / 2 ** 20}\n`)
})

Program.run(Effect.provide(program, AppLive))
