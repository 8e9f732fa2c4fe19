import * as Sqlite from "@effect/sql-sqlite-node/SqliteClient"
import { Cluster, Leader, Program } from "@gc/core"
import * as Epmd from "@gc/discovery-epmd"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer } from "effect"
import { KeyValueStore } from "effect/persistence"

const ReportLive = Leader.layerSchedule(
  "report",
  { cron: process.argv[2] ?? "0 3 * * *", store: KeyValueStore.KeyValueStore },
  (due) => Effect.log(`report of ${due.toISOString()}`)
)

const StoreLive = KeyValueStore.layerSql().pipe(
  // The first attempt fails if another node is creating the table just then.
  Layer.catchCause(() => KeyValueStore.layerSql()),
  Layer.provide(Sqlite.layer({ filename: "reports.sqlite" }))
)

const ClusterLive = Cluster.layer({ cluster: "shop" }).pipe(
  Layer.provide([Epmd.layer(), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

Program.run(Layer.launch(Layer.provide(ReportLive, [ClusterLive, StoreLive])))
