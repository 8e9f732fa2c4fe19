/** Generated situations in which several links between two nodes overlap. `TEST_SEEDS` repeats one of them. */
import { assert, it } from "@effect/vitest"
import { limits } from "@gc/core/protocol"
import { seeds } from "@gc/harness/size"
import * as Effect from "effect/Effect"
import { badSituation, changes, play } from "../../support/overlapping.ts"

// The single seeds reach rare faults, such as a loss that only the numbers reveal.
it.effect.each(seeds("1-60,177,268,586", 2_000))(
  "messages arrive whole and in order, or are reported, while links stall and break, seed %i",
  (seed) =>
    Effect.gen(function* () {
      for (const { delivered, faults } of yield* play(badSituation(seed))) {
        assert.deepStrictEqual(faults.slice(0, 3), [])
        assert.isAbove(delivered, 0)
      }
    })
)

it.effect.each(seeds("1-10,502", 600))("a loss is reported even if no message follows it, seed %i", (seed) =>
  Effect.gen(function* () {
    for (const { faults } of yield* play({ ...badSituation(seed), fallsSilent: true })) {
      assert.deepStrictEqual(faults.slice(0, 3), [])
    }
  })
)

it.effect.each(changes)("a healthy %s causes no needless gap, loss, warning or wait", (change) =>
  Effect.gen(function* () {
    const isReset = change.startsWith("reset")
    const gaps: Array<number> = []
    for (const seed of seeds(16, 100)) {
      for (const outcome of yield* play({ seed, change, badFor: 0, maxStall: 0 })) {
        const about = `seed ${seed}`
        assert.deepStrictEqual([...outcome.faults, ...outcome.warnings], [], about)
        assert.include(isReset ? [1, 2] : [0], outcome.gaps, about)
        if (!isReset) assert.strictEqual(outcome.lost, 0, about)
        assert.isAbove(outcome.delivered, 0, about)
        assert.isBelow(outcome.worstDelay, limits.retire, about)
        gaps.push(outcome.gaps)
      }
    }
    // Now and then, a third dial breaks off after the reset has been reported, and counts as another break.
    assert.isAtMost(gaps.filter((count) => count > 1).length, Math.ceil(gaps.length / 8))
  })
)

it.effect.each(seeds(10, 200))("a node that leaves while links stall and break reorders nothing, seed %i", (seed) =>
  Effect.gen(function* () {
    const [{ faults }] = yield* play({ ...badSituation(seed), isLeaving: true })
    // A gap is only promised once the nodes have reconnected.
    assert.deepStrictEqual(
      faults.filter((fault) => !fault.startsWith("gap")),
      []
    )
  })
)
