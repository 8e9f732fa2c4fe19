import { describe, expect, it } from "vitest"
import { Conduct } from "../../../../../src/leader/internal/crashes/protocol/conduct.ts"
import { Tally } from "../../../../../src/leader/internal/crashes/protocol/deaths.ts"

const bug = { at: 50 }

/** A leader with work, during which two processes have died. */
const leader = () => {
  const tally = new Tally()
  tally.raise({ count: 2, at: 10 })
  return { tally, conduct: Object.assign(new Conduct(tally), { leads: true, hasWork: true }) }
}

const working = () => {
  const made = leader()
  made.conduct.onAttempt(undefined)
  return made
}

describe("the conduct of a candidate", () => {
  it.each([{}, { leads: true }, { hasWork: true }])("has no report with only %j", (facts) => {
    expect(Object.assign(new Conduct(leader().tally), facts).report).toBeUndefined()
  })

  it("is busy until its last attempt has ended", () => {
    const { conduct } = leader()
    const seen = [conduct.report?.isBusy]
    for (let count = 0; count < 2; count++) {
      conduct.onAttempt(undefined)
      seen.push(conduct.report?.isBusy)
    }
    for (let count = 0; count < 2; count++) {
      conduct.onAttemptEnd(true, undefined, 100)
      seen.push(conduct.report?.isBusy)
    }
    expect(seen).toEqual([false, true, true, true, false])
    expect([conduct.report?.count, conduct.onEnd(undefined, 100)]).toEqual([2, "orderly"])
  })

  it("says that it isn't busy once it is told to stop, even without any deaths", () => {
    const { conduct, tally } = working()
    tally.clear()
    expect([conduct.report, conduct.isBusy]).toEqual([undefined, true])
    expect(conduct.onStopping(undefined)).toBe(true)
    expect([conduct.report, conduct.isBusy]).toEqual([{ count: 0, at: 0, isBusy: false }, false])
  })

  it("stays busy if it is told to stop after an uncaught error", () => {
    const { conduct } = working()
    expect([conduct.onStopping(bug), conduct.isBusy]).toEqual([false, true])
  })

  it("counts its own death once if its attempts are cut short after an uncaught error", () => {
    const { conduct } = working()
    conduct.onAttempt(bug)
    conduct.onAttemptEnd(true, bug, 100)
    conduct.onAttemptEnd(true, bug, 110)
    expect(conduct.report).toEqual({ count: 3, at: 100, isBusy: false })
  })

  it("begins the quarantine after its own death when it first ends", () => {
    const { conduct, tally } = working()
    conduct.onAttemptEnd(true, bug, 100)
    expect([conduct.onEnd(bug, 200), conduct.onEnd(bug, 300)]).toEqual(["crashed", "unclear"])
    expect(tally.deaths).toEqual({ count: 3, at: 200 })
  })

  it.each<[string, (conduct: Conduct) => void]>([
    ["came before the attempt", (conduct) => conduct.onAttempt(bug)],
    [
      "another attempt has survived",
      (conduct) => {
        for (let count = 0; count < 2; count++) conduct.onAttempt(undefined)
        conduct.onAttemptEnd(false, bug, 60)
      }
    ],
    ["came after it was told to stop", (conduct) => (conduct.onAttempt(undefined), conduct.onStopping(undefined))]
  ])("counts no death for an error that %s", (_, begin) => {
    const { conduct, tally } = leader()
    begin(conduct)
    conduct.onAttemptEnd(true, bug, 100)
    expect([conduct.onEnd(bug, 200), tally.deaths]).toEqual(["unclear", { count: 2, at: 10 }])
  })

  it("counts no death once an error from before the attempt is no longer recent", () => {
    const { conduct, tally } = leader()
    conduct.onAttempt(bug)
    conduct.onAttemptEnd(true, undefined, 100)
    expect(tally.deaths.count).toBe(2)
  })

  it.each([
    [undefined, { count: 2, at: 10 }],
    [bug, { count: 3, at: 100 }]
  ])("leaves nothing for the others to add if it exits with the uncaught error %j", (uncaught, deaths) => {
    const { conduct } = working()
    conduct.onExit(uncaught, 100)
    expect(conduct.report).toEqual({ ...deaths, isBusy: false })
  })
})
