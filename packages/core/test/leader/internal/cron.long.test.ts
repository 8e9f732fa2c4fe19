import { assert, describe, it } from "@effect/vitest"
import * as Cron from "effect/Cron"
import * as Result from "effect/Result"
import { readCron } from "../../../src/leader/internal/cron.ts"
import { latest } from "../../../src/leader/internal/timeZones.ts"
import { seeded } from "../../protocol/random.ts"
import { dailyExpressions, hour, minute, nightsOf, runsIn, sequence, zones } from "./cronModel.ts"

const nextOf = (expression: string, zone: string) => Result.getOrThrow(readCron(expression, zone))

/** The calculation of release 0.0.3. */
const releasedOf = (expression: string, zone: string) => {
  const cron = Cron.parseUnsafe(expression, zone)
  return (after: number) => Cron.next(cron, after).getTime()
}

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

      // While a deploy is under way, the two calculations may take turns.
      const both = [next, releasedOf(expression, zone)] as const
      const counts = both.map((each) => sequence(each, from, to).length)
      for (let turn of [0, 1]) {
        const { length } = sequence((after) => both[turn++ % 2]!(after), from, to)
        assert.isTrue(length >= Math.min(...counts) && length <= Math.max(...counts), "no run is doubled or lost")
      }
    }
  })
})

it("1,000 random expressions that release 0.0.3 accepts keep their times", () => {
  const random = seeded(1)
  const field = (low: number, high: number) => {
    const [a, b] = [random.int(high - low) + low, random.int(high - low) + low].toSorted((x, y) => x - y)
    const step = 2 + random.int(4)
    return random.pick([
      "*",
      "*",
      "*",
      `*/${step}`,
      `${a}`,
      `${a}`,
      `${a},${b}`,
      `${a}-${b}`,
      `${a}-${b}/${step}`,
      `${a}/${step}`
    ])
  }
  const firstTimes = (next: (after: number) => number) => {
    let at = Date.UTC(2027, 0, 1)
    return Array.from({ length: 8 }, () => (at = next(at)))
  }
  for (let accepted = 0; accepted < 1_000;) {
    const expression = [field(0, 59), field(0, 23), field(1, 31), field(1, 12), field(0, 7)].join(" ")
    const released = Result.try(() => firstTimes(releasedOf(expression, "UTC")))
    if (Result.isFailure(released)) continue
    accepted++
    assert.deepStrictEqual(firstTimes(nextOf(expression, "UTC")), released.success, expression)
  }
})
