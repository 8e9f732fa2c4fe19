/** Names the permissions that a node's user lacks for `cluster_deaths`, which is easily missed where each table has its own `GRANT`. */
import { oneLine } from "@gc/core/unstable/Safeguards"
import * as Effect from "effect/Effect"
import type { SqlClient } from "effect/sql/SqlClient"
import type { SqlError } from "effect/sql/SqlError"
import { SetupFailed } from "../../SetupFailed.ts"

/** This returns no rows if the table doesn't exist yet. */
const findMissing = `
  SELECT permission, quote_ident(current_user) FROM unnest(ARRAY['SELECT', 'INSERT', 'UPDATE', 'DELETE']) AS permission
  WHERE NOT has_table_privilege(to_regclass('cluster_deaths'), permission)`

/** Fails if the user can't read the table. A node that only can't write to it still works, so that is logged. */
export const checkDeathTable = (sql: SqlClient): Effect.Effect<void, SetupFailed | SqlError> =>
  Effect.gen(function* () {
    const rows = yield* sql.unsafe(findMissing).values
    if (rows.length === 0) return
    const missing = rows.map(([permission]) => permission)
    const fix = oneLine(`run GRANT ${missing.join(", ")} ON cluster_deaths TO ${String(rows[0]?.[1])}`)
    if (missing.includes("SELECT"))
      return yield* new SetupFailed({ reason: "database", detail: `it can't read cluster_deaths; ${fix}` })
    yield* Effect.logWarning(
      `work that crashes its process isn't quarantined, because this node can't write to cluster_deaths; ${fix}`
    )
  })
