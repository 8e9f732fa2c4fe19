import { describe, expect, it } from "vitest"
import { startup } from "../src/startup/startup.ts"

describe("the benchmark's section about startup", () => {
  it(
    "starts an Effect app with subpaths, and bundled with the manual's command and without node_modules",
    { timeout: 120_000 },
    async ({ signal }) => {
      const { ratios } = await startup({ published: false, quick: true, rounds: 1, progress: () => {}, signal })
      expect(ratios.map(({ of, value }) => [of, value > 0])).toStrictEqual([
        ["subpaths", true],
        ["bundled", true],
        ["subpaths", true],
        ["bundled", true]
      ])
    }
  )
})
