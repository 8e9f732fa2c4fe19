import { SqliteClient } from "@effect/sql-sqlite-node"
import { assert, describe, it } from "@effect/vitest"
import * as ClusterCache from "@gc/cache"
import { TestNodes } from "@gc/testkit"
import { Clock, Context, Effect, Layer } from "effect"
import { SqlClient } from "effect/sql/SqlClient"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"

/** Starts two nodes on one database. The writer's client is not among the services of its fiber, as when a repository hides it. */
const setup = Effect.gen(function* () {
  const folder = yield* Effect.acquireRelease(
    Effect.sync(() => mkdtempSync(join(tmpdir(), "gc-cache-"))),
    (path) => Effect.sync(() => rmSync(path, { recursive: true }))
  )
  const connect = Effect.map(
    Layer.build(SqliteClient.layer({ filename: join(folder, "shop.db") })),
    Context.get(SqlClient)
  )
  const [sql, reading] = [yield* connect, yield* connect]
  yield* sql`CREATE TABLE prices AS SELECT 1 AS cents`
  const { nodes, run } = yield* TestNodes.make(["a", "b"])
  class Prices extends ClusterCache.Service<Prices>()("Prices", {
    name: "prices",
    lookup: () => Effect.map(reading`SELECT cents FROM prices`, ([row]) => row?.["cents"])
  }) {}
  const open = (node: TestNodes.TestNode) => Effect.map(node.build(Prices.layer), Context.get(Prices))
  const [a, b] = [yield* open(nodes.a), yield* open(nodes.b)]
  const readAll = Effect.all([a.get("tea"), b.get("tea"), b.get("milk")])
  return { a, nodes, raise: sql`UPDATE prices SET cents = cents + 1`, readAll, run, sql }
})

describe("a change inside a SQL transaction", () => {
  it.effect("has been forgotten everywhere when the transaction returns, although nodes read before the commit", () =>
    Effect.gen(function* () {
      const { a, raise, readAll, run, sql } = yield* setup
      const writes = Effect.all([a.change("tea", raise), sql.withTransaction(a.invalidate("milk"))])
      const [before, after] = yield* run(Effect.all([sql.withTransaction(Effect.andThen(writes, readAll)), readAll]))
      assert.deepStrictEqual({ before, after }, { before: [1, 1, 1], after: [2, 2, 2] })
    })
  )

  it.effect("also waits for the commit of an enclosing transaction of another client", () =>
    Effect.gen(function* () {
      const { a, raise, readAll, run, sql } = yield* setup
      const audit = Context.get(yield* Layer.build(SqliteClient.layer({ filename: ":memory:" })), SqlClient)
      yield* run(sql.withTransaction(Effect.andThen(audit.withTransaction(a.change("tea", raise)), readAll)))
      assert.deepStrictEqual(yield* readAll, [2, 2, 1])
    })
  )

  it.effect("casts no doubt if its fiber ends before the commit", () =>
    Effect.gen(function* () {
      const { a, raise, readAll, run, sql } = yield* setup
      const writes = Effect.forEach(["tea", "milk"], (key) => a.change(key, raise), { concurrency: 2 })
      yield* run(sql.withTransaction(Effect.andThen(writes, Effect.sleep("2 seconds"))))
      // A value in doubt would be looked up again, and show this write.
      yield* Effect.all([readAll, raise, run(Effect.sleep("5 seconds"))])
      assert.deepStrictEqual(yield* readAll, [3, 3, 3])
    })
  )

  it.effect("doesn't make its node wait until drainTimeout after a rollback", () =>
    Effect.gen(function* () {
      const { a, nodes, raise, sql } = yield* setup
      yield* Effect.ignore(sql.withTransaction(Effect.andThen(a.change("tea", raise), Effect.fail("sold out"))))
      const startedAt = yield* Clock.currentTimeMillis
      yield* nodes.a.stop
      assert.isBelow((yield* Clock.currentTimeMillis) - startedAt, 1_000)
    })
  )

  it.effect("is in doubt if no commit is reported, because its answer may have been lost", () =>
    Effect.gen(function* () {
      const { a, raise, readAll, run, sql } = yield* setup
      yield* readAll
      const failing = Effect.andThen(a.change("tea", raise), Effect.fail("connection reset"))
      yield* run(Effect.ignore(sql.withTransaction(failing)))
      yield* Effect.all([run(Effect.sleep(700)), readAll, raise, run(Effect.sleep(1_000))])
      assert.deepStrictEqual(yield* readAll, [2, 2, 1])
    })
  )
})
