/** Three processes on loopback with a single discovery source. `npm run processes` measures the times and the failures of each source. */
import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import type { NodeFleet } from "../src/harness/fleet.ts"
import { allSaw, pairs } from "../src/harness/histories.ts"
import { meshTime } from "../src/scenarios/alone.ts"
import { listedFleet } from "../src/scenarios/byDns.ts"
import { registered, served } from "../src/scenarios/byEpmd.ts"
import { groupFleet } from "../src/scenarios/byGossip.ts"
import { flood } from "../src/scenarios/gossipFlood.ts"
import { assertHistories, assertWithin } from "./assertions.ts"

/** The bound of a full mesh on a busy machine, in milliseconds. */
const meshBound = 5_000

/** Asserts that all nodes saw one `Up` of each other, soon after the last one listened. */
const assertFormed = (fleet: NodeFleet): void => {
  assert.lengthOf(fleet.live, 3)
  assertHistories(pairs(fleet.live, fleet.live), /^Up$/)
  assertWithin([meshTime(fleet)], 1, meshBound)
}

describe("three processes", () => {
  it.live("find each other with DNS as their only source", () =>
    Effect.gen(function* () {
      const fleet = yield* listedFleet("scripted")
      yield* fleet.form
      yield* fleet.flush
      assertFormed(fleet)
    })
  )

  it.live("find each other with gossip as their only source, and ignore junk in their multicast group", () =>
    Effect.gen(function* () {
      const { fleet, source } = yield* groupFleet
      yield* fleet.form
      assert.isAbove(yield* flood(source.port, 1_000), 0)
      yield* fleet.readUsage(fleet.live)
      for (const { usage } of fleet.live) assert.isAbove(usage?.junk ?? 0, 0)
      yield* fleet.flush
      assertFormed(fleet)
    })
  )

  it.live(
    "find each other with epmd as their only source, and register again when the node that serves it is killed",
    () =>
      Effect.gen(function* () {
        const { fleet, holder, port } = yield* served(3)
        yield* fleet.flush
        assertFormed(fleet)
        const survivors = fleet.live.filter((member) => member !== holder)
        const of = pairs(survivors, [holder])
        const killed = yield* fleet.kill(holder)
        yield* registered(port, survivors)
        yield* fleet.expect("Down at every survivor", () => allSaw(of, "Down", killed))
        yield* fleet.flush
        assertHistories(of, /^Up (Suspected )?Down:closed$/)
        assertHistories(pairs(survivors, survivors), /^Up$/)
      })
  )
})
