import { assert, describe, it } from "@effect/vitest"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import { sell } from "./support/carts.ts"
import { makeNodes } from "./support/nodes.ts"

describe("a runner whose row is deleted", () => {
  it.live("registers again until the row stays, at most ten times a second", () =>
    Effect.gen(function* () {
      const { a, sql } = yield* makeNodes("a")
      const carts = yield* sell(a)
      assert.strictEqual(yield* carts("one").Where(), "node@a")
      yield* sql`CREATE TABLE registrations (name TEXT)`
      yield* sql`
        CREATE TRIGGER forget AFTER INSERT ON cluster_runners BEGIN
          INSERT INTO registrations VALUES (NEW.address);
          DELETE FROM cluster_runners;
        END`
      yield* sql`DELETE FROM cluster_runners`
      const registrations = Effect.map(sql`SELECT * FROM registrations`, (rows) => rows.length)
      while ((yield* registrations) === 0) yield* Effect.sleep("5 millis")
      const from = yield* Clock.currentTimeMillis
      const before = yield* registrations
      while ((yield* registrations) < before + 10) yield* Effect.sleep("5 millis")
      assert.isAtLeast((yield* Clock.currentTimeMillis) - from, 900)
      yield* sql`DROP TRIGGER forget`
      while ((yield* sql`SELECT * FROM cluster_runners`).length === 0) yield* Effect.sleep("5 millis")
      assert.strictEqual(yield* carts("one").Where(), "node@a")
    })
  )
})
