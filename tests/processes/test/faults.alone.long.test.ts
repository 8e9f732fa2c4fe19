/** Faults of processes on loopback. The events must match exactly, and their times the outer bounds of GC/1 section 8. */
import { describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import { block } from "../src/scenarios/block.ts"
import { freeze } from "../src/scenarios/freeze.ts"
import { kill } from "../src/scenarios/kill.ts"
import { pause } from "../src/scenarios/pause.ts"
import { briefWatchMillis, loopbackFleet } from "../src/scenarios/scenario.ts"
import { allSaw, delays, pairs } from "../src/harness/histories.ts"
import type { NodeProcess } from "../src/harness/nodeProcess.ts"
import { term } from "../src/scenarios/term.ts"
import { assertHistories, assertScenario, assertWithin } from "./assertions.ts"

// These run one after the other, because their bounds are too short for a machine on which other clusters are starting.
describe("a cluster of processes", () => {
  for (const scenario of [kill, term]) {
    it.live(`sees exactly the right events when a scenario ${scenario.about}`, () => assertScenario(scenario))
  }
})

describe.concurrent("a cluster with paused nodes", () => {
  for (const scenario of [freeze, block, pause]) {
    it.live(`sees exactly the right events when a scenario ${scenario.about}`, () => assertScenario(scenario))
  }

  it.live("sees Suspected and Recovered, but no Down, of a node that was stopped for 4 s", () =>
    Effect.gen(function* () {
      const fleet = yield* loopbackFleet(5)
      yield* fleet.form
      const [victim, ...others] = fleet.live as [NodeProcess, ...Array<NodeProcess>]
      const observed = pairs(others, [victim])
      const stoppedAt = yield* fleet.freeze(victim)
      yield* Effect.sleep(4_000)
      // If the machine pauses meanwhile, the others don't count that time as silence.
      yield* fleet.waitUntil(() => allSaw(observed, "Suspected", stoppedAt), 30_000)
      yield* fleet.thaw(victim)
      yield* Effect.sleep(briefWatchMillis)
      yield* fleet.mesh
      yield* fleet.flush
      assertHistories(observed, /^Up Suspected Recovered$/)
      assertWithin(delays(observed, "Suspected", stoppedAt), others.length, 4_000)
      assertHistories(pairs([victim], others), /^Up$/)
      assertHistories(pairs(others, others), /^Up$/)
    })
  )

  // A member is only silent while it owes a reply, so nodes that stop at the same moment have no silence to discount.
  it.live("sees no Down when all nodes were stopped for 8 s, although one of them was waiting for replies", () =>
    Effect.gen(function* () {
      const fleet = yield* loopbackFleet(3)
      yield* fleet.form
      const [waiter, ...others] = fleet.live as [NodeProcess, ...Array<NodeProcess>]
      yield* Effect.forEach(others, fleet.freeze, { discard: true })
      yield* Effect.sleep(2_000)
      yield* fleet.freeze(waiter)
      yield* Effect.sleep(8_000)
      // It continues first, so that it has to judge the others before their replies arrive.
      yield* fleet.thaw(waiter)
      yield* Effect.sleep(1_500)
      yield* Effect.forEach(others, fleet.thaw, { discard: true })
      yield* Effect.sleep(briefWatchMillis)
      yield* fleet.flush
      assertHistories(pairs([waiter], others), /^Up( Suspected Recovered)?$/)
      assertHistories(pairs(others, fleet.live), /^Up$/)
    })
  )
})
