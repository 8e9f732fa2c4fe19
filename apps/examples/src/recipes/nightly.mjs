import { join } from "@gc/node"
import { DatabaseSync } from "node:sqlite"

const cluster = await join({
  cluster: "shop",
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { epmd: {} }
})
const db = new DatabaseSync("reports.sqlite", { timeout: 5_000 })
db.exec("CREATE TABLE IF NOT EXISTS store (key text PRIMARY KEY, value text)")

const store = {
  get: (key) =>
    db.prepare("SELECT value FROM store WHERE key = ?").get(key)?.value,
  set: (key, value) =>
    db.prepare("REPLACE INTO store VALUES (?, ?)").run(key, value)
}

cluster.schedule(
  "report",
  { cron: process.argv[2] ?? "0 3 * * *", store },
  (due) => console.log(`report of ${due.toISOString()}`)
)
