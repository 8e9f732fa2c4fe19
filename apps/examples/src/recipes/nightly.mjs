import { join } from "@gc/node"
import { DatabaseSync } from "node:sqlite"

const cluster = await join({
  cluster: "shop",
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { epmd: {} }
})
const db = new DatabaseSync("reports.sqlite", { timeout: 5_000 })
db.exec("CREATE TABLE IF NOT EXISTS reports (due integer PRIMARY KEY)")

const lastRun = () =>
  db.prepare("SELECT max(due) AS due FROM reports").get().due

cluster.schedule(
  "report",
  { cron: process.argv[2] ?? "0 3 * * *", lastRun },
  (due) => {
    const insert = "INSERT INTO reports VALUES (?) ON CONFLICT DO NOTHING"
    db.prepare(insert).run(due.getTime())
    console.log(`report of ${due.toISOString()}`)
  }
)
