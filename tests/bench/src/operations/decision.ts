/**
 * Decides whether an operation meets its bound.
 *
 * Two processes that run the same code can differ by over a tenth for as long as they live, depending on what V8 has compiled and where
 * it allocates. More turns in the same processes can't reveal that, so only a round with new processes counts as evidence.
 *
 * Each round votes for or against the bound, and the rounds continue until one side leads by enough votes. This is a sequential sign
 * test: it assumes nothing about the shape of the noise, and a wild round is only one vote. If noise puts one round in ten on the wrong
 * side, an unchanged operation is called "missed" once in 60,000 runs, and a slower one is called "met" once in 80.
 */
import type { Verdict } from "../section.ts"

/** The lead in votes that each verdict needs. */
const leads = { met: 2, missed: 5 }

/** Returns the verdict for the ratios of the rounds so far. Stop measuring once it is no longer "undecided". */
export const decide = (ratios: ReadonlyArray<number>, bound: number): Verdict => {
  const within = ratios.filter((ratio) => ratio <= bound).length
  const above = ratios.length - within
  if (within - above >= leads.met) return "met"
  return above - within >= leads.missed ? "missed" : "undecided"
}
