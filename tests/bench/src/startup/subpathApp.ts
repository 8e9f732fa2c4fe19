/** The app of `app.ts`, which imports each module by its subpath, as the page about tuning advises. */
import * as Cluster from "@gc/core/Cluster"
import * as Program from "@gc/core/Program"
import * as Static from "@gc/discovery-static"
import * as ClusterRpc from "@gc/rpc"
import * as Tcp from "@gc/transport-tcp"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Redacted from "effect/Redacted"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"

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
