import { assert } from "@effect/vitest"
import { pausedTime } from "@gc/harness/pause"
import { percentile } from "@gc/harness/statistics"
import { historyOf, type Pair } from "../src/harness/histories.ts"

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
