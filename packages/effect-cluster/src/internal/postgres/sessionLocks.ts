import { PersistenceError } from "effect/cluster/ClusterError"
import * as Effect from "effect/Effect"
import type { SqlClient } from "effect/sql/SqlClient"

/** The first key of all shard locks. It is the FNV-1a hash of `effect-cluster:cluster`, which Effect promises never to change. */
const namespace = 2_839_596_291

/** Whether no session holds the lock of any shard. A standby can't know that, because it doesn't see the locks of its primary. */
export const areAllShardsFree = (sql: SqlClient): Effect.Effect<boolean, PersistenceError> =>
  sql`
    SELECT NOT pg_is_in_recovery() AND NOT EXISTS (
      SELECT FROM pg_locks
      WHERE locktype = 'advisory' AND classid = ${sql.literal(`${namespace}`)} AND objsubid = 2
        AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
    )`.values.pipe(
    Effect.map((rows) => rows[0]?.[0] === true),
    PersistenceError.refail,
    Effect.withTracerEnabled(false)
  )

/**
 * Returns another schema with gc's tables, if this schema has none yet and shards are locked. Locks belong to the whole database, so
 * the two apps would take each other's shards. Each schema can't get keys of its own, because older nodes wouldn't respect them.
 */
export const findCompetingSchema = (sql: SqlClient): Effect.Effect<string | undefined, PersistenceError> =>
  Effect.gen(function* () {
    // The locks are read first, because a node of the same app creates its tables before it takes any.
    if (yield* areAllShardsFree(sql)) return undefined
    const [row] = yield* PersistenceError.refail(
      sql`
        SELECT relnamespace::regnamespace::text FROM pg_class
        WHERE relname = 'cluster_runners' AND to_regclass('cluster_runners') IS NULL`.values
    )
    return row?.[0] as string | undefined
  })
