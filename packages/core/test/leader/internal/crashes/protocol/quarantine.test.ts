import { describe, expect, it } from "vitest"
import { quarantineAfter } from "../../../../../src/leader/internal/crashes/protocol/quarantine.ts"

describe("quarantineAfter", () => {
  const secondsFor = (isLast: boolean) =>
    [0, 1, 2, 3, 4, 5, 6, 9_999].map((deaths) => quarantineAfter(deaths, isLast) / 1_000)

  it("grows from the second death on, up to ten minutes", () => {
    expect(secondsFor(false)).toEqual([0, 0, 30, 120, 480, 600, 600, 600])
  })

  it("only differs for the last candidate after the first death", () => {
    expect(secondsFor(true)).toEqual([0, 5, 30, 120, 480, 600, 600, 600])
  })
})
