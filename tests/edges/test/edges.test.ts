import { expect, it } from "vitest"
import { otherModules, tried, untried } from "../src/coverage.ts"
import { publicFunctions } from "../src/surface.ts"

it("the coverage list says for every public function with arguments whether awkward values are tried on it", () => {
  const listed = Object.entries(tried).flatMap(([module, byPlace]) =>
    Object.values(byPlace).flatMap((names) => names.split(" ").map((name) => `${module} ${name}`))
  )
  const expected = [...publicFunctions()].filter((name) => !otherModules.test(name))
  expect(new Set([...listed, ...Object.values(untried).flat()]), "see src/coverage.ts").toEqual(new Set(expected))
})
