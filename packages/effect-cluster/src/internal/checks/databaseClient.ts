import { oneLine } from "@gc/core/unstable/Safeguards"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import { SqlClient } from "effect/sql/SqlClient"
import { isSqlError } from "effect/sql/SqlError"
import { SetupFailed } from "../../SetupFailed.ts"
import { clientForStorages, isPostgres } from "../postgres/client.ts"
import { findCompetingSchema } from "../postgres/sessionLocks.ts"
import { innermost } from "./innermost.ts"

export const databaseFailed = (cause: unknown): SetupFailed =>
  new SetupFailed({
    reason: isSqlError(cause) && cause.reason._tag === "ConnectionError" ? "unreachable" : "database",
    detail: innermost(cause),
    cause
  })

/**
 * How long to wait for a second connection before concluding that the SQL client only opens one.
 */
const timeout = "10 seconds"

/**
 * Returns the SQL client for Effect's storages, after checking that the app's client can hold the locks of shards.
 *
 * If these locks belong to PostgreSQL sessions, each connection must keep a session of its own. An idle pooler in transaction
 * mode gives two connections the same session, and a busy one keeps changing them.
 */
export const checkedClient = (hasSessionLocks: boolean): Effect.Effect<SqlClient, SetupFailed, SqlClient> =>
  Effect.gen(function* () {
    const found = yield* Effect.serviceOption(SqlClient)
    // The types require a client, but Node also runs programs with type errors.
    if (Option.isNone(found)) return yield* new SetupFailed({ reason: "client" })
    const sql = found.value
    if (!isPostgres(sql)) return sql
    // PGlite only has one session, so Effect keeps its locks in rows.
    if (hasSessionLocks && sql.driver !== "pglite") {
      yield* compareSessions(sql)
      const schema = yield* Effect.mapError(findCompetingSchema(sql), ({ cause }) => databaseFailed(cause))
      if (schema !== undefined)
        return yield* new SetupFailed({ reason: "locks", detail: `found in the schema ${oneLine(schema)}` })
    }
    return yield* Effect.catchTag(clientForStorages(sql), "SqlError", (cause) => Effect.fail(databaseFailed(cause)))
  })

/** How many times each connection is asked for its PostgreSQL process ID, to detect a pooler. */
const samples = 20

const compareSessions = (sql: SqlClient): Effect.Effect<void, SetupFailed> =>
  Effect.gen(function* () {
    const one = yield* sql.reserve
    const other = yield* Effect.timeout(sql.reserve, timeout)
    const sessions: Array<unknown> = []
    for (const connection of [one, other]) {
      const ask = connection.executeUnprepared("SELECT pg_backend_pid() AS pid", [], undefined)
      const answers = yield* Effect.replicateEffect(ask, samples)
      sessions.push(...new Set(answers.map((rows) => rows[0].pid)))
    }
    if (sessions.length > 2 || sessions[0] === sessions[1]) return yield* new SetupFailed({ reason: "pooler" })
  }).pipe(
    Effect.scoped,
    Effect.catchTags({
      SqlError: (cause) => Effect.fail(databaseFailed(cause)),
      TimeoutError: () => Effect.fail(new SetupFailed({ reason: "connections" }))
    })
  )
