/**
 * The caller of a persisted message waits for ever if no node can see that message. This ends two such waits:
 *
 * - The message is part of a transaction that doesn't commit, because it is waiting for the result or has been rolled back. A transaction
 *   that has only forked the call may take as long as it likes. One that waits gets some time, because a timeout may end that wait.
 * - The database has lost the message, in a failover or with a restored backup. A message that only waits its turn still has its row.
 *
 * The checks only begin once the message has been saved, which `withSavedIds` notes, because a slow statement is no sign of either.
 */
import { monotonicMillis } from "@gc/core/unstable/Machine"
import { printable } from "@gc/core/unstable/Safeguards"
import * as Arr from "effect/Array"
import { PersistenceError } from "effect/cluster/ClusterError"
import type { Snowflake } from "effect/cluster/Snowflake"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import {
  type Correction,
  endCall,
  isPersisted,
  type OutgoingRequest,
  type Storage,
  withNotifications
} from "./correction.ts"
import type { AnyFiber } from "./fiberWaits.ts"
import { type Row, rowsOf } from "./openStreams.ts"
import { type Transaction, watchTransactions } from "./openTransactions.ts"

/** How many milliseconds a transaction has to commit. That is short if it keeps all other statements waiting, as it does on SQLite. */
const commitTimes = { exclusive: 5_000, shared: 30_000 }

/** Milliseconds between two checks of the transactions. */
const tickInterval = 1_000

/** Milliseconds before and between the checks that a message still has its row. */
const checkInterval = 10_000

/** How many IDs one statement looks for. */
const maxIds = 1_000

/** The ID of each saved request's row, by its envelope. For a duplicate, that is the ID of the original. */
const savedIds = new WeakMap<object, Snowflake>()

export const withSavedIds = (base: Storage): Storage => ({
  ...base,
  saveRequest: (message, ...rest) =>
    Effect.map(base.saveRequest(message, ...rest), (result) => {
      savedIds.set(message.envelope, result._tag === "Duplicate" ? result.originalId : message.envelope.requestId)
      return result
    })
})

interface Wait {
  readonly message: OutgoingRequest
  /** The fiber that sends the message. */
  readonly sender: AnyFiber
  readonly transaction: Transaction | undefined
  /** Whether the caller is in a transaction that hasn't committed. */
  isInTransaction: boolean
  /** When a check first found the message saved. */
  savedAt?: number
}

const nameOf = ({ envelope: { address, tag } }: OutgoingRequest): string =>
  printable(`the persisted message ${tag} to ${address.entityType} ${JSON.stringify(address.entityId)}`)

const uncommittedError = ({ message, transaction }: Wait): Error =>
  new Error(
    transaction?.isOver === true
      ? `cannot wait for ${nameOf(message)}, because its transaction was rolled back`
      : `cannot wait for ${nameOf(message)} inside a transaction, because it isn't handled before the commit; pass ` +
          "{ discard: true }, or send it after the transaction"
  )

const lostError = (message: OutgoingRequest): PersistenceError => {
  const text = `the database has lost ${nameOf(message)}, for example in a failover; its handler may have run`
  return Object.defineProperty(new PersistenceError({ cause: new Error(text) }), "message", { value: text })
}

export const invisibleMessages: Correction = (node) => {
  const { context, scope, sql } = node
  const isExclusive = sql.driver === "pglite" || sql.onDialectOrElse({ sqlite: () => true, orElse: () => false })
  const commitTime = isExclusive ? commitTimes.exclusive : commitTimes.shared
  const waits = new Set<Wait>()
  const transactions = watchTransactions(node, commitTime / tickInterval)

  const end = (wait: Wait, exit: Exit.Exit<never, unknown>): Effect.Effect<void> =>
    Effect.suspend(() => (waits.delete(wait) ? endCall(wait.message, exit) : Effect.void))

  /** Returns the waits that `isConcerned` selects, and whose messages were saved at least `age` milliseconds ago. */
  const olderThan = (age: number, isConcerned: (wait: Wait) => boolean): Effect.Effect<Array<Wait>> =>
    Effect.map(monotonicMillis, (now) =>
      [...waits].filter(
        (wait) => savedIds.has(wait.message.envelope) && now - (wait.savedAt ??= now) >= age && isConcerned(wait)
      )
    )

  /** A duplicate's original can be answered during the transaction, unless that keeps the answer from being stored. */
  const needsCommit = ({ isInTransaction, message: { envelope } }: Wait): boolean =>
    isInTransaction && (isExclusive || savedIds.get(envelope) === envelope.requestId)

  /** Whether the caller's transaction is open, and is busy with something other than this call. */
  const isForked = ({ sender, transaction }: Wait): boolean =>
    transaction !== undefined && !transaction.isOver && !transactions.mayWaitFor(transaction, sender)

  const endUncommitted = Effect.gen(function* () {
    transactions.tick()
    const due = yield* olderThan(commitTime, (wait) => needsCommit(wait) && !isForked(wait))
    for (const wait of due) yield* end(wait, Exit.die(uncommittedError(wait)))
  })

  const endLost = Effect.gen(function* () {
    const idOf = ({ message }: Wait): string => `${savedIds.get(message.envelope)}`
    // A duplicate in an open transaction is only invisible if that same transaction has saved its original.
    const due = yield* olderThan(checkInterval, (wait) => !needsCommit(wait) && !isForked(wait))
    for (const some of Arr.chunksOf(due, maxIds)) {
      const ids = sql.literal(some.map(idOf).join())
      const rows = yield* rowsOf(sql<Row>`SELECT id, request_id FROM cluster_messages WHERE id IN (${ids})`)
      const found = new Set(rows.map(({ id }) => `${id}`))
      for (const wait of some) {
        if (found.has(idOf(wait))) continue
        if (!wait.isInTransaction) yield* end(wait, Exit.fail(lostError(wait.message)))
        else yield* end(wait, Exit.die(uncommittedError(wait)))
      }
    }
  })

  // Each check has its own fiber, because an open transaction can keep the query waiting. An outage is logged elsewhere.
  const runFork = Effect.runForkWith(context)
  Fiber.runIn(runFork(Effect.forever(Effect.delay(endUncommitted, tickInterval))), scope)
  Fiber.runIn(runFork(Effect.forever(Effect.delay(Effect.ignore(endLost), checkInterval))), scope)

  return {
    // This begins the transaction of a handler or an activity that has the annotation `WithTransaction`.
    storage: (base) => ({ withTransaction: transactions.watch<never>(base.withTransaction) }),
    runners: (base) =>
      withNotifications(base, ({ discard, message }, send) => {
        if (discard || message._tag !== "OutgoingRequest" || !isPersisted(message.rpc)) return send()
        return Effect.withFiber((fiber) => {
          const isInTransaction = Context.getOrUndefined(fiber.context, sql.transactionService) !== undefined
          const wait: Wait = { message, sender: fiber, transaction: transactions.transactionOf(fiber), isInTransaction }
          const onCommit = Effect.sync(() => void (wait.isInTransaction = false))
          // A fiber can outlive the transaction that has forked it, and `afterCommit` then throws.
          const watchCommit = isInTransaction
            ? Effect.catchDefect(sql.afterCommit(onCommit), () => onCommit)
            : Effect.void
          waits.add(wait)
          return Effect.ensuring(
            Effect.andThen(watchCommit, send()),
            Effect.sync(() => waits.delete(wait))
          )
        })
      })
  }
}
