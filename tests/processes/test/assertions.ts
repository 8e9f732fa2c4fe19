import { assert } from "@effect/vitest"
import { pausedTime } from "@gc/harness/pause"
import { isFull } from "@gc/harness/size"
import { percentile } from "@gc/harness/statistics"
import * as Effect from "effect/Effect"
import { historyOf, type Pair } from "../src/harness/histories.ts"
import type { Scenario } from "../src/scenarios/scenario.ts"

/** Asserts that all these histories match. */
export const assertHistories = (observed: ReadonlyArray<Pair>, expected: RegExp): void => {
  for (const pair of observed) {
    assert.match(historyOf(pair), expected, `${pair.observer.name} about ${pair.subject.name}`)
  }
}

/**
 * Asserts that there are `expected` times, none above the bound. Pauses of the machine count twice: a node adds them to its deadlines, and
 * may wait as long again before a verdict.
 */
export const assertWithin = (millis: ReadonlyArray<number>, expected: number, bound: number): void => {
  assert.strictEqual(millis.length, expected)
  const paused = Math.round(pausedTime())
  const all = millis.map(Math.round).join(", ")
  assert.isAtMost(Math.max(...millis), bound + 2 * paused, `of ${all} ms; the machine paused for ${paused} ms`)
}

/**
 * Asserts that the median is within the bound. A few samples on a busy machine cannot show a p99 of GC/1 section 8: `npm run processes`
 * measures that.
 */
export const assertMostWithin = (millis: ReadonlyArray<number>, expected: number, bound: number): void => {
  assert.strictEqual(millis.length, expected)
  assertWithin([percentile(millis, 0.5)], 1, bound)
}

/** Runs a scenario with five nodes, and checks its rows. The events must match exactly, and the times only their highest bound. */
export const assertScenario = Effect.fnUntraced(function* ({ namespaces, run }: Scenario) {
  const rows = yield* run({ nodes: 5, isBrief: !isFull, progress: () => {} })
  assert.isNotEmpty(rows)
  for (const { limit, max, measure, notes, ok, p50 } of rows) {
    assert.isEmpty(notes, `${measure}: ${notes.join("; ")}`)
    if (limit === undefined) assert.isTrue(ok, measure)
    // A lost packet can delay a single sample by any amount.
    else assertWithin([(namespaces === true ? p50 : max) ?? Infinity], 1, limit)
  }
})
