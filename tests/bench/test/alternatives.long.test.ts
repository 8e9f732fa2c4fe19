import { sized } from "@gc/harness/size"
import { describe, expect, it } from "vitest"
import { corrections } from "../src/calls/overheads/corrections.ts"
import { largeRows, ownRunners, tokens } from "../src/calls/overheads/overheads.ts"

describe("the benchmark's comparison with the alternatives", () => {
  const all = [
    ["large-rows", largeRows, 4],
    ["tokens", tokens, 4],
    ["own-runners", ownRunners, 4],
    ["corrections", corrections, 20]
  ] as const

  it.for(all.slice(0, sized(1, all.length)))(
    "returns the ratios of %s",
    { timeout: 180_000 },
    async ([, section, count], { signal }) => {
      const { ratios } = await section({ published: false, quick: true, rounds: 1, progress: () => {}, signal })
      expect(ratios.filter(({ value }) => value > 0 && Number.isFinite(value))).toHaveLength(count)
    }
  )
})
