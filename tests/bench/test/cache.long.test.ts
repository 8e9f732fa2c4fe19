import { describe, expect, it } from "vitest"
import { cache } from "../src/cache/cache.ts"

describe("the benchmark's section about caches", () => {
  it("measures hits, misses and writes in both APIs", { timeout: 120_000 }, async ({ signal }) => {
    const { measurements, ratios } = await cache({ published: false, quick: true, rounds: 1, progress() {}, signal })
    expect(measurements.filter(({ samples }) => (samples[0] ?? 0) > 0)).toHaveLength(13)
    expect(ratios.filter(({ target }) => target !== undefined)).toHaveLength(2)
  })
})
