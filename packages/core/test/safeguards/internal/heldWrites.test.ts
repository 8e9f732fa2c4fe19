import { setImmediate } from "node:timers/promises"
import { afterEach, describe, expect, it } from "vitest"
import { deferWrite, holdWrites } from "../../../src/safeguards/internal/heldWrites.ts"

afterEach(() => holdWrites(false))

describe("holdWrites", () => {
  it("leaves a write to its caller while nothing is held", () => {
    expect(deferWrite(() => {})).toBe(false)
  })

  it("keeps the writes of several slices, and then runs each once, in order", async () => {
    const written: Array<string> = []
    for (const slice of ["first", "second"]) {
      holdWrites(true)
      expect(deferWrite(() => written.push(slice))).toBe(true)
      await setImmediate()
    }
    holdWrites(false)
    // The answers of the last slice are still to come, and should share these writes.
    expect(written).toEqual([])
    holdWrites(false)
    await setImmediate()
    expect(written).toEqual(["first", "second"])
    expect(deferWrite(() => {})).toBe(false)
  })
})
