import { describe, expect, it } from "vitest"
import { FinishedRuns } from "../../../src/leader/protocol/finishedRuns.ts"

describe("FinishedRuns", () => {
  it("joins runs that follow each other, and knows the gaps between them", () => {
    const runs = new FinishedRuns()
    for (const due of [10, 20, 50, 0]) runs.add(due, due + 10)
    const none = undefined
    expect([-10, 0, 10, 20, 30, 40, 50, 60].map((due) => runs.resumesAt(due))).toEqual([
      none,
      10,
      30,
      30,
      none,
      none,
      60,
      none
    ])
  })

  it("only remembers the last 16 stretches", () => {
    const runs = new FinishedRuns()
    for (let due = 0; due <= 160; due += 10) runs.add(due, due + 1)
    expect([runs.resumesAt(0), runs.resumesAt(10)]).toEqual([undefined, 11])
  })
})
