/**
 * Tells whether a transaction is waiting for a fiber inside it, or has only forked that fiber.
 *
 * `fiberWaits.ts` needs the fiber that has begun the transaction, and Effect doesn't record it. This therefore wraps `withTransaction` on the
 * app's own client, in place. A transaction that begins in any other way is assumed to wait.
 */
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Scope from "effect/Scope"
import { SqlClient } from "effect/sql/SqlClient"
import type { Node } from "./correction.ts"
import { type AnyFiber, makeFiberWaits } from "./fiberWaits.ts"

/** A transaction, together with those that are nested in it. */
export interface Transaction {
  /** The fiber that has begun it, and will commit it. */
  readonly fiber: AnyFiber
  isOver: boolean
}

type WithTransaction<Failure> = <A, E, R>(body: Effect.Effect<A, E, R>) => Effect.Effect<A, E | Failure, R>

export interface OpenTransactions {
  /** Advances the time by which waits are measured. */
  readonly tick: () => void
  readonly transactionOf: (fiber: AnyFiber) => Transaction | undefined
  readonly mayWaitFor: (transaction: Transaction, fiber: AnyFiber) => boolean
  /** Wraps a further function that begins transactions in the node's database. */
  readonly watch: <Failure>(base: WithTransaction<Failure>) => WithTransaction<Failure>
}

/** `minTicks` is for how many ticks a wait has to last if its cause is unknown. */
export const watchTransactions = ({ context, scope, sql }: Node, minTicks: number): OpenTransactions => {
  /** Effect puts a new object into the context for each level of a transaction. */
  const levelOf = (fiber: AnyFiber): object | undefined => Context.getOrUndefined(fiber.context, sql.transactionService)
  const transactions = new WeakMap<object, Transaction>()
  const waits = makeFiberWaits((fiber) => levelOf(fiber) !== undefined, minTicks)

  const transactionOf = (fiber: AnyFiber): Transaction | undefined => {
    const level = levelOf(fiber)
    return level && transactions.get(level)
  }

  const within = <A, E, R>(
    transaction: Transaction | undefined,
    body: Effect.Effect<A, E, R>
  ): Effect.Effect<A, E, R> =>
    Effect.withFiber((fiber) => {
      const level = levelOf(fiber)
      if (level !== undefined && transaction !== undefined) transactions.set(level, transaction)
      return waits.superviseForks(body)
    })

  const watch: OpenTransactions["watch"] = (base) => (body) =>
    Effect.withFiber((fiber) => {
      if (levelOf(fiber) !== undefined) return base(within(transactionOf(fiber), body))
      const transaction: Transaction = { fiber, isOver: false }
      waits.adopt(fiber)
      return Effect.ensuring(
        base(within(transaction, body)),
        Effect.sync(() => void (transaction.isOver = true))
      )
    })

  const client = Context.getUnsafe(context, SqlClient)
  const original = client.withTransaction
  const watched = watch(original)
  Object.assign(client, { withTransaction: watched })
  // Another node that shares the client may have wrapped it again.
  const restore = Effect.sync(
    () => client.withTransaction === watched && Object.assign(client, { withTransaction: original })
  )
  Effect.runSync(Scope.addFinalizer(scope, restore))

  return {
    tick: waits.tick,
    transactionOf,
    mayWaitFor: ({ fiber }, other) => waits.mayWaitFor(fiber, other),
    watch
  }
}
