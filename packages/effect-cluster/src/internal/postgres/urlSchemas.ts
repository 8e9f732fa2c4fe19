/**
 * Keeps two apps from sharing gc's tables because their URLs only differ in Prisma's `?schema=`. The discovery obeys that parameter, so
 * the apps form two clusters, but the client ignores it, so each would run the other's messages.
 *
 * Moving the tables to that schema would abandon the messages that are stored. Instead, the first node records its schema in the comment
 * of `cluster_deaths`, and a node with another one fails to start. A URL without the parameter stands for the session's own schema.
 */
import { oneLine } from "@gc/core/unstable/Safeguards"
import * as Effect from "effect/Effect"
import * as Redacted from "effect/Redacted"
import type { SqlClient } from "effect/sql/SqlClient"
import type { SqlError } from "effect/sql/SqlError"
import { SetupFailed } from "../../SetupFailed.ts"
import { innermost } from "../checks/innermost.ts"

/** The schema's name follows this text, which is a stored format. */
const prefix = "gc: used by the app with the schema "

/** Returns the `?schema=` in the URL of a client of `@effect/sql-pg`. */
const parameterOf = (sql: SqlClient): string | undefined => {
  const url = (sql as { readonly config?: { readonly url?: unknown } }).config?.url
  return (Redacted.isRedacted(url) && URL.parse(String(Redacted.value(url)))?.searchParams.get("schema")) || undefined
}

export const claimTables = (sql: SqlClient): Effect.Effect<void, SetupFailed | SqlError> =>
  Effect.gen(function* () {
    const readClaim = Effect.map(sql`SELECT obj_description('cluster_deaths'::regclass, 'pg_class')`.values, (rows) => {
      const comment = String(rows[0]?.[0])
      return comment.startsWith(prefix) ? comment.slice(prefix.length) : undefined
    })
    const [row] = yield* sql`
      SELECT nspname::text FROM pg_namespace
      WHERE oid = (SELECT relnamespace FROM pg_class WHERE oid = 'cluster_deaths'::regclass)`.values
    const actual = String(row?.[0])
    const own = parameterOf(sql) ?? actual

    const claim = Effect.gen(function* () {
      // Of several nodes that start at once, only the first finds no claim.
      yield* sql`SELECT pg_advisory_xact_lock(hashtext('cluster_deaths'))::text`
      const earlier = yield* readClaim
      if (earlier !== undefined) return earlier
      const [statement] = yield* sql`SELECT format('COMMENT ON TABLE cluster_deaths IS %L', ${prefix + own}::text)`
        .values
      yield* sql.unsafe(String(statement?.[0])).unprepared
      return own
    })
    // Only the table's owner may write the comment, and a node that has worked without it has to start.
    const goOn = (error: SqlError): Effect.Effect<string> => {
      const warning =
        `entities ignore the ?schema= in the database's URL, and this node couldn't record that it uses the tables in ${actual}; ` +
        `make sure that no other app does (${innermost(error)})`
      return Effect.as(own === actual ? Effect.void : Effect.logWarning(oneLine(warning)), own)
    }

    const claimed = (yield* readClaim) ?? (yield* Effect.catchTag(sql.withTransaction(claim), "SqlError", goOn))
    if (claimed === own) return
    const detail = oneLine(`this node has the schema ${JSON.stringify(own)}, and that app ${JSON.stringify(claimed)}`)
    return yield* new SetupFailed({ reason: "schema", detail })
  })
