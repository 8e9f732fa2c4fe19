/** Processes of the last release and of this commit, in one cluster. */
import { assert, describe, it } from "@effect/vitest"
import { unavailable } from "@gc/harness/network"
import * as Effect from "effect/Effect"
import { pairs } from "../src/harness/histories.ts"
import { movable, renumberOne } from "../src/scenarios/renumber.ts"
import { upgradeAll } from "../src/scenarios/upgrade.ts"
import { assertHistories } from "./assertions.ts"

describe("a cluster of released nodes and nodes of this commit", () => {
  it.live("is upgraded node by node without a lost link, broadcast or false event", () =>
    Effect.gen(function* () {
      const { fleet, lost, old } = yield* upgradeAll(4, () => {})
      // The update says that the node is stopping.
      assertHistories(old, /^Up Updated Left$/)
      assertHistories(pairs(fleet.joined, fleet.live), /^(Up)?$/)
      assert.strictEqual(lost, 0)
    })
  )

  for (const which of movable) {
    it.live(`has a full mesh again after the address of one ${which} node has changed`, (context) =>
      Effect.gen(function* () {
        const reason = yield* unavailable
        if (reason !== undefined) return context.skip(reason)
        const { among, took } = yield* renumberOne(3, which, () => {})
        assert.lengthOf(took, 1)
        assertHistories(among, /^Up$/)
      })
    )
  }
})
