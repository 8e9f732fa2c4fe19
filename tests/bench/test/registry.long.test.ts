import { describe, expect, it } from "vitest"
import { registry } from "../src/registry/registry.ts"
import { starts } from "../src/registry/starts.ts"

describe("the benchmark's section about registries", () => {
  it("measures holds, calls, items and misses", { timeout: 120_000 }, async ({ signal }) => {
    const { measurements, ratios } = await registry({ published: false, quick: true, rounds: 1, progress() {}, signal })
    expect(measurements.filter(({ samples }) => (samples[0] ?? 0) > 0)).toHaveLength(10)
    expect(ratios).toHaveLength(5)
    expect(ratios.filter(({ target }) => target !== undefined)).toHaveLength(2)
  })

  it("measures started keys in both APIs", { timeout: 240_000 }, async ({ signal }) => {
    const { measurements, ratios } = await starts({ published: false, quick: true, rounds: 1, progress() {}, signal })
    expect(measurements.filter(({ samples, unit }) => unit !== "bytes" && (samples[0] ?? 0) > 0)).toHaveLength(18)
    expect(ratios.filter(({ to }) => !to.endsWith("few"))).toHaveLength(8)
  })
})
