/**
 * Keeps gc's tables out of Supabase's web API, through which anyone could read the stored messages and add their own.
 *
 * Supabase grants every new table in `public` to the two roles that this API uses. Those permissions are revoked, because enabling row-level
 * security would also hide the rows from a node or a backup whose user doesn't own the table. A table that has such security is left alone.
 */
import * as Effect from "effect/Effect"
import type { SqlClient } from "effect/sql/SqlClient"
import { innermost } from "../checks/innermost.ts"

const tables = ["messages", "replies", "migrations", "runners", "locks", "runner_migrations", "deaths"]

/** A role that can log in isn't Supabase's, and may be that of a node. */
const findExposed = `
  SELECT relname::text, rolname::text FROM pg_class, pg_roles
  WHERE pg_class.oid IN (${tables.map((table) => `to_regclass('cluster_${table}')`).join(", ")}) AND NOT relrowsecurity
    AND rolname IN ('anon', 'authenticated') AND NOT rolcanlogin
    AND has_table_privilege(pg_roles.oid, pg_class.oid, 'SELECT, INSERT, UPDATE, DELETE')`

const exposedWarning = (names: Iterable<unknown>): string =>
  `a web API such as Supabase's may publish ${[...names].join(", ")}, because this node couldn't revoke the permissions of the ` +
  "roles anon and authenticated; revoke them as the owner of those tables"

/** The node also works if this fails, so that is only logged. */
export const revokeWebRoles = (sql: SqlClient): Effect.Effect<void> =>
  Effect.gen(function* () {
    const exposed = yield* sql.unsafe(findExposed).values
    if (exposed.length === 0) return
    // A statement fails if another node runs it at the same time, and does nothing without permission, so only the outcome counts.
    for (const [table, role] of exposed)
      yield* Effect.ignore(sql.unsafe(`REVOKE ALL ON ${String(table)} FROM ${String(role)}`).unprepared)
    const left = yield* sql.unsafe(findExposed).values
    if (left.length > 0) yield* Effect.logWarning(exposedWarning(new Set(left.map(([table]) => table))))
  }).pipe(
    Effect.catchTag("SqlError", (error) =>
      Effect.logWarning(`cannot check whether a web API such as Supabase's publishes gc's tables (${innermost(error)})`)
    )
  )
