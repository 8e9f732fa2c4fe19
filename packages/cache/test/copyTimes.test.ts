import { describe, expect, it } from "vitest"
import { CopyTimes } from "../src/internal/copyTimes.ts"

/** Whether 20 requests get a warning, if each has copies of these lengths with a gap after each. */
const areSlow = (copiesOf: (request: number) => ReadonlyArray<number>, gap = 0.002): boolean => {
  const times = new CopyTimes()
  let now = 0
  return Array.from({ length: 20 }).some((_, request) => {
    now += 50
    return copiesOf(request).some((took) => times.add(now, (now += took + gap) - gap))
  })
}

const repeated = (count: number, took: number) => () => Array.from({ length: count }, () => took)

describe("the copies of a value", () => {
  it("are slow if each takes a millisecond, or a page makes a hundred quick ones", () => {
    expect([areSlow(repeated(1, 1)), areSlow(repeated(100, 0.01))]).toEqual([true, true])
  })

  it("aren't slow if a request makes a few quick ones, or other work takes most of the time", () => {
    expect([areSlow(repeated(5, 0.05)), areSlow(repeated(1_000, 0.05), 0.1)]).toEqual([false, false])
  })

  it("aren't slow because garbage collections hit some of them", () => {
    expect(areSlow((request) => [request % 4 === 0 ? 0.05 : 20])).toBe(false)
  })
})
