/**
 * Takes a node off a read-only server after a switchover.
 *
 * The database's name can lead to the old primary for a few more seconds, although that server has returned as a standby. The pool
 * would keep those connections for ever, because they aren't broken. A client has no method that closes a connection, so gc makes the
 * session expire as soon as it is idle. Unlike `pg_terminate_backend`, that needs no permission. The pool then connects again.
 */
import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import type * as Scope from "effect/Scope"
import type { SqlClient } from "effect/sql/SqlClient"
import { ConnectionError, SqlError } from "effect/sql/SqlError"
import { hasSqlState } from "./sqlState.ts"

const readOnlyTransaction = "25006"

const endIfReadOnly =
  "SELECT set_config('idle_session_timeout', '1ms', false) WHERE current_setting('transaction_read_only') = 'on'"

/** For how many milliseconds an expiring session is left idle, so that no waiting statement keeps it alive. */
const expiryTime = 100

/** Milliseconds between two checks of the pool. This bounds the new connections while the name still leads to a standby. */
const checkInterval = 1_000

/** How many milliseconds a check waits for a connection and its answer. */
const checkTimeout = 5_000

/** Reserves a connection, or closes it and fails if it can't write. A standby would grant shard locks that no other node sees. */
export const reserveWritable = (sql: SqlClient): SqlClient["reserve"] =>
  Effect.tap(
    sql.reserve,
    Effect.fnUntraced(function* (connection) {
      if ((yield* connection.executeUnprepared(endIfReadOnly, [], undefined)).length === 0) return
      yield* Effect.sleep(expiryTime)
      return yield* new SqlError({ reason: new ConnectionError({ cause: new Error("the server is read-only") }) })
    })
  )

/** Counts the connections that are waiting in the pool. For a client that doesn't tell, this is the default size of a pool. */
const countIdle = (sql: SqlClient): Effect.Effect<number> => {
  const { poolStats } = sql as { readonly poolStats?: Effect.Effect<{ readonly idle: number }> }
  return poolStats === undefined ? Effect.succeed(10) : Effect.map(poolStats, ({ idle }) => idle)
}

/** Wraps a statement, so that the pool loses its read-only connections if the statement has met one. */
export type WatchForStandby = <A, E>(statement: Effect.Effect<A, E>) => Effect.Effect<A, E>

export const makeStandbyWatch = (sql: SqlClient): Effect.Effect<WatchForStandby, never, Scope.Scope> =>
  Effect.gen(function* () {
    const hasMetStandby = yield* Latch.make()
    const checkOne = Effect.ignore(Effect.timeout(Effect.scoped(reserveWritable(sql)), checkTimeout))
    const checkPool = Effect.gen(function* () {
      yield* hasMetStandby.await
      yield* hasMetStandby.close
      // The checks run at once, so that each gets another connection.
      yield* Effect.replicateEffect(checkOne, Math.max(1, yield* countIdle(sql)), { concurrency: "unbounded" })
      yield* Effect.sleep(checkInterval)
    })
    // The checks have a fiber of their own, because the statement may be part of a transaction that has just been aborted.
    yield* Effect.forkScoped(Effect.forever(checkPool))
    return (statement) =>
      Effect.tapError(statement, (error) =>
        hasSqlState(error, readOnlyTransaction) ? hasMetStandby.open : Effect.void
      )
  })
