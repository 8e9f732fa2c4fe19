import { describe, expect, it } from "vitest"
import { participantEntryOf, readEntry, readMark } from "../../../src/leader/protocol/jobMetadata.ts"

describe("the metadata entry of a leader's job", () => {
  it("has the same length for any start time, running or idle, and is read back unchanged", () => {
    const values = [participantEntryOf(1_750_000_000_000.9, true), participantEntryOf(7, false)]
    expect(values).toEqual(["1750000000000 runs", "0000000000007 idle"])
    expect(values.map((value) => readEntry(value))).toEqual([
      { since: 1_750_000_000_000, runs: true },
      { since: 7, runs: false }
    ])
  })

  it.for([undefined, "", "7", "7 waits", "-7 runs", "7 runs "])("is ignored if its value is %j", (value) => {
    expect(readEntry(value)).toBeUndefined()
  })
})

describe("the metadata entry with a schedule's last run", () => {
  it("is read only if it is a whole number of milliseconds", () => {
    const marks = ["0", "1798761600000", undefined, "", "-1", "1.5", "1e3", " 1", "1 ", "1".repeat(17)].map(readMark)
    expect(marks).toEqual([0, 1_798_761_600_000, ...Array.from({ length: 8 }, () => undefined)])
  })
})
