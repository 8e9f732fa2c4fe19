import { sized } from "@gc/harness/size"
import { fileURLToPath } from "node:url"
import { describe, expect, it } from "vitest"
import { cpuUnit } from "../src/calls/costs.ts"
import { typedCalls } from "../src/calls/typedCalls.ts"
import { operations } from "../src/operations.ts"

const root = fileURLToPath(new URL("../../../", import.meta.url))

const quickRun = { published: false, quick: true, rounds: 1, progress: () => {} }

describe("the benchmark's comparison with another build", () => {
  // Unless it is published, the other build runs these sources too.
  it("returns a ratio for each operation", { timeout: 180_000 }, async ({ signal }) => {
    const chosen = sized({ operations: ["entity"] }, {})
    const { ratios } = await operations({ ...quickRun, ...chosen, against: root, signal })
    expect(ratios.filter(({ value }) => value > 0 && Number.isFinite(value))).toHaveLength(sized(3, 41))
  })

  it("only measures the operations that are named", { timeout: 60_000 }, async ({ signal }) => {
    const { ratios } = await operations({ ...quickRun, against: root, operations: ["popular key", "registry"], signal })
    expect(ratios.map(({ verdict, what }) => [what, verdict])).toStrictEqual([
      ["@gc/node: a hit on a popular key in a full cache", "undecided"],
      ["@gc/node: a call to a registry's key", "undecided"],
      ["@gc/node: a hold of a registry's key", "undecided"],
      ["Effect: a hit on a popular key in a full cache", "undecided"]
    ])
  })

  it("rejects a name that matches no operation", async ({ signal }) => {
    await expect(operations({ ...quickRun, against: root, operations: ["cache", "cahce"], signal })).rejects.toThrow(
      'option "--operations" is cahce'
    )
  })
})

describe("the benchmark's section about typed calls", () => {
  it("measures each kind of schema in both APIs", { timeout: 120_000 }, async ({ signal }) => {
    const { measurements } = await typedCalls({ ...quickRun, signal })
    expect(measurements.filter(({ samples, unit }) => unit === cpuUnit && (samples[0] ?? 0) > 0)).toHaveLength(7)
  })
})
