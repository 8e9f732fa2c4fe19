import { assert, describe, it } from "@effect/vitest"
import * as Result from "effect/Result"
import { readCron } from "../../../src/leader/internal/cron.ts"
import { sequence } from "./cronModel.ts"

/** The first runs after a time, in UTC. 1 January 2027 is a Friday. */
const runsOf = (expression: string, count: number, zone = "UTC", from = "2027-01-01T00:00Z") => {
  const next = Result.getOrThrow(readCron(expression, zone))
  let at = Date.parse(from)
  return Array.from({ length: count }, () => new Date((at = next(at))).toISOString().slice(2, 16)).join(" ")
}

describe("a cron expression", () => {
  it.each([
    ["@hourly", "27-01-01T01:00 27-01-01T02:00"],
    ["@daily", "27-01-02T00:00 27-01-03T00:00"],
    [" @Midnight ", "27-01-02T00:00 27-01-03T00:00"],
    ["@weekly", "27-01-03T00:00 27-01-10T00:00"],
    ["@monthly", "27-02-01T00:00 27-03-01T00:00"],
    ["@yearly", "28-01-01T00:00 29-01-01T00:00"],
    ["@annually", "28-01-01T00:00 29-01-01T00:00"],
    ["*/60 * * * *", "27-01-01T01:00 27-01-01T02:00"],
    ["0\t*/24  * * *", "27-01-02T00:00 27-01-03T00:00"],
    ["0 9 * * sat-sun", "27-01-02T09:00 27-01-03T09:00 27-01-09T09:00"],
    ["0 9 * * MON-SUN", "27-01-01T09:00 27-01-02T09:00 27-01-03T09:00 27-01-04T09:00"],
    ["0 9 * * 6-0", "27-01-02T09:00 27-01-03T09:00 27-01-09T09:00"],
    ["0 12 L * *", "27-01-31T12:00 27-02-28T12:00 27-03-31T12:00 27-04-30T12:00"],
    ["0 12 L 2 ?", "27-02-28T12:00 28-02-29T12:00"],
    ["0 0 6 ? * MON-FRI", "27-01-01T06:00 27-01-04T06:00"],
    ["0 9 * * 1#1", "27-01-04T09:00 27-02-01T09:00"],
    ["0 9 * * fri#5", "27-01-29T09:00 27-04-30T09:00"],
    ["0 9 * * 5L", "27-01-29T09:00 27-02-26T09:00"],
    ["0 9 13 * 1", "27-01-04T09:00 27-01-11T09:00 27-01-13T09:00"],
    ["0 9 */2 * MON", "27-01-11T09:00 27-01-25T09:00 27-02-01T09:00"],
    ["0 9 1 * */2", "27-04-01T09:00 27-05-01T09:00"],
    ["0 9 3-31/2 * MON", "27-01-03T09:00 27-01-04T09:00 27-01-05T09:00"],
    ["0 9 * FEB 7", "27-02-07T09:00 27-02-14T09:00"],
    ["0 22-23,0-1 * * *", "27-01-01T01:00 27-01-01T22:00 27-01-01T23:00 27-01-02T00:00"],
    ["? ? ? ? ?", "27-01-01T00:01 27-01-01T00:02"]
  ])("%j runs at %s", (expression, times) => assert.strictEqual(runsOf(expression, times.split(" ").length), times))

  it.each([
    ["@reboot", "or one of @hourly, @daily"],
    ["*/90 * * * *", "a step has to be at least 1, and cannot reach beyond the field"],
    ["0 3 * *", "it has 4 fields, not 5 or 6"],
    ["60 3 * * *", '"60" is not a valid minute: use 0 to 59'],
    ["0 22-2 * * *", '"22-2" is not a valid hour: use 0 to 23; a range has to ascend'],
    ["0 0 L * 1", '"L" is not a valid day of the month'],
    ["0 0 15W * *", '"15W" is not a valid day of the month'],
    ["0 0 1 13 *", '"13" is not a valid month'],
    ["0 0 * * 1#6", '"1#6" is not a valid day of the week'],
    ["0 12 * * ? *", "AWS's syntax"],
    ["0 12 ? * 2 *", "AWS's syntax"],
    ["0 0 30 2 *", "no such date exists"]
  ])("%j is rejected with: %s", (expression, reason) =>
    assert.include(Result.match(readCron(expression), { onFailure: String, onSuccess: () => "accepted" }), reason)
  )

  // In 2027, the clocks in Berlin change at 01:00 UTC on 28 March and on 31 October.
  it.each([
    ["30 2 28 3 *", "03-28T01:00"],
    ["*/20 2 28 3 *", "03-28T01:00"],
    ["30 2 31 10 *", "10-31T00:30"],
    ["*/30 2 31 10 *", "10-31T00:00 10-31T00:30 10-31T01:00 10-31T01:30"]
  ])("%j in Berlin, seen from months before, runs at %s", (expression, times) => {
    const next = Result.getOrThrow(readCron(expression, "Europe/Berlin"))
    const runs = sequence(next, Date.UTC(2027, 1, 1), Date.UTC(2028, 0, 1))
    assert.strictEqual(runs.map((due) => new Date(due).toISOString().slice(5, 16)).join(" "), times)
  })
})
