/** Formats the measurements as a Markdown table. */
import { markdownTable } from "@gc/harness/table"
import type { FaultName, Impact } from "../faults/faults.ts"

/** The effects of all faults on the callers of one subject. */
export interface Result {
  readonly title: string
  /** Whether it has to meet the targets. */
  readonly isOurs: boolean
  readonly felt: Readonly<Partial<Record<FaultName, ReadonlyArray<Impact>>>>
}

interface Row {
  readonly what: string
  readonly fault: FaultName
  readonly value: "recovered" | "slowest"
  /** The upper bound in milliseconds. */
  readonly target: number
}

/** The targets: `shardLockExpiration` is 10 s here, and `downAfter` 6 s. */
const rows: ReadonlyArray<Row> = [
  { what: "kill -9, until its entities answer elsewhere", fault: "kill", value: "recovered", target: 1_000 },
  { what: "SIGTERM, until they do", fault: "term", value: "recovered", target: 1_000 },
  { what: "another joins: the slowest call", fault: "join", value: "slowest", target: 500 },
  { what: "frozen, locks expire after 10 s", fault: "freeze", value: "recovered", target: 11_000 },
  { what: "cut off from the others, not from the database", fault: "cut", value: "recovered", target: 9_000 }
]

const seconds = (millis: number): string => (millis / 1_000).toFixed(millis < 9_950 ? 2 : 1)

const samplesOf = ({ felt: impacts }: Result, { fault, value }: Row): ReadonlyArray<number> =>
  (impacts[fault] ?? []).flatMap((each) => each[value] ?? [])

/** The range of the samples. */
const rangeOf = (samples: ReadonlyArray<number>): string => {
  if (samples.length === 0) return "–"
  const [min, max] = [seconds(Math.min(...samples)), seconds(Math.max(...samples))]
  return min === max ? `${max} s` : `${min}–${max} s`
}

const all = ({ felt: impacts }: Result): ReadonlyArray<Impact> => Object.values(impacts).flat()

/** The number of times that a cart ran twice, in all faults. */
const twice = (result: Result): number => all(result).reduce((sum, { overlaps }) => sum + overlaps.length, 0)

/** A sentence for each missed target, and for each cart that ran twice. */
export const missed = (results: ReadonlyArray<Result>): ReadonlyArray<string> =>
  results
    .filter(({ isOurs }) => isOurs)
    .flatMap((result) => [
      ...rows.flatMap((row) => {
        const worst = Math.max(0, ...samplesOf(result, row))
        return worst > row.target ? `${result.title}: ${row.what}: ${seconds(worst)} s` : []
      }),
      ...all(result).flatMap(({ overlaps }) =>
        overlaps.map(
          ({ cart, from, lives, to }) =>
            `${result.title}: ${cart} ran in ${lives.join(" and ")} for ${seconds(to - from)} s`
        )
      )
    ])

export const table = (results: ReadonlyArray<Result>): string => {
  const lines = [
    ["", ...results.map(({ title }) => title), "target"],
    ...rows.map((row) => [
      row.what,
      ...results.map((result) => rangeOf(samplesOf(result, row))),
      `≤ ${row.target / 1_000} s`
    ]),
    ["entities that ran twice at once", ...results.map((result) => String(twice(result))), "0"]
  ]
  return markdownTable(lines, (column) => column > 0).join("\n")
}
