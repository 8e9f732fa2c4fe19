/** The number of rounds, and the order of the subjects in each. */
import type { RunContext } from "./section.ts"

export const defaultRounds = 3

/**
 * The number of rounds for a measurement that takes `ofDefault` of the default rounds, since it is slow or varies little. With `--quick`
 * it is one, and with `--against` all rounds.
 */
export const roundsOf = ({ against, quick, rounds }: RunContext, ofDefault: number): number => {
  if (quick) return Math.min(ofDefault, 1)
  return against === undefined || ofDefault === 0 ? Math.ceil((rounds * ofDefault) / defaultRounds) : rounds
}

/** The subjects in the order of a round. It is reversed in every second one, so that none always comes first. */
export const orderOf = <One>(all: ReadonlyArray<One>, round: number): ReadonlyArray<One> =>
  round % 2 === 0 ? all.toReversed() : all

/** All rounds with their subjects. Each subject takes part in `roundsFor` rounds. */
export const schedule = <One>(
  all: ReadonlyArray<One>,
  roundsFor: (one: One) => number
): ReadonlyArray<readonly [round: number, one: One]> => {
  const last = Math.max(0, ...all.map(roundsFor))
  return Array.from({ length: last }, (_, index) => index + 1).flatMap((round) =>
    orderOf(all, round)
      .filter((one) => round <= roundsFor(one))
      .map((one) => [round, one] as const)
  )
}
