/**
 * Careless programs open, use and close everything in the public API, on real nodes of both APIs. `lifecycle/plan.ts` makes
 * a program from each seed, and each file in `lifecycle/features` has the steps and the checks of one feature. Correct
 * programs are judged more strictly: they lose nothing at a close, and get no warning when they stop.
 *
 * If you run a single seed and it fails, the test also deletes the steps that the failure doesn't need.
 */
import { Child, node } from "@gc/harness/Child"
import { seeds } from "@gc/harness/size"
import { afterAll, assert, describe, expect, it } from "vitest"
import { correctPlanOf, type Plan, planOf } from "./lifecycle/plan.ts"

const chosen = seeds("1-40,122,303,1252,1342,920457", 500)

/** The processes that are waiting for a plan. */
const idle: Array<Child> = []

const faultsOf = async (plan: Plan): Promise<ReadonlyArray<string>> => {
  const child = idle.pop() ?? new Child(node(new URL("lifecycle/main.ts", import.meta.url)))
  const { length } = child.lines
  child.type(JSON.stringify(plan))
  const faults = JSON.parse(await child.until("its verdict", () => child.lines[length], 200_000))
  if (faults.length === 0) idle.push(child)
  return faults
}

const shrunk = async (plan: Plan, until = Date.now() + 150_000): Promise<Plan> => {
  for (let size = plan.steps.length >> 1; size > 0; size >>= 1) {
    for (let at = plan.steps.length - size; at >= 0 && Date.now() < until; at -= size) {
      const shorter = { ...plan, steps: plan.steps.toSpliced(at, size) }
      if ((await faultsOf(shorter)).length > 0) plan = shorter
    }
  }
  return plan
}

afterAll(async () => {
  for (const child of idle) child.closeInput()
  // Each process has to end by itself.
  for (const child of idle) expect(await child.endWithin(30_000)).toMatchObject({ code: 0, stderr: "" })
})

const judge = async (plan: Plan): Promise<void> => {
  const faults = await faultsOf(plan)
  const shown = faults.length > 0 && chosen.length === 1 ? [JSON.stringify(await shrunk(plan))] : []
  assert.isEmpty(faults, [...faults, ...shown].join("\n"))
}

describe.concurrent("a program that opens and closes things in a careless order", () => {
  it.for(chosen)("gets what gc promises, with the seed %i", (seed) => judge(planOf(seed)))
})

describe.concurrent.for(seeds(12, 150))("a correct program with the seed %i", (seed) => {
  it("has got the earlier messages when it closes a channel", () => judge(correctPlanOf("transfers", seed)))
  it("can send from the last listeners of its jobs", () => judge(correctPlanOf("lastWords", seed)))
  it("stops without a needless warning", () => judge(correctPlanOf("stops", seed)))
})
