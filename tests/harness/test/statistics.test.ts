import { describe, expect, it } from "vitest"
import { median, percentile } from "../src/statistics.ts"

describe("statistics", () => {
  it("returns the sample at a percentile of the sorted values, or NaN if there are none", () => {
    const samples = Array.from({ length: 200 }, (_, index) => 200 - index)
    expect([0, 0.5, 0.99, 1].map((share) => percentile(samples, share))).toStrictEqual([1, 101, 199, 200])
    expect(percentile([], 0.5)).toBeNaN()
  })

  it("returns the mean of the two middle samples as the median of an even number", () => {
    expect([median([3, 10, 2]), median([4, 1, 2, 3]), median([])]).toStrictEqual([3, 2.5, Number.NaN])
  })
})
