import { percentile } from "@gc/harness/statistics"
import type { Measurement, Outcome, Scenario } from "./run.ts"

/** A measurement over all seeds of one size, and whether it keeps its bound. */
export interface Judged {
  readonly figure: string
  readonly samples: number
  readonly p50: number
  readonly p99: number
  readonly max: number
  readonly total: number
  readonly bound: string
  readonly met: boolean
  /** The seed with the highest value. */
  readonly worstSeed: number
  readonly counted: boolean
}

/** All seeds of a scenario at one size. */
export interface Row {
  readonly scenario: string
  readonly title: string
  readonly size: number
  readonly seeds: number
  readonly nodeHours: number
  /** Whether the scenario has no faults. */
  readonly faultless: boolean
  readonly tookSeconds: number
  readonly figures: ReadonlyArray<Judged>
  /** Seeds whose run broke a rule or did not reach the truth. */
  readonly failed: ReadonlyArray<{ readonly seed: number; readonly problems: ReadonlyArray<string> }>
}

const boundOf = ({ max, p50, p99, total }: Measurement): string => {
  const parts: Array<string> = []
  if (p50 !== undefined) parts.push(`p50 ≤ ${p50}`)
  if (p99 !== undefined) parts.push(`p99 ≤ ${p99}`)
  if (max !== undefined) parts.push(`≤ ${Number.isInteger(max) ? max : max.toFixed(1)}`)
  if (total !== undefined) parts.push(`${total}`)
  return parts.join(", ")
}

const judge = (measurement: Measurement, outcomes: ReadonlyArray<Outcome>): Judged => {
  const all: Array<number> = []
  let worst = -Infinity
  let worstSeed = 0
  for (const { samples, seed } of outcomes) {
    for (const value of samples[measurement.name] ?? []) {
      all.push(value)
      if (value <= worst) continue
      worst = value
      worstSeed = seed
    }
  }
  const [p50, p99, max] = [0.5, 0.99, 1].map((share) => percentile(all, share)) as [number, number, number]
  const total = all.reduce((sum, value) => sum + value, 0)
  const counted = measurement.total !== undefined || measurement.shown === "total"
  const met =
    (measurement.p50 === undefined || p50 <= measurement.p50) &&
    (measurement.p99 === undefined || p99 <= measurement.p99) &&
    (measurement.max === undefined || max <= measurement.max) &&
    (measurement.total === undefined || total <= measurement.total) &&
    (all.length > 0 || measurement.shown !== undefined)
  return {
    figure: measurement.name,
    samples: all.length,
    p50,
    p99,
    max,
    total,
    bound: boundOf(measurement),
    met,
    worstSeed,
    counted
  }
}

/** Combines the seeds of one scenario and size. */
export const summarize = (scenario: Scenario, size: number, outcomes: ReadonlyArray<Outcome>): Row => ({
  scenario: scenario.name,
  title: scenario.title,
  size,
  seeds: outcomes.length,
  nodeHours: outcomes.reduce((sum, { nodeHours }) => sum + nodeHours, 0),
  faultless: scenario.faultless === true,
  tookSeconds: outcomes.reduce((sum, { tookMs }) => sum + tookMs, 0) / 1_000,
  figures: scenario.measurements(size).map((measurement) => judge(measurement, outcomes)),
  failed: outcomes.filter(({ problems }) => problems.length > 0).map(({ problems, seed }) => ({ seed, problems }))
})

export const isMet = ({ failed, figures }: Row): boolean => failed.length === 0 && figures.every(({ met }) => met)

const time = (value: number): string => {
  if (!Number.isFinite(value)) return "–"
  return value < 10 ? String(Number(value.toFixed(2))) : String(Math.round(value))
}

const shown = ({ counted, figure, max, p50, p99, samples, total }: Judged): string => {
  if (counted) return `${figure}: ${Math.round(total)}`
  if (samples === 1) return `${figure}: ${time(max)}`
  return `${figure}: p50 ${time(p50)} · p99 ${time(p99)} · max ${time(max)}`
}

/** The command that repeats one seed. */
export const replay = (scenario: string, size: number, seed: number, mutant?: string): string =>
  `npm run sim -- --scenario ${scenario} --n ${size} --seed ${seed}${mutant === undefined ? "" : ` --mutant ${mutant}`}`

/** The rows as a Markdown table, times in milliseconds. */
export const table = (rows: ReadonlyArray<Row>): string => {
  const lines = ["| scenario | N | seeds | measured | bound | |", "|---|---|---|---|---|---|"]
  for (const row of rows) {
    const bounds = row.figures.filter(({ bound }) => bound !== "").map(({ bound, figure }) => `${figure} ${bound}`)
    const cells = [row.scenario, row.size, row.seeds, row.figures.map(shown).join("; "), bounds.join("; ")]
    lines.push(`| ${cells.join(" | ")} | ${isMet(row) ? "ok" : "**missed**"} |`)
  }
  return lines.join("\n")
}

/** The node-hours of all runs, and of those without a fault. GC/1 section 8 requires 200 of these. */
export const hours = (rows: ReadonlyArray<Row>): string => {
  const sum = (some: ReadonlyArray<Row>): string => some.reduce((all, { nodeHours }) => all + nodeHours, 0).toFixed(1)
  const quiet = rows.filter(({ faultless }) => faultless)
  const lived = `${sum(rows)} simulated node-hours`
  if (quiet.length === 0) return `${lived}.`
  const seeds = quiet.reduce((all, row) => all + row.seeds, 0)
  const sizes = [...new Set(quiet.map(({ size }) => size))].toSorted((a, b) => a - b)
  const downs = quiet.flatMap(({ figures }) => figures).filter(({ figure }) => figure === "false Down")
  const falseDowns = downs.reduce((all, { total }) => all + total, 0)
  return `${lived}; of these ${sum(quiet)} without a fault, at 0 to 5 % loss (N = ${sizes.join(", ")}; ${seeds} seeds): ${falseDowns} false Down.`
}

/** The bounds and rules that were broken, each with the command that repeats the run. */
export const complaints = (rows: ReadonlyArray<Row>, mutant?: string): ReadonlyArray<string> => {
  const lines: Array<string> = []
  for (const { failed, figures, scenario, size } of rows) {
    for (const { problems, seed } of failed) {
      lines.push(
        `${scenario}, N = ${size}, seed ${seed}: ${problems[0] ?? ""}`,
        ...problems.slice(1, 5).map((each) => `  ${each}`)
      )
      lines.push(`  ${replay(scenario, size, seed, mutant)}`)
    }
    for (const judged of figures) {
      if (judged.met) continue
      lines.push(
        `${scenario}, N = ${size}: ${shown(judged)}, not ${judged.bound}; the worst is seed ${judged.worstSeed}`
      )
      lines.push(`  ${replay(scenario, size, judged.worstSeed, mutant)}`)
    }
  }
  return lines
}
