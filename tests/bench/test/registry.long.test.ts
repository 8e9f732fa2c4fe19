import { describe, expect, it } from "vitest"
import { registry } from "../src/registry/registry.ts"

describe("the benchmark's section about registries", () => {
  it("measures holds, calls, items and misses", { timeout: 120_000 }, async ({ signal }) => {
    const { measurements, ratios } = await registry({ published: false, quick: true, rounds: 1, progress() {}, signal })
    expect(measurements.filter(({ samples }) => (samples[0] ?? 0) > 0)).toHaveLength(10)
    expect(ratios).toHaveLength(5)
    expect(ratios.filter(({ target }) => target !== undefined)).toHaveLength(2)
  })
})
