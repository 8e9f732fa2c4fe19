import { Cluster, Leader, Program } from "@gc/core"
import * as Epmd from "@gc/discovery-epmd"
import * as Tcp from "@gc/transport-tcp"
import { Effect, FiberSet, Layer } from "effect"
import cron from "node-cron"

const CronLive = Effect.gen(function* () {
  const leader = yield* Leader.make("cron")
  const run = yield* FiberSet.makeRuntimePromise()
  // The check rejects if your app stops while it is waiting for an election.
  cron.setRunCoordinator({ shouldRun: () => run(leader.isSelf).catch(() => false) })
  cron.schedule("* * * * * *", () => run(Effect.log("reads the mailbox")), {
    name: "mailbox",
    distributed: true
  })
  yield* Effect.addFinalizer(() => Effect.promise(() => cron.shutdown()))
}).pipe(Layer.effectDiscard)

const ClusterLive = Cluster.layer({ cluster: "shop" }).pipe(
  Layer.provide([Epmd.layer(), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

Program.run(Layer.launch(Layer.provide(CronLive, ClusterLive)))
