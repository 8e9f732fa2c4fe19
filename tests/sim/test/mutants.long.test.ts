import { describe, expect, it } from "vitest"
import { hunt } from "../src/hunt.ts"
import { mutants } from "../src/mutants.ts"

describe("the simulator", () => {
  it.each(mutants.map((mutant) => [mutant.name, mutant] as const))(
    "detects the deliberate protocol bug %s",
    async (_name, mutant) => {
      const found = await hunt(mutant, 400)
      expect(found).toBeDefined()
      process.stdout.write(`${mutant.name}: ${found?.command}\n`)
    }
  )
})
