/**
 * A server with a job or a singleton that kills its process once the file `bug` exists: `node crashing.ts KIND FOLDER [SEED...]`.
 * It prints its address when it is ready.
 */
import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import { Address, Cluster, Leader, Program } from "@gc/core"
import * as Static from "@gc/discovery-static"
import * as EffectCluster from "@gc/effect-cluster"
import * as Tcp from "@gc/transport-tcp"
import { Console, Effect, Layer } from "effect"
import * as Singleton from "effect/cluster/Singleton"
import { existsSync } from "node:fs"
import { join } from "node:path"

const [kind, folder = "", ...seeds] = process.argv.slice(2)

const work = Effect.gen(function* () {
  yield* Console.log("working")
  while (!existsSync(join(folder, "bug"))) yield* Effect.sleep("50 millis")
  process.kill(process.pid, "SIGKILL")
})

const ClusterLive = Cluster.layer({
  cluster: "shop",
  node: `web-${process.pid}@127.0.0.1`,
  cookie: `hex:${"5a".repeat(32)}`
}).pipe(Layer.provide([Static.layer(seeds), Tcp.layer({ host: "127.0.0.1", port: 0 })]))

const SingletonLive = Singleton.make("export", work).pipe(
  Layer.provide(EffectCluster.layer({ shardingConfig: { shardsPerGroup: 20 } })),
  Layer.provide(SqliteClient.layer({ filename: join(folder, "shop.sqlite") }))
)

const WorkLive: Layer.Layer<never, unknown, Cluster.Cluster> =
  kind === "job" ? Leader.layer("export", work) : SingletonLive

const program = Effect.gen(function* () {
  const cluster = yield* Cluster.Cluster
  yield* cluster.awaitMembers(seeds.length + 1)
  yield* Console.log(`ready ${Address.format(cluster.self.addresses[0]!)}`)
  return yield* Effect.never
})

Program.run(Effect.provide(program, Layer.provideMerge(WorkLive, ClusterLive)))
