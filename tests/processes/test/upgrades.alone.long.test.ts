/**
 * Processes of every release and of this commit, in one cluster. The test fails if a released node receives a frame that it does not
 * know, even if it ignores the frame.
 */
import { assert, describe, it } from "@effect/vitest"
import { unavailable } from "@gc/harness/network"
import { testedReleases, latest } from "@gc/harness/released"
import { sized } from "@gc/harness/size"
import * as Effect from "effect/Effect"
import { pairs } from "../src/harness/histories.ts"
import { movable, renumberOne } from "../src/scenarios/renumber.ts"
import { upgradeAll, upgradeBySeed } from "../src/scenarios/upgrade.ts"
import { assertHistories } from "./assertions.ts"

/** When half of them are upgraded, the rest still include a node of each release. */
const nodes = 2 * testedReleases.length

describe("a cluster of released nodes and nodes of this commit", () => {
  it.live("is upgraded node by node without a lost link, broadcast or false event", () =>
    Effect.gen(function* () {
      const { fleet, lost, old } = yield* upgradeAll(nodes, () => {})
      assertHistories(old, /^Up Left$/)
      assertHistories(pairs(fleet.joined, fleet.live), /^(Up)?$/)
      assert.strictEqual(lost, 0)
    })
  )

  // interop/rollout.test.ts does the same for the later releases.
  it.live("is upgraded node by node from 0.0.3 when discovery lists only one seed", () =>
    Effect.gen(function* () {
      const { fleet, old } = yield* upgradeBySeed(4, "0.0.3", () => {})
      assertHistories(old, /^Up Left$/)
      assertHistories(pairs(fleet.joined, fleet.live), /^(Up)?$/)
    })
  )

  for (const which of sized(["upgraded", latest], movable)) {
    it.live(`has a full mesh again after the address of one ${which} node has changed`, (context) =>
      Effect.gen(function* () {
        const reason = yield* unavailable
        if (reason !== undefined) return context.skip(reason)
        // Two nodes run this commit, so that one can announce an address to the other.
        const { among, took } = yield* renumberOne(testedReleases.length + 2, which, () => {})
        assert.lengthOf(took, 1)
        assertHistories(among, /^Up$/)
      })
    )
  }
})
