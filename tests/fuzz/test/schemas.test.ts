import { assert, describe, it } from "vitest"
import { tryCodecs } from "../src/schemas/codecs.ts"
import { editCount, unavailable } from "../src/schemas/pairs.ts"

describe("values between a generated schema and an edit of it", () => {
  it("pass the codecs of calls and channels unchanged, or fail as they would with JSON", async ({ skip }) => {
    skip(unavailable !== undefined, unavailable)
    const { counts, faults } = await tryCodecs(0, 6 * editCount)
    assert.strictEqual(faults.join("\n"), "")
    for (const { right } of Object.values(counts)) assert.isAbove(right, 50)
    for (const name of ["codec of calls", "codec of channels"]) assert.isAbove(counts[name]?.error ?? 0, 50)
  })
})
