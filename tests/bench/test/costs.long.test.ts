import { sized } from "@gc/harness/size"
import { describe, expect, it } from "vitest"
import { changedSchemas, entities, schemas } from "../src/calls/costs.ts"
import { typedCalls } from "../src/calls/typedCalls.ts"
import { operations } from "../src/operations.ts"
import type { RunContext } from "../src/section.ts"

describe("the benchmark's comparison with the last release", () => {
  const all = [
    ["entities", entities, 3],
    ["schemas", schemas, 6],
    ["changed-schemas", changedSchemas, 1],
    ["typed-calls", typedCalls, 3],
    // Unless it is published, the other build runs these sources too.
    ["operations", (context: RunContext) => operations({ ...context, against: "." }), 23]
  ] as const

  it.for(all.slice(0, sized(1, all.length)))(
    "returns the ratios of %s",
    { timeout: 180_000 },
    async ([, section, count], { signal }) => {
      const subjects = ["gc", "gc-released"]
      const { ratios } = await section({
        published: false,
        subjects,
        quick: true,
        rounds: 1,
        progress: () => {},
        signal
      })
      expect(ratios.filter(({ value }) => value > 0 && Number.isFinite(value))).toHaveLength(count)
    }
  )
})
