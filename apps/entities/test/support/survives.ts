/** The assertions after each fault, for both databases. */
import { assert, type TestContext } from "@effect/vitest"
import { isFull } from "@gc/harness/size"
import * as Effect from "effect/Effect"
import { type FaultName, faults, runFault } from "../../src/faults/faults.ts"
import { overload } from "../../src/faults/overload.ts"
import { openSite, type Plan } from "../../src/faults/site.ts"

/**
 * Injects faults into a shop of gc one after the other, and asserts that all carts answer again, no call fails, and no cart runs twice.
 * `busy` is the number of processes that keep the CPUs busy.
 */
export const survives = Effect.fnUntraced(function* (
  { busy = 0, ...plan }: Omit<Plan, "system"> & { readonly busy?: number },
  ...names: ReadonlyArray<FaultName>
) {
  yield* overload(busy)
  // Short locks also expire when a busy machine pauses a healthy runner, so only the faults that wait for an expiry get them.
  const waitsForLocks = names.some((name) => name === "freeze" || name === "cut")
  const site = yield* openSite({ system: "gc", ...(waitsForLocks && { shop: { lockExpiration: 10_000 } }), ...plan })
  for (const name of names) {
    const { failures, overlaps } = yield* runFault(site, faults[name])
    const history = overlaps[0] === undefined ? "" : `\n${site.fleet.historyOf(overlaps[0].cart)}\n`
    assert.deepStrictEqual({ failures, overlaps }, { failures: [], overlaps: [] }, name + history)
  }
  assert.deepStrictEqual(yield* site.fleet.close, [])
  assert.deepStrictEqual(site.fleet.problems, [])
})

/** Does the same beside four processes that keep the CPUs busy. */
export const survivesLoad = (context: TestContext, database: Plan["database"]) => {
  context.skip(!isFull, "its busy processes would starve the other tests, so it only runs with TEST_FULL=1")
  return survives({ database, busy: 4 }, "kill", "join", "term", "join")
}
