/**
 * The times that release 0.0.3 gives to schedules. That release calls `Cron.next` of Effect 4.2.1, from which the two tables in this
 * folder were recorded. The installed Effect can't stand in for it, because later versions calculate other times.
 */
import { readFileSync } from "node:fs"
import { minute, type Night } from "../cronModel.ts"

const rowsOf = (file: string): ReadonlyArray<ReadonlyArray<string>> =>
  readFileSync(new URL(file, import.meta.url), "utf8")
    .trimEnd()
    .split("\n")
    .map((line) => line.split("\t"))

/**
 * Each row has a zone, a date and an expression, followed by steps. The step `-240:30` says that from 240 minutes before the clocks
 * change, the next run is 30 minutes after they do. A list of runs wouldn't do, because the release skips some of them if it is asked
 * just after the change. The steps were sampled every five minutes, from four hours before the change to five hours after it.
 */
const nights = rowsOf("nights.tsv")

/** Returns the release's calculation of the next run, for a night in which the clocks change. */
export const releasedIn = (expression: string, { change, zone }: Night): ((after: number) => number) => {
  const key = [zone, new Date(change).toISOString().slice(0, 10), expression]
  const row = nights.find((cells) => key.every((cell, index) => cells[index] === cell))
  if (row === undefined) throw new Error(`nights.tsv has no row for ${key.join(", ")}`)
  const steps = row.slice(key.length).map((step) => step.split(":").map((minutes) => change + Number(minutes) * minute))
  return (after) => steps.findLast(([from]) => from! <= after)![1]!
}

/** Random expressions that the release accepts, each with the minutes from the start of 2027 in UTC to its first run, and between its runs. */
export const releasedExpressions = rowsOf("expressions.tsv").map(([expression, ...gaps]) => ({
  expression: expression!,
  gaps: gaps.map(Number)
}))
