import { assert, describe, it } from "@effect/vitest"
import { until } from "@gc/harness/until"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import { onTestFinished, vi } from "vitest"
import { sell } from "./support/carts.ts"
import { makeNodes } from "./support/nodes.ts"

describe("a node in next build", () => {
  it.live("registers no runner", () =>
    Effect.gen(function* () {
      const { a, b, sql } = yield* makeNodes("a", "b")
      onTestFinished(() => void vi.unstubAllEnvs())
      vi.stubEnv("NEXT_PHASE", "phase-production-build")
      yield* sell(a)
      vi.unstubAllEnvs()
      const carts = yield* sell(b)
      assert.strictEqual(yield* carts("one").Where(), "node@b")
      assert.lengthOf(yield* sql`SELECT * FROM cluster_runners`, 1)
    })
  )
})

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
      yield* until("it registers again", () => Effect.map(registrations, (count) => count > 0))
      const from = yield* Clock.currentTimeMillis
      const before = yield* registrations
      yield* until("it registers ten more times", () => Effect.map(registrations, (count) => count >= before + 10))
      assert.isAtLeast((yield* Clock.currentTimeMillis) - from, 900)
      yield* sql`DROP TRIGGER forget`
      yield* until("the row stays", () => Effect.map(sql`SELECT * FROM cluster_runners`, (rows) => rows.length > 0))
      assert.strictEqual(yield* carts("one").Where(), "node@a")
    })
  )
})
