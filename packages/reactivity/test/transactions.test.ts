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
  return { database, messages, nodes, prices, sql, transaction, reactivity: Context.get(writer, Reactivity.Reactivity) }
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

describe("a Reactivity that was obtained before the transaction", () => {
  it.effect.each(["alone", "in a batch"])("invalidates after the commit, %s", (kind) =>
    Effect.gen(function* () {
      const { prices, reactivity, sql } = yield* setup
      const write = reactivity.mutation(["prices"], sql`UPDATE prices SET cents = 300`)
      const step = kind === "alone" ? write : reactivity.withBatch(write)
      yield* sql.withTransaction(Effect.andThen(step, TestClock.adjust("1 second")))
      yield* TestClock.adjust("1 minute")
      assert.deepStrictEqual(prices, [250, 300])
    })
  )
})

describe("a write that commits after its mutation has ended", () => {
  const cancelled = {
    "is interrupted": (mutate) => mutate(Effect.interrupt),
    "times out": (mutate) => mutate(Effect.timeout(Effect.never, 0))
  }

  it.effect.each(Object.keys(cancelled))("reaches the queries if the mutation %s", (kind) =>
    Effect.gen(function* () {
      const { prices, reactivity, sql } = yield* setup
      yield* Effect.exit(cancelled[kind]((write) => reactivity.mutation(["prices"], write)))
      yield* TestClock.adjust("20 seconds")
      yield* sql`UPDATE prices SET cents = 300`
      yield* TestClock.adjust("11 seconds")
      assert.strictEqual(prices.at(-1), 300)
    })
  )

  it.effect("shares its repeats with the other failures of that second", () =>
    Effect.gen(function* () {
      const { messages, reactivity } = yield* setup
      yield* Effect.replicateEffect(Effect.exit(reactivity.mutation(["prices"], Effect.fail("no"))), 50)
      yield* TestClock.adjust("1 minute")
      assert.lengthOf(messages, 50 + 3)
    })
  )
})

describe("sql.reactive of a client from its own layer", () => {
  it.effect.each(["before", "after"])("follows writes and gaps if the client is built %s the Reactivity", (order) =>
    Effect.gen(function* () {
      const { database, nodes, reactivity, sql } = yield* setup
      const [client, cluster] = [SqliteClient.layer(database), ClusterReactivity.layer()]
      const layer = order === "before" ? Layer.provideMerge(cluster, client) : Layer.provideMerge(client, cluster)
      const own = Context.get(yield* nodes.reader.build(layer), SqlClient.SqlClient)
      const prices: Array<unknown> = []
      const rows = own.reactive(["prices"], own`SELECT cents FROM prices`)
      yield* Effect.forkScoped(Stream.runForEach(rows, ([row]) => Effect.succeed(prices.push(row?.cents))))
      yield* TestClock.adjust("1 second")
      yield* reactivity.mutation(["prices"], sql`UPDATE prices SET cents = 300`)
      yield* TestClock.adjust("1 second")
      assert.deepStrictEqual(prices, [250, 300])

      yield* sql`UPDATE prices SET cents = 350`
      yield* nodes.writer.kill
      yield* TestClock.adjust("20 seconds")
      assert.strictEqual(prices.at(-1), 350)
    })
  )
})
