import * as PgClient from "@effect/sql-pg/PgClient"
import { Program } from "@gc/core"
import { Config, Effect } from "effect"

const program = Effect.gen(function* () {
  const sql = yield* PgClient.PgClient
  const invoice = Effect.gen(function* () {
    yield* sql`SET LOCAL idle_in_transaction_session_timeout = '5s'`
    yield* sql`SELECT pg_advisory_xact_lock(hashtext(${"invoices"}))`
    const [row] = yield* sql<{
      next: number
    }>`SELECT coalesce(max(number), 0) + 1 AS next FROM invoices`
    yield* Effect.log(`writing invoice ${row?.next}`)
    yield* Effect.sleep("200 millis")
    yield* sql`INSERT INTO invoices VALUES (${row?.next})`
  })
  return yield* Effect.forever(sql.withTransaction(invoice))
})

Program.run(
  Effect.provide(
    program,
    PgClient.layerConfig({ url: Config.Redacted("DATABASE_URL") })
  )
)
