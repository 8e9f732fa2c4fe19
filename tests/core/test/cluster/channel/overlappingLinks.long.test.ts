/**
 * Generated situations in which several links between two nodes overlap. `TEST_SEEDS` repeats one of them.
 *
 * Messages have to keep their order and content, and a gap has to follow each loss. No message may be held back for longer than the
 * protocol allows, and no gap may wait for a link that may never come.
 */
import { assert, it } from "@effect/vitest"
import { limits } from "@gc/core/protocol"
import { seeds } from "@gc/harness/size"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as TestClock from "effect/testing/TestClock"
import { badSituation, changes, play, type Situation } from "../../support/overlapping.ts"

// The single seeds reach rare faults, such as a loss that only the numbers reveal, or a message that is left out between two links.
it.effect.each(seeds("1-15,72,78,83,177,268,586", 2_000))(
  "messages arrive whole and in order, or are reported, while links stall and break, seed %i",
  (seed) =>
    Effect.gen(function* () {
      for (const { delivered, faults } of yield* play(badSituation(seed))) {
        assert.deepStrictEqual(faults.slice(0, 3), [])
        assert.isAbove(delivered, 0)
      }
    })
)

it.effect.each(seeds("1-5,502", 600))("a loss is reported even if no message follows it, seed %i", (seed) =>
  Effect.gen(function* () {
    for (const { faults } of yield* play({ ...badSituation(seed), fallsSilent: true })) {
      assert.deepStrictEqual(faults.slice(0, 3), [])
    }
  })
)

/** With a clock of its own, a seed gives the same result when it is repeated alone. */
const playHealthy = (situation: Pick<Situation, "change" | "seed" | "way">) =>
  Effect.provide(play({ ...situation, badFor: 0, maxStall: 0 }), Layer.fresh(TestClock.layer()))

it.effect.each(changes)("a healthy %s causes no needless gap, loss, warning or wait", (change) =>
  Effect.gen(function* () {
    const isReset = change.startsWith("reset")
    const isSeamless = !isReset && change !== "forced renewal"
    const extraGaps: Array<number> = []
    for (const seed of seeds(6, 100)) {
      for (const outcome of yield* playHealthy({ seed, change, way: seed % 2 === 0 ? "send" : "broadcast" })) {
        const about = `seed ${seed}`
        const neededGaps = isReset || outcome.lost > 0 ? 1 : 0
        assert.deepStrictEqual([...outcome.faults, ...outcome.warnings], [], about)
        assert.include(isSeamless ? [0] : [neededGaps, neededGaps + 1], outcome.gaps, about)
        if (isSeamless) assert.strictEqual(outcome.lost, 0, about)
        assert.isAbove(outcome.delivered, 0, about)
        assert.isBelow(outcome.worstDelay, limits.retire, about)
        extraGaps.push(outcome.gaps - neededGaps)
      }
    }
    // Now and then, a spare dial of the reconnection breaks off, which counts as a break of its own.
    assert.isAtMost(extraGaps.filter((count) => count > 0).length, Math.ceil(extraGaps.length / 8))
  })
)

it.effect.each(changes)(
  "a healthy %s gives a pair that sends nothing no needless gap, even if other sends fail",
  (change) =>
    Effect.gen(function* () {
      const neededGaps = change.startsWith("reset") ? 1 : 0
      const isSeamless = neededGaps === 0 && change !== "forced renewal"
      const gaps: Array<number> = []
      for (const seed of seeds(6, 100)) {
        const quiet = yield* playHealthy({ seed, change, way: "not at all" })
        assert.deepStrictEqual(yield* playHealthy({ seed, change, way: "to a stranger" }), quiet, `seed ${seed}`)
        for (const outcome of quiet) {
          assert.deepStrictEqual([...outcome.faults, ...outcome.warnings], [], `seed ${seed}`)
          assert.include(isSeamless ? [0] : [neededGaps, neededGaps + 1], outcome.gaps, `seed ${seed}`)
          gaps.push(outcome.gaps)
        }
      }
      assert.isAtMost(gaps.filter((count) => count > neededGaps).length, Math.ceil(gaps.length / 8))
    })
)

it.effect.each(seeds(5, 200))("a node that leaves while links stall and break reorders nothing, seed %i", (seed) =>
  Effect.gen(function* () {
    const [{ faults }] = yield* play({ ...badSituation(seed), isLeaving: true })
    // A gap is only promised once the nodes have reconnected.
    assert.deepStrictEqual(
      faults.filter((fault) => !fault.startsWith("gap")),
      []
    )
  })
)

it.effect.each(seeds("1-5,88,95", 600))("an answer doesn't overtake the unsent messages, seed %i", (seed) =>
  Effect.gen(function* () {
    const outcomes = yield* play({ ...badSituation(seed), answers: true })
    assert.deepStrictEqual(
      outcomes.flatMap(({ faults }) => faults),
      []
    )
  })
)
