import { setTimeout } from "node:timers/promises"
import pg from "pg"

const db = new pg.Client(process.env.DATABASE_URL)
db.on("error", console.error)
await db.connect()

while (true) {
  await db.query("BEGIN; SET LOCAL idle_in_transaction_session_timeout = '5s'")
  await db.query("SELECT pg_advisory_xact_lock(hashtext($1))", ["invoices"])
  const [{ next }] = (
    await db.query("SELECT coalesce(max(number), 0) + 1 AS next FROM invoices")
  ).rows
  console.log(`writing invoice ${next}`)
  await setTimeout(200)
  await db.query("INSERT INTO invoices VALUES ($1)", [next])
  await db.query("COMMIT")
}
