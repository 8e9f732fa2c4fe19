/** Summaries of samples. */

export const sum = (values: ReadonlyArray<number>): number => values.reduce((total, each) => total + each, 0)

const ascending = (values: ReadonlyArray<number>): Float64Array => Float64Array.from(values).toSorted()

/** The lowest sample above a share of all samples, from 0 to 1. A share of 1 returns the maximum, and no samples return NaN. */
export const percentile = (values: ReadonlyArray<number>, share: number): number =>
  ascending(values)[Math.min(values.length - 1, Math.floor(share * values.length))] ?? Number.NaN

/** The middle sample, or the mean of the two middle ones. No samples return NaN. */
export const median = (values: ReadonlyArray<number>): number => {
  const [sorted, middle] = [ascending(values), (values.length - 1) / 2]
  return ((sorted[Math.floor(middle)] ?? Number.NaN) + (sorted[Math.ceil(middle)] ?? Number.NaN)) / 2
}
