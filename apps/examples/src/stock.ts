/**
 * Every node has some apples, and asks all the nodes how many they have, once every two seconds.
 *
 * Run this in two terminals or more:
 *
 *     node apps/examples/src/stock.ts
 *
 * Each node logs the total, followed by the answer from each node. Press Ctrl-C to leave the cluster.
 */
import { Cluster, Program } from "@gc/core"
import * as Epmd from "@gc/discovery-epmd"
import * as ClusterRpc from "@gc/rpc"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Exit, Layer, Schedule, Schema, Stream } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"

const group = RpcGroup.make(Rpc.make("Apples", { success: Schema.Int }))
class Stock extends ClusterRpc.Service<Stock>()("examples/Stock", { name: "stock", group }) {}

const apples = 1 + (process.pid % 9)

const program = Effect.gen(function* () {
  const stock = yield* Stock
  const count = Effect.gen(function* () {
    const answers = yield* Stream.runCollect(stock.all((node) => Effect.timeout(node.Apples(), "1 second")))
    const sum = answers.reduce((total, { exit }) => total + (Exit.isSuccess(exit) ? exit.value : 0), 0)
    const each = answers.map(({ exit, node }) => `${node} ${Exit.isSuccess(exit) ? exit.value : "does not answer"}`)
    yield* Effect.log(`${sum} apples: ${each.join(", ")}`)
  })
  yield* Effect.repeat(count, Schedule.spaced("2 seconds"))
})

const ClusterLive = Cluster.layer({ cluster: "shop" }).pipe(
  Layer.provide([Epmd.layer(), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)
const StockLive = Layer.merge(Stock.layer, Stock.layerServer()).pipe(
  Layer.provide(group.toLayer({ Apples: () => Effect.succeed(apples) }))
)

Program.run(Effect.provide(program, Layer.provide(StockLive, ClusterLive)))
