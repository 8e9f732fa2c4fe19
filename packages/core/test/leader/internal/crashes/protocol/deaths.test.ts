import { describe, expect, it } from "vitest"
import {
  endOfQuarantine,
  readReport,
  released,
  type Report,
  type Sighting,
  Tally,
  writeReport
} from "../../../../../src/leader/internal/crashes/protocol/deaths.ts"
import { quarantineOf } from "../../../../../src/leader/internal/crashes/protocol/quarantine.ts"

const busy = (count: number, at = 10): Report => ({ count, at, isBusy: true })
const waiting = (count: number, at = 10): Report => ({ count, at, isBusy: false })

const see = (tally: Tally, sighting: Partial<Sighting>, leads = false): void =>
  tally.onSighting({ instance: "a", state: "present", runs: true, report: undefined, ...sighting }, leads, 100)

/** Lets a follower see a leader with a report, and then the end of that leader. */
const after = (report: Report | undefined, end: Partial<Sighting>, tally = new Tally(), instance = "a"): Tally => {
  see(tally, { instance, report })
  see(tally, { instance, report, ...end })
  return tally
}

const lost = { state: "lost" } as const

describe("a report of deaths", () => {
  it("has a text that never changes", () => {
    expect([writeReport(busy(2, 7.9)), writeReport(waiting(0, 0))]).toEqual(["2 7 busy", "0 0 wait"])
    expect(["2 7 busy", "0 0 wait"].map(readReport)).toEqual([busy(2, 7), waiting(0, 0)])
  })

  it.each([undefined, "", "2 7", "2 7 idle", "-1 7 busy"])("is not read from %j", (text) => {
    expect(readReport(text)).toBeUndefined()
  })
})

