import { assert, describe, it } from "@effect/vitest"
import * as Result from "effect/Result"
import { readCron } from "../../../src/leader/internal/cron.ts"
import { latest } from "../../../src/leader/internal/timeZones.ts"
import { dailyExpressions, hour, minute, nightsOf, runsIn, sequence, zones } from "./cronModel.ts"
import { releasedExpressions, releasedIn } from "./released/times.ts"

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

      // While a deploy is under way, this calculation and that of release 0.0.3 may take turns.
      const both = [next, releasedIn(expression, night)] as const
      const counts = both.map((each) => sequence(each, from, to).length)
      for (let turn of [0, 1]) {
        const { length } = sequence((after) => both[turn++ % 2]!(after), from, to)
        assert.isTrue(length >= Math.min(...counts) && length <= Math.max(...counts), "no run is doubled or lost")
      }
    }
  })
})

it("1,000 random expressions that release 0.0.3 accepts keep their times", () => {
  assert.lengthOf(releasedExpressions, 1_000)
  for (const { expression, gaps } of releasedExpressions) {
    const next = nextOf(expression, "UTC")
    let at = Date.UTC(2027, 0, 1)
    for (const gap of gaps) {
      assert.strictEqual(next(at), at + gap * minute, expression)
      at += gap * minute
    }
  }
})
