/** A job that one of three processes runs. `npm run processes` measures how long none and how long two run it. */
import { assert, describe, it } from "@effect/vitest"
import { makeNetwork, unavailable } from "@gc/harness/network"
import * as Effect from "effect/Effect"
import { makeFleet } from "../src/harness/fleet.ts"
import { timeWith } from "../src/harness/spans.ts"
import {
  nodeCount,
  endHolder,
  freezeHolder,
  partHolder,
  startApart,
  startWith,
  untilRunning
} from "../src/scenarios/job.ts"
import { loopbackFleet } from "../src/scenarios/scenario.ts"

describe("a job on one of three processes", () => {
  it.live("runs on one node from the start, and moves when that node is killed, leaves or pauses", () =>
    Effect.gen(function* () {
      const fleet = yield* loopbackFleet(nodeCount)
      yield* startWith(fleet, 2)
      const { none, two } = yield* freezeHolder(fleet)
      assert.isAbove(none, 0)
      assert.isAbove(two, 0, "the continued node runs the job until it learns that another one does")
      // The kill comes last, because a freeze after it would be the second death in a row, and pause the job.
      for (const how of ["terminate", "kill"] as const) {
        const [before] = yield* untilRunning(fleet, 1)
        yield* endHolder(fleet, how)
        const [after] = yield* untilRunning(fleet, 1)
        assert.notStrictEqual(after.name, before.name)
      }
    })
  )

  it.live(
    "runs on both sides of a partition and on one node after it; with minMembers, no node starts it alone",
    (context) =>
      Effect.gen(function* () {
        const reason = yield* unavailable
        if (reason !== undefined) return context.skip(reason)
        const network = yield* makeNetwork(nodeCount)
        assert.strictEqual((yield* Effect.scoped(startApart(network, 1))).alone, nodeCount)
        assert.strictEqual((yield* Effect.scoped(startApart(network, 2))).alone, 0)
        const fleet = yield* makeFleet(network.slots)
        yield* startWith(fleet, 2)
        const { none, two } = yield* partHolder(fleet, network, 0)
        assert.strictEqual(none, 0)
        assert.isAbove(two, 0)
      })
  )

  it("is measured by timeWith, which adds up the time for which no node or several nodes ran it", () => {
    const spans = [
      { from: 10, to: 20 },
      { from: 15, to: 30 },
      { from: 40, to: Infinity }
    ]
    const span = { from: 0, to: 50 }
    assert.strictEqual(
      timeWith(spans, (running) => running === 0, span),
      20
    )
    assert.strictEqual(
      timeWith(spans, (running) => running > 1, span),
      5
    )
    assert.strictEqual(
      timeWith([], (running) => running === 0, span),
      50
    )
  })
})
