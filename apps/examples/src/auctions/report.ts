/** This scheduled job runs on one node. Its next run is stored in the database, so a deploy doesn't reset it. */
import { Cron, Effect } from "effect"
import { ClusterCron } from "effect/cluster"
import { SqlClient } from "effect/sql"

export const ReportLive = ClusterCron.make({
  name: "Report",
  cron: Cron.parseUnsafe("* * * * *", "UTC"),
  execute: Effect.gen(function* () {
    const sql = yield* SqlClient.SqlClient
    const [total] = yield* sql<{ bids: number }>`SELECT CAST(count(*) AS INT) AS bids FROM bids`
    yield* Effect.log(`bids so far: ${total?.bids}`)
  })
})
