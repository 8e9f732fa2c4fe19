import { describe, expect, it } from "vitest"
import { hunt } from "../src/hunt.ts"
import { mutants } from "../src/mutants.ts"
import { mutate } from "../src/mutate.ts"

describe("the simulator", () => {
  it.each(mutants.map((mutant) => [mutant.name, mutant] as const))(
    "catches the mutant %s",
    async (_name, mutant) => {
      const found = await hunt(mutant, 400)
      expect(found).toBeDefined()
      process.stdout.write(`${mutant.name}: ${found?.command}\n`)
    },
    60_000
  )

  it("reports a mutant whose text is missing in the protocol", () => {
    const [mutant] = mutants
    if (mutant === undefined) throw new Error("there are mutants")
    const changes = [{ file: "node/step.ts", find: "no such text", replace: "" }]
    expect(() => mutate({ ...mutant, changes })).toThrow("0 times")
  })
})
