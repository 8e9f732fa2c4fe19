import { describe, expect, it } from "vitest"
import { isTooLate } from "../../../src/leader/protocol/lateRuns.ts"

const day = 86_400_000

describe("isTooLate", () => {
  it.each([
    ["keeps a frequent run for a day", 1_000, undefined, day],
    ["keeps a rare run until the next one is due", 30 * day, undefined, 30 * day - 1],
    ["obeys a short catchUp", 30 * day, 500, 500],
    ["obeys a long catchUp", 1_000, 3 * day, 3 * day]
  ])("%s", (_, interval, catchUp, longest) => {
    const isLateBy = (millis: number) => isTooLate(7, 7 + millis, (after) => after + interval, catchUp)
    expect([isLateBy(longest), isLateBy(longest + 1)]).toEqual([false, true])
  })
})