describe("a tally", () => {
  it.each([
    ["counts a lost leader without a report", undefined, lost, { count: 1, at: 100 }],
    ["adds a lost leader that was busy", busy(2), lost, { count: 3, at: 100 }],
    ["doesn't add a lost leader that was waiting", waiting(2), lost, { count: 2, at: 10 }],
    ["doesn't add a leader that has left", busy(2), { state: "gone" }, { count: 2, at: 10 }],
    [
      "doesn't add a leader that was lost after it had stopped",
      busy(2),
      { ...lost, runs: false },
      { count: 2, at: 10 }
    ],
    [
      "keeps the last report of a leader that withdraws",
      busy(2),
      { runs: false, report: undefined },
      { count: 2, at: 10 }
    ],
    [
      "prefers a report that comes with the withdrawal",
      busy(2),
      { runs: false, report: waiting(3) },
      { count: 3, at: 10 }
    ],
    ["counts nothing for a healthy leader that has left", undefined, { state: "gone" }, { count: 0, at: 0 }]
  ] as const)("%s", (_, report, end, deaths) => {
    expect(after(report, end).deaths).toEqual(deaths)
  })

  it("ignores a lost follower, and a rival of its own node", () => {
    const tally = new Tally()
    see(tally, { runs: false })
    see(tally, { ...lost, runs: false })
    expect(tally.hasMetLeader).toBe(false)
    see(tally, { report: busy(2) }, true)
    expect([tally.seesLeader, tally.hasMetLeader]).toEqual([true, true])
    see(tally, { ...lost, report: busy(2) }, true)
    expect([tally.deaths.count, tally.seesLeader, tally.hasMetLeader]).toEqual([0, false, true])
  })

  it("takes a death back once if its process returns", () => {
    const tally = after(busy(1), lost, after(undefined, lost), "b")
    see(tally, { state: "gone" })
    see(tally, { instance: "c", runs: false })
    expect(tally.deaths.count).toBe(2)
    for (let times = 0; times < 2; times++) see(tally, { runs: false })
    expect(tally.deaths).toEqual({ count: 1, at: 100 })
    see(tally, { instance: "b", runs: false })
    expect(tally.deaths.count).toBe(0)
  })

  it.each([
    ["was waiting", () => after(waiting(2), lost)],
    ["had left", () => after(busy(2), { state: "gone" })],
    [
      "died before the count began again",
      () => after(busy(1), lost, after(undefined, lost, after(undefined, lost), "b"), "c")
    ],
    [
      "died long ago",
      () => "bcdefghi".split("").reduce((tally, each) => after(busy(1), lost, tally, each), after(busy(1), lost))
    ]
  ])("takes nothing back for a process that %s", (_, make) => {
    const tally = make()
    see(tally, { runs: false })
    expect(tally.deaths.count).toBe(2)
  })

  it("never counts below zero, and forgets the dead when it is cleared", () => {
    const tally = after(busy(1), lost, after(undefined, lost), "b")
    after(waiting(1), { state: "gone" }, tally, "c")
    for (const instance of "ab") see(tally, { instance, runs: false })
    expect(tally.deaths.count).toBe(0)
    const cleared = after(undefined, lost)
    cleared.clear()
    cleared.raise({ count: 2, at: 5 })
    see(cleared, { runs: false })
    expect(cleared.deaths.count).toBe(2)
  })

  it("can move the last death to another time", () => {
    const tally = after(waiting(2), lost)
    tally.moveTo(50)
    expect(tally.deaths).toEqual({ count: 2, at: 50 })
  })

  it("only adopts a higher count", () => {
    const tally = after(undefined, lost)
    tally.raise({ count: 1, at: 5 })
    expect([tally.deaths, tally.report(false)]).toEqual([{ count: 1, at: 100 }, undefined])
    tally.raise({ count: 2, at: 5 })
    expect(tally.report(false)).toEqual(waiting(2, 5))
  })

  it.each([
    [undefined, 101, 0],
    [undefined, 100, 1],
    [busy(1), 101, 2]
  ])("after the report %j and a next run at %i, has the count %i", (report, due, count) => {
    const tally = after(report, lost)
    tally.onNextRun(due)
    expect(tally.deaths.count).toBe(count)
  })

  it("reports nothing without deaths, and an assumed death only once the work is due", () => {
    expect(new Tally().report(true)).toBeUndefined()
    const tally = after(undefined, lost)
    expect(tally.report(false)).toBeUndefined()
    tally.onDue()
    expect(tally.report(true)).toEqual(busy(1, 100))
  })

  it.each([
    ["has seen a leader without deaths", (tally: Tally) => see(tally, {}), 2],
    ["has cleared the count", (tally: Tally) => tally.clear(), 2],
    ["has had work without deaths", (tally: Tally) => tally.onDue(), 2],
    ["has only known the work with deaths", (tally: Tally) => (after(busy(1), lost, tally), tally.onDue()), 3]
  ])("puts the right count at stake on a node that %s", (_, begin, count) => {
    const tally = new Tally()
    begin(tally)
    after(waiting(3), lost, tally)
    expect([tally.report(true), tally.report(false)]).toEqual([busy(count), waiting(3)])
  })

  it("doesn't become a veteran by learning when the next run is due", () => {
    const tally = new Tally()
    tally.onNextRun(5)
    tally.raise({ count: 3, at: 10 })
    expect(tally.report(true)).toEqual(busy(3))
  })

  it("puts one death at stake after a release, but keeps the count while the work waits", () => {
    const tally = after(waiting(4, released), lost)
    expect([tally.report(true), tally.report(false)]).toEqual([busy(1, released), waiting(4, released)])
  })

  it.each([
    ["an assumed death", undefined, 2],
    ["three deaths", waiting(3), 4],
    ["a release", waiting(4, released), 2]
  ])("counts the death of its own process after %s, even on a veteran", (_, report, count) => {
    const tally = new Tally()
    tally.clear()
    after(report, lost, tally).onOwnDeath(200)
    expect(tally.report(false)).toEqual(waiting(count, 200))
  })

  it("knows which leaders are waiting", () => {
    const tally = new Tally()
    for (const [index, report] of [undefined, busy(2), waiting(3)].entries())
      see(tally, { instance: `${index}`, report })
    expect(tally.waitingLeaders).toEqual([waiting(3)])
  })
})

describe("endOfQuarantine", () => {
  it("counts from the last of at least two deaths, unless a deploy has released the work", () => {
    const ends = [waiting(2), waiting(1), waiting(2, released)].map((deaths) => endOfQuarantine("export", deaths))
    expect(ends).toEqual([10 + quarantineOf("export", 2), -Infinity, -Infinity])
  })
})
