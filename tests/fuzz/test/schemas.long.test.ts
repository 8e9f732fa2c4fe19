import { sized } from "@gc/harness/size"
import { assert, beforeEach, describe, it } from "vitest"
import { tryCodecs } from "../src/schemas/codecs.ts"
import { editCount, fitsBinary, pairOf, unavailable } from "../src/schemas/pairs.ts"
import { tryCarriers } from "../src/schemas/processes.ts"

beforeEach(({ skip }) => skip(unavailable !== undefined, unavailable))

const common = { firstSeed: 0, maxValues: sized(1, 2) }

describe("values between a generated schema and an edit of it", { timeout: 600_000 }, () => {
  it("pass the codecs of calls and channels unchanged, or fail as they would with JSON", async () => {
    assert.strictEqual((await tryCodecs(1_000, sized(100, 2_000))).faults.join("\n"), "")
  })

  it("arrive unchanged on every carrier between two processes, or fail as they would with JSON", async () => {
    const trials = Array.from({ length: editCount }, (_, seed) => pairOf(seed)).flat()
    assert.isFalse(trials.every(fitsBinary), "the binary format has to reject one of the schemas")
    const { counts, faults } = await tryCarriers({ ...common, pairs: editCount })
    assert.strictEqual(faults.join("\n"), "")
    assert.lengthOf(Object.keys(counts), 25)
    for (const { error, right } of Object.values(counts)) assert.isAbove(Math.min(error, right), 5)
  })
})

describe("a node of the last release and one of this commit, with different schemas", { timeout: 600_000 }, () => {
  it.for(["caller", "server"] as const)(
    "exchange values on every carrier if the released node is the %s",
    async (released) => {
      const { counts, faults } = await tryCarriers({ ...common, pairs: sized(6, editCount), released })
      assert.strictEqual(faults.join("\n"), "")
      assert.lengthOf(Object.keys(counts), 25)
      for (const { right } of Object.values(counts)) assert.isAbove(right, 0)
    }
  )
})
