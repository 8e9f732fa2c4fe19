import { expect, it } from "vitest"
import { places } from "../src/combinations.ts"
import { tried } from "../src/coverage.ts"
import { supervise } from "../src/supervise.ts"

it("the coverage list refers only to places where awkward values are really tried", () => {
  const known = new Set(places.map(({ name }) => name))
  const named = Object.values(tried).flatMap((byPlace) => Object.keys(byPlace))
  expect(named.filter((name) => !known.has(name))).toEqual([])
})

it("no node breaks on a small sample of awkward values and callbacks from the app", async () => {
  expect(await supervise({ seed: 1, count: 30 })).toEqual({ tried: 30, findings: [] })
})

it("no node breaks on a large sample of awkward values and callbacks from the app", async () => {
  expect(await supervise({ seed: 2, count: 700 })).toEqual({ tried: 700, findings: [] })
})
