/**
 * Defers the invalidations of a SQL transaction until it has committed. Until then, every node would only read the old row again.
 * Caches and `Reactivity` share this. It needs unstable modules of Effect, so only packages that pin Effect's minor version may import it.
 *
 * Effect tells nobody about a rollback, or about a commit whose answer was lost. If no commit has been reported soon after
 * the end of a transaction, the keys are therefore invalidated in doubt.
 */
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import type * as SqlClient from "effect/sql/SqlClient"

type TransactionKey = SqlClient.SqlClient["transactionService"]

/** One level of a transaction, which is the whole transaction or a savepoint in it. */
type Level = readonly [connection: unknown, depth: number]

/** Where Effect notes the innermost transaction. It doesn't export this reference, so a test checks that it still exists. */
const CurrentTransaction = Context.Reference<TransactionKey | undefined>("effect/sql/CurrentTransactionService", {
  defaultValue: () => undefined
})

/** The milliseconds between two checks of whether a transaction has ended. */
const pollInterval = 100

/** A transaction is in doubt if it has reported no commit this many milliseconds after its end. */
const patience = 500

/** What this file needs of the transactions of one client. */
interface Transactions {
  readonly afterCommit: SqlClient.SqlClient["afterCommit"]
  readonly isOpen: (level: Level) => Effect.Effect<boolean>
}

const known = new WeakMap<TransactionKey, Transactions>()

/**
 * Uses a client without a connection, whose `afterCommit` belongs to the transactions with this key. The app's own client may
 * be hidden inside one of its services. The modules are only loaded here, where the app has already loaded them.
 */
const transactionsOf = Effect.fnUntraced(function* (transactionService: TransactionKey) {
  const earlier = known.get(transactionService)
  if (earlier !== undefined) return earlier
  const [Sql, Statement, Reactivity] = yield* Effect.promise(() =>
    Promise.all([
      import("effect/sql/SqlClient"),
      import("effect/sql/Statement"),
      import("effect/reactivity/Reactivity")
    ])
  )
  const options = { acquirer: Effect.never, compiler: Statement.makeCompilerSqlite(), driver: "", spanAttributes: [] }
  const client = yield* Effect.provide(Sql.make({ ...options, transactionService }), Reactivity.layer)
  const transactions: Transactions = {
    afterCommit: client.afterCommit,
    isOpen: (level) => Effect.isSuccess(Sql.activeTransactionConnection(level))
  }
  known.set(transactionService, transactions)
  return transactions
})

/** Starts to invalidate keys on all nodes, and returns an effect that waits until they have forgotten them. */
type Invalidate<A> = (invalidations: ReadonlyArray<A>) => Effect.Effect<Effect.Effect<void>>

/**
 * Makes `invalidate` wait for the commit if it runs inside a transaction. `inDoubt` marks an invalidation whose write may still
 * commit, and `fork` runs the wait for a commit that may never be reported. `committed` marks one whose commit has been reported.
 */
export const afterCommit = <A>(
  invalidate: Invalidate<A>,
  inDoubt: (invalidation: A) => A,
  fork: (work: Effect.Effect<void>) => void,
  committed: (invalidation: A) => A = (invalidation) => invalidation
): Invalidate<A> => {
  /** The invalidations of each open level, which share one round trip. */
  const deferred = new WeakMap<Level, Array<A>>()

  const defer = Effect.fnUntraced(function* (key: TransactionKey, level: Level, invalidations: Array<A>) {
    const transactions = yield* transactionsOf(key)
    const invalidated = Latch.makeUnsafe()
    const ended = Effect.gen(function* () {
      while (yield* transactions.isOpen(level)) yield* Effect.sleep(pollInterval)
      yield* Effect.sleep(patience)
    })
    const unlessCommitted = Effect.suspend(() => {
      deferred.delete(level)
      return invalidated.isOpen() ? Effect.void : Effect.asVoid(invalidate(invalidations.map(inDoubt)))
    })
    const onCommit = Effect.gen(function* () {
      deferred.delete(level)
      const forgotten = yield* invalidate(invalidations.map(committed))
      yield* invalidated.open
      // The write may belong to a transaction of another client, which encloses this one.
      const enclosing = yield* CurrentTransaction
      if (enclosing !== undefined && enclosing !== key) yield* Effect.flatten(invalidateOrDefer(invalidations))
      yield* forgotten
    })
    // The callback would otherwise see this transaction in place of the enclosing one.
    const register = Effect.updateContext(transactions.afterCommit(onCommit), (context: Context.Context<never>) =>
      Context.omit(CurrentTransaction)(context)
    )
    // This is a defect if the fiber has outlived its transaction.
    yield* Effect.catchDefect(register, () => onCommit)
    fork(Effect.andThen(Effect.raceFirst(invalidated.await, ended), unlessCommitted))
  })

  const invalidateOrDefer: Invalidate<A> = (invalidations) =>
    Effect.withFiber((fiber) => {
      const key = fiber.getRef(CurrentTransaction)
      const level = key && Context.getOrUndefined(fiber.context, key)
      if (key === undefined || level === undefined) return invalidate(invalidations)
      const earlier = deferred.get(level)
      if (earlier === undefined) {
        const first = [...invalidations]
        deferred.set(level, first)
        return Effect.as(defer(key, level, first), Effect.void)
      }
      for (const invalidation of invalidations) earlier.push(invalidation)
      return Effect.succeed(Effect.void)
    })

  return invalidateOrDefer
}
