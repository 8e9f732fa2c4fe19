/** One SQLite database in memory, which follows the test clock, and to which each node has a client that can fail. */
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Reactivity from "effect/reactivity/Reactivity"
import * as Semaphore from "effect/Semaphore"
import * as SqlClient from "effect/sql/SqlClient"
import type { Connection } from "effect/sql/SqlConnection"
import { ConnectionError, SqlError } from "effect/sql/SqlError"
import * as Statement from "effect/sql/Statement"
import * as Stream from "effect/Stream"
import { DatabaseSync, type SQLInputValue, type StatementSync } from "node:sqlite"
import type { databaseFaults } from "./situation.ts"

/** The time until which each fault lasts for one client. */
export type Outages = Record<(typeof databaseFaults)[number], number>

const failure = (cause: unknown) => new SqlError({ reason: new ConnectionError({ cause }) })

interface StoredExit {
  readonly value?: { readonly exit?: StoredExit }
  readonly cause?: ReadonlyArray<{ readonly error?: string; readonly defect?: unknown }>
}

/** Describes the reply of a workflow or an activity as "pending", "succeeded" or "interrupted", or by its errors and defects. */
const resultOf = (reply: StoredExit | null) => {
  const exit = reply?.cause === undefined ? reply?.value?.exit : reply
  if (exit === undefined) return "pending"
  const reasons = exit.cause?.map(({ defect, error }) => error ?? JSON.stringify(defect) ?? "interrupted")
  return reasons === undefined ? "succeeded" : [...new Set(reasons)].join(" and ")
}

export const makeDatabase = Effect.fnUntraced(function* (latency: number) {
  const clock = yield* Clock.Clock
  const now = () => clock.currentTimeMillisUnsafe()
  const database = yield* Effect.acquireRelease(
    Effect.sync(() => new DatabaseSync(":memory:")),
    (opened) => Effect.sync(() => opened.close())
  )
  database.function("virtual_now", () => new Date(now()).toISOString().slice(0, 19).replace("T", " "))
  const statements = new Map<string, StatementSync>()
  const lock = Semaphore.makeUnsafe(1)
  const travel = latency === 0 ? Effect.void : Effect.sleep(latency / 2)

  /** Returns a client for a node. `awake` waits while that node is frozen or dead. */
  const clientOf = (outages: Outages, awake: Effect.Effect<void>) => {
    const run = (text: string, parameters: ReadonlyArray<unknown> = []) =>
      Effect.flatMap(SqlClient.SafeIntegers, (areSafe) =>
        Effect.try({
          try: () => {
            const statement =
              statements.get(text) ?? database.prepare(text.replaceAll(/CURRENT_TIMESTAMP|'now'/g, "virtual_now()"))
            statements.set(text, statement)
            statement.setReadBigInts(areSafe)
            const rows = statement.all(...(parameters as Array<SQLInputValue>))
            if (now() < outages.loseAnswers && !database.isTransaction) throw new Error("the answer was lost")
            return rows
          },
          catch: failure
        })
      )
    const values = (text: string, parameters: ReadonlyArray<unknown>) =>
      Effect.map(run(text, parameters), (rows) => rows.map((row) => Object.values(row)))
    const connection: Connection = {
      execute: run,
      executeRaw: run,
      executeUnprepared: run,
      executeValues: values,
      executeValuesUnprepared: values,
      executeStream: (text, parameters) => Stream.fromIterableEffect(run(text, parameters))
    }
    // A whole transaction takes no virtual time, so no node can freeze while it holds the lock.
    const acquirer = Effect.gen(function* () {
      yield* travel
      while (now() < outages.hang) yield* Effect.sleep(outages.hang - now())
      yield* awake
      if (now() < outages.refuse) return yield* failure(new Error("the connection was refused"))
      yield* Effect.acquireRelease(lock.take(1), () => Effect.andThen(lock.release(1), travel))
      return connection
    })
    const compiler = Statement.makeCompilerSqlite()
    return Effect.provide(
      SqlClient.make({ driver: "sqlite-node", acquirer, compiler, spanAttributes: [] }),
      Reactivity.layer
    )
  }

  /** Counts the timers of workflows that have fired, which no handler of the app sees. */
  const firedTimers = () =>
    database.prepare("SELECT 1 FROM cluster_messages WHERE deliver_at IS NOT NULL AND processed").all().length

  const storedResults = () => {
    const rows = database.prepare(`
      SELECT entity_id || coalesce(' ' || iif(tag = 'activity', m.payload ->> 'name', NULL), '') AS name, r.payload AS reply
      FROM cluster_messages m LEFT JOIN cluster_replies r ON r.request_id = m.id
      WHERE tag IN ('run', 'activity') AND deliver_at IS NULL`)
    return Object.fromEntries(rows.all().map(({ name, reply }) => [String(name), resultOf(JSON.parse(String(reply)))]))
  }

  return { clientOf, firedTimers, storedResults }
})
