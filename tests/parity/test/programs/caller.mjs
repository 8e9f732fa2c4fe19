/**
 * Serves `pid`, and keeps calling it on whichever node gc picks, until its input ends. It prints who answered each call, and
 * exits with an error if one fails. The argument is the API, and the environment configures the node.
 */
import { Cluster, Program } from "@gc/core"
import * as Static from "@gc/discovery-static"
import { join } from "@gc/node"
import * as Procedures from "@gc/rpc/Procedures"
import * as Tcp from "@gc/transport-tcp"
import * as Ws from "@gc/transport-ws"
import { Effect, Layer, Schema } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"
import { setTimeout as sleep } from "node:timers/promises"

const keepCalling = async (call) => {
  for (process.stdin.resume(); !process.stdin.readableEnded; await sleep(10)) {
    for (const pid of await Promise.all([call(), call(), call()])) console.log(`answered by ${pid}.`)
  }
}

const answer = () => sleep(5, process.pid)

if (process.argv[2] === "node") {
  const cluster = await join()
  cluster.serve("pid", answer)
  await keepCalling(() => cluster.call("pid", {}))
  await cluster.leave()
} else {
  const group = RpcGroup.make(Rpc.make("pid", { payload: {}, success: Schema.Int }))
  const layer = Procedures.layerServer(group).pipe(
    Layer.provide(group.toLayer({ pid: () => Effect.promise(answer) })),
    Layer.provideMerge(Cluster.layerEnvironment({ discovery: [Static.plugin], transport: [Tcp.plugin, Ws.plugin] }))
  )
  const main = Effect.flatMap(Procedures.makeClients(group), (clients) =>
    Effect.promise(() => keepCalling(() => Effect.runPromise(clients.any.pid({}))))
  )
  Program.run(Effect.provide(Effect.scoped(main), layer))
}
