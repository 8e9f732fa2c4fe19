/** The measurements of a scenario, each with its bound. */
import { percentile } from "@gc/harness/statistics"
import { historyOf, type Pair, short } from "../harness/histories.ts"

export interface Row {
  readonly measure: string
  readonly unit: string
  readonly samples?: number
  readonly p50?: number
  readonly p99?: number
  readonly max?: number
  /** The value of a row without samples. */
  readonly value?: number
  /** The bound as text. Absent if there is none. */
  readonly bound?: string
  /** The highest bound of a row of times. */
  readonly limit?: number
  readonly ok: boolean
  /** Details about a missed bound, or about how to read the row. */
  readonly notes: ReadonlyArray<string>
}

/** Upper bounds of times, in milliseconds. */
export interface TimeBounds {
  readonly p50?: number
  readonly p99?: number
  readonly max?: number
}

const maxNotes = 6

/** A row of times in milliseconds. It is not ok if there are fewer samples than `expected`. */
export const times = (measure: string, samples: ReadonlyArray<number>, expected: number, bounds: TimeBounds): Row => {
  const missing = expected - samples.length
  const measured = { p50: percentile(samples, 0.5), p99: percentile(samples, 0.99), max: percentile(samples, 1) }
  const within = Object.entries(bounds).every(([name, bound]) => measured[name as keyof TimeBounds] <= bound)
  const bound = Object.entries(bounds).map(([name, bound]) => `${name} ≤ ${bound} ms`)
  return {
    measure,
    unit: "ms",
    samples: samples.length,
    ...(samples.length > 0 && measured),
    ...(bound.length > 0 && { bound: bound.join(", "), limit: Math.max(...Object.values(bounds)) }),
    ok: missing === 0 && expected > 0 && within,
    notes: missing === 0 ? [] : [`${missing} of ${expected} are missing`]
  }
}

/** A row with one value. Without a maximum it is always ok. */
export const amount = (
  measure: string,
  value: number,
  unit: string,
  max?: number,
  notes: ReadonlyArray<string> = []
): Row => ({
  measure,
  unit,
  value,
  ...(max !== undefined && { bound: max === 0 ? "0" : `≤ ${Number(max.toFixed(2))} ${unit}`.trimEnd() }),
  ok: max === undefined || value <= max,
  notes
})

const noteOf = (pair: Pair): string =>
  `${short(pair.observer.name)} about ${short(pair.subject.name)}: ${historyOf(pair) || "nothing"}`

/** Counts the histories that do not match `expected`. None may do so. */
export const unexpected = (measure: string, observed: ReadonlyArray<Pair>, expected: RegExp): Row => {
  const wrong = observed.filter((pair) => !expected.test(historyOf(pair)))
  return amount(measure, wrong.length, "", 0, wrong.slice(0, maxNotes).map(noteOf))
}

/** Counts the events that match `event` in all histories. */
export const occurrences = (measure: string, observed: ReadonlyArray<Pair>, event: RegExp, max?: number): Row => {
  const matching = (pair: Pair) =>
    historyOf(pair)
      .split(" ")
      .filter((word) => event.test(word)).length
  const count = observed.reduce((sum, pair) => sum + matching(pair), 0)
  const notes = observed.filter((pair) => matching(pair) > 0).map(noteOf)
  return amount(measure, count, "", max, max === undefined || count <= max ? [] : notes.slice(0, maxNotes))
}
