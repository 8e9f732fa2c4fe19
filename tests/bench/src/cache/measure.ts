/** What the programs of the section about caches share. */
import { setImmediate as nextTurn } from "node:timers/promises"

/** The CPU time of one operation. */
export interface Cost {
  readonly what: string
  readonly subject: string
  readonly nanos: number
}

/** Runs an operation for each key, or for some of them, in which case it returns their number. */
export type Batch = (keys: ReadonlyArray<string>) => Promise<number | void>

export const shared = { cluster: "bench", cookie: `hex:${"5a".repeat(32)}` }
export const tcp = { host: "127.0.0.1", port: 0 }

export const keysOf = (count: number, length: number): ReadonlyArray<string> =>
  Array.from({ length: count }, (_, index) => Buffer.from(String(index).padStart(length, "k")).toString())

export const awaited =
  (operation: (key: string) => Promise<unknown>): Batch =>
  async (keys) => {
    for (const key of keys) await operation(key)
  }

/** The CPU time of this process in microseconds. */
export const ownTime = (): number => {
  const { system, user } = process.cpuUsage()
  return system + user
}

/**
 * Lets the subjects take short turns, and returns the median CPU time of an operation for each. `othersTime` returns the microseconds
 * that the other processes of a subject have used.
 */
export const measure = async (
  what: string,
  keys: ReadonlyArray<string>,
  turns: number,
  subjects: Readonly<Record<string, Batch>>,
  othersTime: (subject: string) => Promise<number> | number = () => 0
): Promise<ReadonlyArray<Cost>> => {
  const series = Object.entries(subjects).map(([subject, batch]) => ({ subject, batch, times: [] as Array<number> }))
  // The first half of the turns is the warm-up.
  for (let turn = -turns; turn < turns; turn++) {
    for (const { batch, subject, times } of turn % 2 === 0 ? series : series.toReversed()) {
      const before = (await othersTime(subject)) + ownTime()
      const count = (await batch(keys)) ?? keys.length
      await nextTurn()
      await nextTurn()
      const after = ownTime() + (await othersTime(subject))
      if (turn >= 0) times.push(((after - before) * 1_000) / count)
    }
  }
  return series.map(({ subject, times }) => ({
    what,
    subject,
    nanos: times.toSorted((a, b) => a - b)[turns >> 1] ?? 0
  }))
}
