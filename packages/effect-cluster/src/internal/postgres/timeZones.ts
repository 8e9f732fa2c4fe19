/**
 * Gives a time zone to the columns by which runners and locks expire. Effect stores the database's local time in them, so what was
 * written in the hour before the clocks go back would last for an hour more.
 *
 * Effect only writes `NOW()` to these columns and compares them with it, so its statements work with both types. Both tables are tiny.
 * `cluster_messages.last_read` keeps its type, because changing it would lock that large table while an index is rebuilt, and a
 * node that takes over a shard clears that column anyway.
 */
import * as Effect from "effect/Effect"
import type { SqlClient } from "effect/sql/SqlClient"
import { innermost } from "../checks/innermost.ts"

const columns = [
  { table: "cluster_runners", column: "last_heartbeat" },
  { table: "cluster_locks", column: "acquired_at" }
]

/**
 * This is one statement, so that a node that freezes can't keep the table locked. Its wait for that lock is short, because the
 * heartbeats of all nodes queue up behind it. Repeating the change does no harm, so several nodes can start at once.
 */
const migration = (table: string, column: string): string => `DO $$ BEGIN
  IF EXISTS (
    SELECT FROM pg_attribute WHERE attrelid = '${table}'::regclass AND attname = '${column}' AND atttypid = 'timestamp'::regtype
  ) THEN
    SET LOCAL lock_timeout = '1s';
    ALTER TABLE ${table} ALTER COLUMN ${column} TYPE timestamptz USING LEAST(${column}::timestamptz, NOW());
  END IF;
END $$`

/** Changes the columns that still lack a time zone. The node also works without that, so a failure is only logged. */
export const addTimeZones = (sql: SqlClient): Effect.Effect<void> =>
  Effect.forEach(
    columns,
    ({ column, table }) =>
      Effect.catchTag(sql.unsafe(migration(table, column)).unprepared, "SqlError", (error) =>
        Effect.logWarning(
          `cannot change ${table}.${column} to timestamptz, so a node that dies just before the database's clocks go ` +
            `back may keep its entities for an hour; the next node that starts will try again (${innermost(error)})`
        )
      ),
    { discard: true }
  )
