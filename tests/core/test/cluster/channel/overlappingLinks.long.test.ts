/** Generated situations in which several links between two nodes overlap. `TEST_SEEDS` repeats one of them. */
import { assert, it } from "@effect/vitest"
import { limits } from "@gc/core/protocol"
import { seeds } from "@gc/harness/size"
import * as Effect from "effect/Effect"
import { badSituation, changes, play } from "../../support/overlapping.ts"

it.effect.each(seeds(100, 2_000))(
  "messages arrive whole and in order, or are reported, while links stall and break, seed %i",
  (seed) =>
    Effect.gen(function* () {
      for (const { delivered, faults } of yield* play(badSituation(seed))) {
        assert.deepStrictEqual(faults.slice(0, 3), [])
        assert.isAbove(delivered, 0)
      }
    })
)

it.effect.each(changes.flatMap((change) => seeds(8, 100).map((seed) => ({ change, seed }))))(
  "a healthy $change causes no needless gap, loss, warning or wait, seed $seed",
  ({ change, seed }) =>
    Effect.gen(function* () {
      const isReset = change.startsWith("reset")
      for (const outcome of yield* play({ seed, change, badFor: 0, maxStall: 0 })) {
        assert.deepStrictEqual([...outcome.faults, ...outcome.warnings], [])
        // A third dial can break off after the reset has been reported, which counts as another break.
        assert.include(isReset ? [1, 2] : [0], outcome.gaps)
        if (!isReset) assert.strictEqual(outcome.lost, 0)
        assert.isAbove(outcome.delivered, 0)
        assert.isBelow(outcome.worstDelay, limits.retire)
      }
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
