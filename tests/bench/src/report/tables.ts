/** The tables of a report. */
import { median } from "@gc/harness/statistics"
import type { Measurement, Ratio, Target } from "../section.ts"
import { meets } from "./statistics.ts"

export interface Table {
  readonly columns: ReadonlyArray<string>
  readonly rows: ReadonlyArray<ReadonlyArray<string>>
}

/** Formats a number with about three significant digits, such as 11.7 M, 411 k or 31.5. */
export const format = (value: number): string => {
  if (!Number.isFinite(value)) return "–"
  const size = Math.abs(value)
  if (size >= 1e6) return `${digits(value / 1e6)} M`
  if (size >= 1e4) return `${digits(value / 1e3)} k`
  return digits(value)
}

const digits = (value: number): string => {
  const size = Math.abs(value)
  if (size >= 100) return value.toFixed(0)
  if (size >= 10) return value.toFixed(1)
  if (size >= 0.1 || size === 0) return value.toFixed(2)
  return value.toPrecision(2)
}

const targetText = (target: Target | undefined): string =>
  target === undefined ? "" : `${target.op === ">=" ? "≥" : "≤"} ${digits(target.bound)}`

/** A target only counts as missed if the whole confidence interval misses it, because the median of a few samples can miss it by chance. */
export const verdict = ({ interval, required, target, value, verdict: decided }: Ratio): string => {
  if (required !== undefined && !meets(value, required)) return `MISSED, required ${targetText(required)}`
  if (target === undefined) return ""
  if (decided !== undefined) return decided
  if (meets(value, target)) return "met"
  return interval?.some((end) => meets(end, target)) ? "undecided" : "missed"
}

/** Whether all required targets are met. */
export const meetsRequired = (ratios: ReadonlyArray<Ratio>): boolean =>
  ratios.every(({ required, value }) => required === undefined || meets(value, required))

/** The range of a ratio, or an empty string for a single value. */
export const spreadText = (spread: Ratio["spread"]): string =>
  spread === undefined || spread[0] === spread[1] ? "" : spread.map(format).join("..")

export const goalTable = (ratios: ReadonlyArray<Ratio>): Table => ({
  columns: ["", "median", "min..max", "target", ""],
  rows: ratios.map((ratio) => [
    ratio.what,
    format(ratio.value),
    spreadText(ratio.spread),
    targetText(ratio.target),
    verdict(ratio)
  ])
})

export const ratioTable = (ratios: ReadonlyArray<Ratio>): Table => ({
  columns: ["what", "of", "to", "median", "min..max", "target", "", "how alike"],
  rows: ratios.map((ratio) => [
    ratio.what,
    ratio.of,
    ratio.to,
    format(ratio.value),
    spreadText(ratio.spread),
    targetText(ratio.target),
    verdict(ratio),
    ratio.likeForLike
  ])
})

/** The tables of a section, one for each `what`: a row for each subject, and a column for each unit. */
export const measurementTables = (
  measurements: ReadonlyArray<Measurement>
): ReadonlyArray<{ readonly what: string; readonly table: Table }> => {
  const whats = [...new Set(measurements.map(({ what }) => what))]
  return whats.map((what) => {
    const found = measurements.filter((one) => one.what === what)
    const units = [...new Set(found.map(({ unit }) => unit))]
    const noted = found.some(({ note }) => note !== undefined)
    const rows = [...new Set(found.map(({ contestant: subject }) => subject))].map((subject) => {
      const own = found.filter((one) => one.contestant === subject)
      const cells = units.map((unit) => cell(own.find((one) => one.unit === unit)?.samples))
      const notes = [...new Set(own.flatMap(({ note }) => (note === undefined ? [] : [note])))].join("; ")
      return [subject, ...cells, ...(noted ? [notes] : [])]
    })
    return { what, table: { columns: ["", ...units, ...(noted ? ["note"] : [])], rows } }
  })
}

const cell = (samples: ReadonlyArray<number> | undefined): string => {
  if (samples === undefined) return ""
  const middle = format(median(samples))
  if (samples.length < 2) return middle
  return `${middle} (${format(Math.min(...samples))}..${format(Math.max(...samples))})`
}
