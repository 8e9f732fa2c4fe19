/** Formats outcomes as a Markdown table. */
import { markdownTable } from "@gc/harness/table"
import type { Machine, Outcome } from "./outcome.ts"
import type { Row } from "./rows.ts"

const heads = ["scenario", "measure", "n", "p50", "p99", "max", "bound", "ok"] as const

type Line = ReadonlyArray<string>

const format = (value: number | undefined): string => {
  if (value === undefined || Number.isNaN(value)) return ""
  if (Number.isInteger(value)) return String(value)
  return Math.abs(value) >= 100 ? value.toFixed(0) : value.toFixed(Math.abs(value) >= 10 ? 1 : 2)
}

const verdict = ({ bound, ok }: Row): string => (bound === undefined ? "" : ok ? "yes" : "NO")

const lineOf = (scenario: string, row: Row): Line =>
  row.value === undefined
    ? [scenario, row.measure, ...[row.samples, row.p50, row.p99, row.max].map(format), row.bound ?? "", verdict(row)]
    : [scenario, row.measure, "", "", "", `${format(row.value)} ${row.unit}`.trimEnd(), row.bound ?? "", verdict(row)]

const linesOf = (outcome: Outcome): ReadonlyArray<Line> => {
  const { scenario } = outcome
  if ("skipped" in outcome) return [[scenario, `skipped: ${outcome.skipped}`, "", "", "", "", "", ""]]
  if ("failed" in outcome) return [[scenario, `failed: ${outcome.failed}`, "", "", "", "", "", "NO"]]
  return outcome.rows.map((row, index) => lineOf(index === 0 ? scenario : "", row))
}

const isNumeric = (column: number): boolean => column >= 2 && column <= 5

/** The table, with the notes of its rows and the machine below it. */
export const table = (outcomes: ReadonlyArray<Outcome>, { cpus, load, node, platform }: Machine): string => {
  const notes = outcomes.flatMap((outcome) =>
    "rows" in outcome
      ? outcome.rows.flatMap(({ measure, notes }) => notes.map((note) => `- ${outcome.scenario}, ${measure}: ${note}`))
      : []
  )
  const where = `Times in milliseconds. Node ${node}, ${platform}, ${cpus} CPUs, load ${load.toFixed(1)} at the end.`
  return [
    ...markdownTable([heads, ...outcomes.flatMap(linesOf)], isNumeric),
    "",
    ...notes,
    ...(notes.length > 0 ? [""] : []),
    where,
    ""
  ].join("\n")
}
