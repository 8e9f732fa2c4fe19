import { describe, expect, it } from "vitest"
import { measurePresence } from "../src/presence.ts"

describe("the benchmark of presence", () => {
  it("measures three processes that each see the 10,000 entries of all", async () => {
    const { signal } = new AbortController()
    const context = { published: false, quick: true, rounds: 1, progress: () => {}, signal }
    const { measurements } = await measurePresence(context, 3, 10_000)
    expect(measurements).toHaveLength(10)
    expect(measurements.filter(({ samples }) => !samples.every((sample) => sample > 0))).toStrictEqual([])
  })
})
