import { expect, it } from "vitest"
import { places } from "../src/combinations.ts"
import { tried } from "../src/coverage.ts"
import { supervise } from "../src/supervise.ts"

it("names only places that exist", () => {
  const known = new Set(places.map(({ name }) => name))
  const named = Object.values(tried).flatMap((byPlace) => Object.keys(byPlace))
  expect(named.filter((name) => !known.has(name))).toEqual([])
})

it("keeps its promise for a large sample of awkward values and callbacks", async () => {
  expect(await supervise({ seed: 2, count: 700 })).toEqual({ tried: 700, findings: [] })
})
