import { assert, describe, it } from "@effect/vitest"
import { postgres } from "@gc/harness/postgres"
import { sized } from "@gc/harness/size"
import * as Effect from "effect/Effect"
import { endingOf } from "../test/support/checkout.ts"
import { makeThree } from "../test/support/crashes.ts"

describe("orders that succeed, fail or are cancelled between their steps", () => {
  it.live("end with the right compensations although processes are replaced and PostgreSQL restarts", () =>
    Effect.gen(function* () {
      const server = yield* postgres()
      const { replace, tell, writersOf, written } = yield* makeThree(server.url, "orders")
      const moreOrders = Effect.suspend(() => written("has ordered", writersOf("has ordered").length + 6))
      for (const name of sized(["b"], ["b", "c", "b"])) yield* Effect.andThen(moreOrders, replace(name))
      yield* moreOrders
      yield* server.kill
      tell("has enough")
      // The outage has to outlast the workflow engine's own retries.
      yield* Effect.sleep("2 seconds")
      yield* server.start
      yield* written("has all results")

      for (const id of writersOf("has ordered").keys()) {
        const seen = ["reserved", "paid", "shipped", "refunded", "released", "succeeded", "failed", "cancelled"]
        const rest = endingOf(id) === "succeeded" ? ["shipped"] : ["refunded", "released"]
        assert.deepStrictEqual(
          seen.filter((what) => writersOf(`${what} ${id}`).length > 0),
          ["reserved", "paid", ...rest, endingOf(id)],
          `order ${id}`
        )
      }
    })
  )
})
