import { assert, describe, it } from "@effect/vitest"
import * as Result from "effect/Result"
import { readFileSync } from "node:fs"
import { readCron } from "../../../src/leader/internal/cron.ts"
import { latest } from "../../../src/leader/internal/timeZones.ts"
import { dailyExpressions, hour, minute, nightsOf, runsIn, sequence, zones } from "./cronModel.ts"

const nextOf = (expression: string, zone: string) => Result.getOrThrow(readCron(expression, zone))

describe.each(zones)("a schedule in %s, on both nights when the clocks change", (zone) => {
  const nights = nightsOf(zone, 2027)

  it.each(dailyExpressions)("runs %s like a reference model, whenever a leader takes over", (expression) => {
    assert.lengthOf(nights, 2)
    const next = nextOf(expression, zone)
    for (const night of nights) {
      const [from, to] = [night.change - 4 * hour, night.change + 5 * hour]
      const expected = runsIn(expression, night, from, to)
      assert.deepStrictEqual(sequence(next, from, to), expected)
      for (let start = night.change - 70 * minute; start < night.change + 130 * minute; start += 10 * minute) {
        for (const at of [start - 1, start])
          assert.strictEqual(
            sequence(next, at, to)[0],
            expected.find((due) => due > at)
          )
      }
      if (expected[0] !== undefined) assert.strictEqual(latest(next, expected[0], to), expected.at(-1))
    }
  })
})

// The table was recorded from `Cron.next` of Effect 4.2.1. Each row has an expression, the minutes from the start of 2027 in UTC to
// its first run, and those between its runs.
it("1,000 random expressions keep their recorded times", () => {
  const rows = readFileSync(new URL("cronTimes.tsv", import.meta.url), "utf8")
    .trimEnd()
    .split("\n")
  assert.lengthOf(rows, 1_000)
  for (const [expression = "", ...gaps] of rows.map((row) => row.split("\t"))) {
    const next = nextOf(expression, "UTC")
    let at = Date.UTC(2027, 0, 1)
    for (const gap of gaps.map(Number)) {
      assert.strictEqual(next(at), at + gap * minute, expression)
      at += gap * minute
    }
  }
})
