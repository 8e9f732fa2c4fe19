import type { Usage } from "../messages.ts"

export const mean = (values: ReadonlyArray<number>): number =>
  values.reduce((sum, each) => sum + each, 0) / values.length

/** The mean increase of a counter per second, from the earlier usages of processes to the later ones. */
export const meanRate = (
  earlier: ReadonlyArray<Usage>,
  later: ReadonlyArray<Usage>,
  key: "cpuMillis" | "frames" | "frameBytes" | "writes" | "junk"
): number =>
  mean(
    earlier.map((before, index) => {
      const after = later[index] as Usage
      return (1_000 * (after[key] - before[key])) / (after.at - before.at)
    })
  )
