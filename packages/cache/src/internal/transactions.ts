/**
 * Defers the invalidations of a SQL transaction until it has committed. Until then, every node would only look up the old row again.
 *
 * Effect tells nobody about a rollback, or about a commit whose answer was lost. If no commit has been reported when the writer's
 * fiber ends, or after a few seconds, the keys are therefore invalidated in doubt (see `doubts.ts`).
 */
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Latch from "effect/Latch"
import type * as SqlClient from "effect/sql/SqlClient"
import { inDoubt, type Invalidation } from "./keys.ts"

type TransactionKey = SqlClient.SqlClient["transactionService"]

/** Where Effect notes the innermost transaction. It doesn't export this reference, so a test checks that it still exists. */
const CurrentTransaction = Context.Reference<TransactionKey | undefined>("effect/sql/CurrentTransactionService", {
  defaultValue: () => undefined
})

/** After this many milliseconds without a commit, a transaction is in doubt. */
const patience = 10_000

const clients = new WeakMap<TransactionKey, SqlClient.SqlClient>()

/**
 * Returns a client without a connection, whose `afterCommit` belongs to the transactions with this key. The app's own client may
 * be hidden inside one of its services. The modules are only loaded here, where the app has already loaded them.
 */
const clientFor = Effect.fnUntraced(function* (transactionService: TransactionKey) {
  const known = clients.get(transactionService)
  if (known !== undefined) return known
  const [Sql, Statement, Reactivity] = yield* Effect.promise(() =>
    Promise.all([
      import("effect/sql/SqlClient"),
      import("effect/sql/Statement"),
      import("effect/reactivity/Reactivity")
    ])
  )
  const options = { acquirer: Effect.never, compiler: Statement.makeCompilerSqlite(), driver: "", spanAttributes: [] }
  const client = yield* Effect.provide(Sql.make({ ...options, transactionService }), Reactivity.layer)
  clients.set(transactionService, client)
  return client
})

/** Starts to invalidate keys on all nodes, and returns an effect that waits until they have forgotten them. */
export type Invalidate = (invalidations: ReadonlyArray<Invalidation>) => Effect.Effect<Effect.Effect<void>>

/** Makes `invalidate` wait for the commit if it runs inside a transaction. `fork` runs work for which a node that leaves waits. */
export const afterCommit = (invalidate: Invalidate, fork: (work: Effect.Effect<void>) => void): Invalidate => {
  /** The invalidations of each open transaction, which share one round trip. */
  const deferred = new WeakMap<object, Array<Invalidation>>()

  const defer = Effect.fnUntraced(function* (
    key: TransactionKey,
    transaction: object,
    writer: Fiber.Fiber<unknown, unknown>
  ) {
    const invalidations = deferred.get(transaction) as Array<Invalidation>
    const invalidated = Latch.makeUnsafe()
    const ended = Effect.timeoutOption(Effect.raceFirst(invalidated.await, Fiber.await(writer)), patience)
    const unlessCommitted = Effect.suspend(() => {
      deferred.delete(transaction)
      return invalidated.isOpen() ? Effect.void : Effect.asVoid(invalidate(invalidations.map(inDoubt)))
    })
    const onCommit = Effect.suspend(() => {
      deferred.delete(transaction)
      return Effect.flatten(Effect.tap(invalidate(invalidations), invalidated.open))
    })
    const client = yield* clientFor(key)
    // This is a defect if the fiber has outlived its transaction.
    yield* Effect.catchDefect(client.afterCommit(onCommit), () => onCommit)
    fork(Effect.andThen(ended, unlessCommitted))
  })

  return (invalidations) =>
    Effect.withFiber((fiber) => {
      const key = fiber.getRef(CurrentTransaction)
      const transaction = key && Context.getOrUndefined(fiber.context, key)
      if (key === undefined || transaction === undefined) return invalidate(invalidations)
      const earlier = deferred.get(transaction)
      if (earlier === undefined) {
        deferred.set(transaction, [...invalidations])
        return Effect.as(defer(key, transaction, fiber), Effect.void)
      }
      for (const invalidation of invalidations) earlier.push(invalidation)
      return Effect.succeed(Effect.void)
    })
}
