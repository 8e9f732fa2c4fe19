import { afterAll, assert, describe, it } from "vitest"
import { Watched } from "../src/watched.ts"

const table = new URL("support/faulty.ts", import.meta.url)
const watched = new Watched(table, 60)
afterAll(() => watched.close())

describe("the fuzzer, given a faulty parser,", () => {
  it.for([
    ["crashes", /RangeError/],
    ["allocates", /allocated \d+ bytes/],
    ["cuts", /depends on the cuts/],
    ["loses", /strictly deep-equal/]
  ] as const)("reports the fault of the parser named '%s'", async ([name, problem]) => {
    const { failure } = await watched.run({ name, seed: 1, count: 1_000 })
    assert.match(failure?.problem ?? "no failure", problem)
  })

  it("finds the same failing input for the same seed", async () => {
    const job = { name: "crashes", seed: 2, count: 1_000 }
    const first = await watched.run(job)
    assert.isDefined(first.failure)
    assert.deepStrictEqual((await watched.run(job)).failure?.input, first.failure.input)
  })

  it("ends a parser that hangs, and reports the input", async () => {
    const { failure } = await new Watched(table, 5).run({ name: "hangs", seed: 1, count: 1_000 })
    assert.strictEqual(failure?.problem, "no result for 5 s")
    assert.include([...(failure?.input ?? [])], 0xff)
  })
})
