import { describe, expect, it } from "vitest"
import {
  lastWaitsUntil,
  quarantineAfter,
  quarantineOf
} from "../../../../../src/leader/internal/crashes/protocol/quarantine.ts"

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

describe("quarantineOf", () => {
  it("lengthens a quarantine by up to a quarter", () => {
    const lengths = Array.from({ length: 1_000 }, (_, index) => quarantineOf(`job-${index}`, 2))
    expect([Math.min(...lengths), Math.max(...lengths)].map((length) => Math.round(length / 100))).toEqual([300, 375])
  })

  it("draws again after each death", () => {
    expect(new Set([5, 6, 7].map((deaths) => quarantineOf("export", deaths))).size).toBe(3)
  })
})

describe("lastWaitsUntil", () => {
  it("counts from the last death, and after several leaves a departed candidate time to restart", () => {
    expect([0, 1, 2].map((count) => lastWaitsUntil({ count, at: 10 }, 30_020))).toEqual([-Infinity, 5_010, 30_020])
    expect(lastWaitsUntil({ count: 2, at: 10 }, -Infinity)).toBe(5_010)
  })
})

describe("the length of a quarantine", () => {
  it("is the same to the millisecond in every release", () => {
    expect([1, 2, 3].map((deaths) => quarantineOf("export", deaths))).toEqual([0, 36161, 128130])
  })
})
