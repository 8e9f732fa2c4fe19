import * as Sqlite from "@effect/sql-sqlite-node/SqliteClient"
import { Cluster, Leader, Program } from "@gc/core"
import * as Epmd from "@gc/discovery-epmd"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer } from "effect"

const ReportLive = Effect.gen(function* () {
  const sql = yield* Sqlite.SqliteClient
  yield* sql`CREATE TABLE IF NOT EXISTS reports (due integer PRIMARY KEY)`
  const lastRun = Effect.map(
    sql<{ due: number | null }>`SELECT max(due) AS due FROM reports`,
    ([row]) => row?.due
  )

  return Leader.layerSchedule(
    "report",
    { cron: process.argv[2] ?? "0 3 * * *", lastRun },
    (due) =>
      sql`INSERT INTO reports VALUES (${due.getTime()}) ON CONFLICT DO NOTHING`.pipe(
        Effect.andThen(Effect.log(`report of ${due.toISOString()}`))
      )
  )
}).pipe(Layer.unwrap)

const ClusterLive = Cluster.layer({ cluster: "shop" }).pipe(
  Layer.provide([Epmd.layer(), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

Program.run(
  Layer.launch(
    Layer.provide(ReportLive, [ClusterLive, Sqlite.layer({ filename: "reports.sqlite" })])
  )
)
