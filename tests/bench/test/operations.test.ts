import { describe, expect, it } from "vitest"
import { decide } from "../src/operations/decision.ts"
import type { Verdict } from "../src/section.ts"

const bound = 1.1

/** The exact probability of a verdict within 14 rounds, if each has one of two ratios. */
const chanceOf = (
  wanted: Verdict,
  noise: { readonly usual: number; readonly rare: number; readonly shareOfRare: number },
  ratios: ReadonlyArray<number> = []
): number => {
  const verdict = decide(ratios, bound)
  if (verdict !== "undecided" || ratios.length === 14) return verdict === wanted ? 1 : 0
  const after = (ratio: number): number => chanceOf(wanted, noise, [...ratios, ratio])
  return noise.shareOfRare * after(noise.rare) + (1 - noise.shareOfRare) * after(noise.usual)
}

describe("the verdict about an operation", () => {
  it("needs two rounds to be met, and five to be missed", () => {
    expect(decide([1], bound)).toBe("undecided")
    expect(decide([1, 1.1], bound)).toBe("met")
    expect(decide([2, 2, 2, 2], bound)).toBe("undecided")
    expect(decide([2, 2, 2, 2, 2], bound)).toBe("missed")
  })

  it("is almost never missed for an unchanged operation, however wild one round in ten is", () => {
    const unchanged = { usual: 1, rare: 10, shareOfRare: 0.1 }
    expect(chanceOf("missed", unchanged)).toBeLessThan(1 / 59_000)
    expect(chanceOf("met", unchanged)).toBeGreaterThan(0.999)
  })

  it("is missed for a slower operation, even if one round in ten hides that", () => {
    const slower = { usual: 1.2, rare: 0.5, shareOfRare: 0.1 }
    expect(chanceOf("missed", slower)).toBeGreaterThan(0.97)
    expect(chanceOf("met", slower)).toBeLessThan(1 / 80)
  })

  it("is never met if the rounds have no ratio", () => {
    expect(decide([Number.NaN, Number.NaN], bound)).toBe("undecided")
  })
})
