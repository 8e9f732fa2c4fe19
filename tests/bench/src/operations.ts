/** Compares the CPU time of every kind of operation with that in another build, in one table. This is a step of releasing. */
import { median } from "@gc/harness/statistics"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { type Built, oldName } from "./builds.ts"
import { type Bound, boundOf } from "./operations/bounds.ts"
import { decide } from "./operations/decision.ts"
import { type Group, groups } from "./operations/groups.ts"
import { ratioOf } from "./report/statistics.ts"
import { format } from "./report/tables.ts"
import { orderOf } from "./rounds.ts"
import type { Samples } from "./samples.ts"
import { atMost, type Measurement, type Ratio, type RunContext, type RunSection, type Verdict } from "./section.ts"

const name = "operations"

/** No further processes start after this many milliseconds, so that the whole command stays within six minutes. */
const timeLimit = 310_000

const builds: ReadonlyArray<Built> = [{ name: "gc" }, { name: oldName("gc"), old: true }]

/** The medians of the turns in one round. */
interface Round {
  readonly ratio: number
  readonly now: number
  readonly before: number
  readonly unit: string
}

interface Row {
  readonly group: Group
  readonly label: string
  readonly what: string
  readonly bound: Bound
  readonly rounds: Array<Round>
}

const versionIn = (checkout: string): string =>
  (JSON.parse(readFileSync(join(checkout, "packages/core/package.json"), "utf8")) as { version: string }).version

const rowsOf = (oldVersion: string, wanted: RunContext["operations"] = [""]): ReadonlyArray<Row> => {
  const all = groups.flatMap((group) =>
    group.labels.map((label): Row => {
      const what = `${group.api}: ${label}`
      return { group, label, what, bound: boundOf(what, oldVersion), rounds: [] }
    })
  )
  const unknown = wanted.find((part) => !all.some(({ what }) => what.includes(part)))
  if (unknown !== undefined) throw new Error(`option "--operations" is ${unknown}: expected a part of a row's name`)
  return all.filter(({ what }) => wanted.some((part) => what.includes(part)))
}

const roundOf = ({ measurements }: Samples, label: string): Round => {
  const timesOf = (subject: string): Measurement | undefined =>
    measurements.find(({ contestant, unit, what }) => contestant === subject && what === label && unit !== "bytes")
  const [now, before] = builds.map((build) => timesOf(build.name))
  const [ratio] = ratioOf(now, before, { what: label, likeForLike: "" })
  if (now === undefined || before === undefined || ratio === undefined) throw new Error(`${label} was not measured`)
  return { ratio: ratio.value, now: median(now.samples), before: median(before.samples), unit: now.unit }
}

const ratiosOf = ({ rounds }: Row): ReadonlyArray<number> => rounds.map(({ ratio }) => ratio)

const verdictOf = (row: Row): Verdict => decide(ratiosOf(row), row.bound.ratio)

const summaryOf = (row: Row): Ratio => {
  const { bound, rounds, what } = row
  const ratios = ratiosOf(row)
  const costOf = (build: "now" | "before"): string =>
    `${format(median(rounds.map((round) => round[build])))} ${rounds[0]?.unit.replace(" of CPU", "") ?? ""}`
  const acceptance = bound.reason === undefined ? "" : `; accepted, because ${bound.reason}`
  return {
    what,
    of: `new, ${costOf("now")}`,
    to: `old, ${costOf("before")}`,
    value: median(ratios),
    spread: [Math.min(...ratios), Math.max(...ratios)],
    target: atMost(bound.ratio),
    verdict: verdictOf(row),
    likeForLike: `rounds: ${rounds.length}${acceptance}`
  }
}

/** Adds rounds to the rows that are still undecided, until there are none or the time is up. */
const measureUntilDecided = async (context: RunContext, rows: ReadonlyArray<Row>): Promise<void> => {
  const endAt = performance.now() + timeLimit
  const lastRound = context.quick ? 1 : Infinity
  for (let round = 1; round <= lastRound; round++) {
    const undecided = rows.filter((row) => verdictOf(row) === "undecided")
    if (undecided.length === 0) return
    context.progress(`${name}: round ${round}, for ${undecided.length} of ${rows.length} rows`)
    for (const group of new Set(undecided.map((row) => row.group))) {
      if (round > 1 && performance.now() > endAt) return
      const own = undecided.filter((row) => row.group === group)
      const labels = own.map(({ label }) => label)
      const samples = await group.measure(context, orderOf(builds, round), labels)
      for (const { label, rounds } of own) rounds.push(roundOf(samples, label))
    }
  }
}

export const operations: RunSection = async (context) => {
  if (context.against === undefined) {
    context.progress(`skipping ${name}, because it compares two builds and needs --against`)
    return { name, measurements: [], ratios: [] }
  }
  const rows = rowsOf(versionIn(context.against), context.operations)
  await measureUntilDecided(context, rows)
  return { name, measurements: [], ratios: rows.map(summaryOf) }
}
