/** Ten processes on loopback, each restarted at its address. */
import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import { pairs } from "../src/harness/histories.ts"
import { restartAll } from "../src/scenarios/rolling.ts"
import { loopbackFleet } from "../src/scenarios/scenario.ts"
import { assertHistories, assertMostWithin } from "./assertions.ts"

const nodes = 10

describe("a rolling restart of ten nodes", () => {
  for (const [signal, end, expected] of [
    ["SIGKILL", "Down", /^Up (Suspected )?Down:(closed|restarted)$/],
    ["SIGTERM", "Left", /^Up Updated Left$/]
  ] as const) {
    it.live(
      `shows the others, after each ${signal}, one ${end} of the old incarnation and then one Up of the new one`,
      () =>
        Effect.gen(function* () {
          const fleet = yield* loopbackFleet(nodes)
          yield* fleet.form
          const pass = yield* restartAll(fleet, end, () => {})
          assert.lengthOf(pass.old, nodes * (nodes - 1))
          assertHistories(pass.old, expected)
          assert.strictEqual(pass.disorder, 0)
          assertHistories(pairs(fleet.live, fleet.live), /^Up$/)
          assertMostWithin(pass.ups, nodes * (nodes - 1), 1_500)
        })
    )
  }
})
