import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import { assert, describe, it } from "@effect/vitest"
import * as Topics from "@gc/core/Topics"
import * as ClusterReactivity from "@gc/reactivity"
import { TestNodes } from "@gc/testkit"
import { Context, Effect, Layer, Schema, Stream } from "effect"
import { Reactivity } from "effect/reactivity"
import { SqlClient } from "effect/sql"
import { TestClock } from "effect/testing"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"

/** Two nodes with a connection each to one database. `prices` has the results of a query on the reader. */
const setup = Effect.gen(function* () {
  const folder = yield* Effect.acquireRelease(
    Effect.sync(() => mkdtempSync(join(tmpdir(), "gc-reactivity-"))),
    (path) => Effect.sync(() => rmSync(path, { recursive: true }))
  )
  const database = { filename: join(folder, "shop.db") }
  const { nodes } = yield* TestNodes.make(["writer", "reader"])
  const writer = yield* nodes.writer.build(Layer.merge(SqliteClient.layer(database), ClusterReactivity.layer()))
  const sql = Context.get(writer, SqlClient.SqlClient)
  yield* sql`CREATE TABLE prices AS SELECT 250 AS cents`

  const [prices, messages] = [[] as Array<unknown>, [] as Array<unknown>]
  const reading = Effect.gen(function* () {
    // With `make`, the client uses the cluster's `Reactivity` instead of a private one.
    const own = yield* SqliteClient.make(database)
    const rows = own.reactive(["prices"], own<{ readonly cents: number }>`SELECT cents FROM prices`)
    yield* Effect.forkScoped(Stream.runForEach(rows, ([row]) => Effect.succeed(prices.push(row?.cents))))
    const events = yield* (yield* Topics.make("reactivity", Schema.Json)).subscribe("keys")
    yield* Effect.forkScoped(Stream.runForEach(events, (event) => Effect.succeed(messages.push(event))))
  })
  yield* nodes.reader.build(Layer.provide(Layer.effectDiscard(reading), ClusterReactivity.layer()))
  yield* TestClock.adjust("1 second")

  /** Changes the price, and gives a message plenty of time to arrive before the transaction ends. */
  const transaction = <E>(end: Effect.Effect<void, E>) =>
    Effect.gen(function* () {
      yield* Reactivity.mutation(sql`UPDATE prices SET cents = 300`, ["prices"])
      yield* TestClock.adjust("1 second")
      assert.deepStrictEqual([prices, messages], [[250], []])
      yield* end
    }).pipe(sql.withTransaction, Effect.provideContext(writer), Effect.ensuring(TestClock.adjust("1 second")))
  return { messages, prices, transaction }
})

describe("a mutation in an SQL transaction", () => {
  it.effect("sends one message after the commit, and another node reads the committed row", () =>
    Effect.gen(function* () {
      const { messages, prices, transaction } = yield* setup
      yield* transaction(Effect.void)
      assert.deepStrictEqual(messages, [{ _tag: "Message", from: "node@writer", message: ["prices"] }])
      assert.deepStrictEqual(prices, [250, 300])
    })
  )

  it.effect("sends nothing after a rollback", () =>
    Effect.gen(function* () {
      const { messages, prices, transaction } = yield* setup
      assert.strictEqual(yield* Effect.flip(transaction(Effect.fail("changed my mind"))), "changed my mind")
      assert.deepStrictEqual([prices, messages], [[250], []])
    })
  )
})
