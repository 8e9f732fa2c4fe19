import { expect, it } from "vitest"
import { supervise } from "../src/supervise.ts"

it("keeps its promise for a large sample of awkward values and callbacks", async () => {
  expect(await supervise({ seed: 2, count: 700 })).toEqual({ tried: 700, findings: [] })
})
