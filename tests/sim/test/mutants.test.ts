import { describe, expect, it } from "vitest"
import { mutants } from "../src/mutants.ts"
import { changedFiles } from "../src/mutate.ts"

describe("the simulator's mutants", () => {
  it.each(mutants)("still find the source text that $name replaces", (mutant) => {
    expect([...changedFiles(mutant).keys()]).toEqual([...new Set(mutant.changes.map(({ file }) => file))])
  })

  it("are rejected if their text is missing in the protocol", () => {
    const changes = [{ file: "node/step.ts", find: "no such text", replace: "" }]
    expect(() => changedFiles({ name: "outdated", changes })).toThrow("0 times")
  })
})
