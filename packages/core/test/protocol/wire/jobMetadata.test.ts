import { describe, expect, it } from "vitest"
import { entryOf, readEntry, readMark } from "../../../src/protocol/wire/jobMetadata.ts"

describe("the metadata of a job", () => {
  it("has the same length for every start and part, and is read as it was written", () => {
    const values = [entryOf(1_750_000_000_000.9, true), entryOf(7, false)]
    expect(values).toEqual(["1750000000000 runs", "0000000000007 idle"])
    expect(values.map((value) => readEntry(value))).toEqual([
      { since: 1_750_000_000_000, runs: true },
      { since: 7, runs: false }
    ])
  })

  it.for([undefined, "", "7", "7 waits", "-7 runs", "7 runs "])("is no participation as %j", (value) => {
    expect(readEntry(value)).toBeUndefined()
  })
})

describe("the mark of a schedule", () => {
  it("is a whole number of milliseconds, and anything else is ignored", () => {
    const marks = ["0", "1798761600000", undefined, "", "-1", "1.5", "1e3", " 1", "1 ", "1".repeat(17)].map(readMark)
    expect(marks).toEqual([0, 1_798_761_600_000, ...Array.from({ length: 8 }, () => undefined)])
  })
})
