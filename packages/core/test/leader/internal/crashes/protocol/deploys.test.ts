import { describe, expect, it } from "vitest"
import {
  countAtStake,
  Departures,
  type Process,
  youngestOf
} from "../../../../../src/leader/internal/crashes/protocol/deploys.ts"

const started = (generation: number, appVersion?: string): Process => ({
  instance: `${generation}`,
  generation,
  appVersion
})

describe("countAtStake", () => {
  it("lets the death of a veteran start the first quarantine, but make none longer", () => {
    expect([0, 1, 2, 4].map((count) => countAtStake(count, true, false) + 1)).toEqual([1, 2, 2, 4])
    expect([0, 1, 2, 4].map((count) => countAtStake(count, false, false) + 1)).toEqual([1, 2, 3, 5])
  })

  it.each([true, false])("lets a death after a release start the first quarantine (on a veteran: %s)", (isVeteran) => {
    expect([0, 1, 2, 4].map((count) => countAtStake(count, isVeteran, true) + 1)).toEqual([1, 2, 2, 2])
  })
})

describe("the early attempt after a deploy", () => {
  const [diedAt, leftAt] = [1_000, 500_000]
  const [survivor, restart, late] = [started(10), started(3_000), started(31_000)]

  /** Lets a process meet some others, and then see the survivor of the last death go. */
  const after = (self: Process, met: ReadonlyArray<Process> = [], last = survivor, isOrderly = true): Departures => {
    const departures = new Departures(self)
    for (const each of [...met, last]) departures.onCandidate(each)
    departures.onGone({ process: last, at: leftAt, isOrderly })
    return departures
  }

  it("is due when the last older process has been stopped", () => {
    expect(after(late).earlyAttemptAt(diedAt, [restart])).toBe(leftAt)
  })

  it.each([
    ["no process has gone", new Departures(late), []],
    ["the last process was killed", after(late, [], survivor, false), []],
    ["another process is no younger than the death", after(late), [restart, started(diedAt)]],
    ["this process is older than the death", after(started(20)), [late]]
  ])("is never due if %s", (_, departures, others) => {
    expect(departures.earlyAttemptAt(diedAt, others)).toBe(Infinity)
  })

  it.each([
    ["is expected back after a stop", after(late), 30_000],
    ["is expected back after a crash, whatever its version", after(started(31_000, "2"), [], survivor, false), 30_000],
    ["is only briefly waited for by a new version", after(started(31_000, "2")), 5_000],
    ["isn't waited for if there is none", new Departures(late), -Infinity]
  ])("depends on the process that went last, which %s", (_, departures, wait) => {
    expect(departures.backAt).toBe(leftAt + wait)
  })

  it("ignores a member that was no candidate, and one that has gone before", () => {
    const departures = after(late)
    for (const process of [restart, survivor]) departures.onGone({ process, at: 0, isOrderly: false })
    expect(departures.latest).toEqual({ process: survivor, at: leftAt, isOrderly: true })
  })

  /** Lets a process see another go, and then the survivor. */
  const afterBoth = (self: Process, first: Process, isOrderly = true): Departures => {
    const departures = after(self, [survivor], first, isOrderly)
    departures.onGone({ process: survivor, at: leftAt, isOrderly: true })
    return departures
  }

  it.each([
    ["is the youngest, and has no version", after(restart), [started(2_000)], 10_000],
    ["isn't the youngest", after(restart), [late], 300_000],
    ["has the same version", after(started(3_000, "1"), [], started(10, "1")), [], 300_000],
    ["has another version", after(started(3_000, "2"), [], started(10, "1")), [], 0],
    ["has seen the deploy replace an earlier restart", afterBoth(restart, started(2_000)), [late], 0],
    ["has seen an earlier restart die", afterBoth(restart, started(2_000), false), [late], 300_000],
    ["has seen it replace one that is no older", afterBoth(restart, restart), [late], 300_000],
    ["has seen it replace one that is no younger than the death", afterBoth(restart, started(diedAt)), [late], 300_000]
  ])(
    "is put off as long as necessary on a process that started just after the death, and %s",
    (_, departures, others, wait) => {
      expect(departures.earlyAttemptAt(diedAt, others)).toBe(leftAt + wait)
    }
  )
})

describe("youngestOf", () => {
  it("returns the process that started last, unless that is this one", () => {
    expect(youngestOf(started(2), [started(3), started(5), started(4)])).toEqual(started(5))
    expect(youngestOf(started(20), [started(3)])).toBeUndefined()
  })

  it("lets all nodes agree on one of two processes that started together", () => {
    const [one, other] = [
      { instance: "a", generation: 1 },
      { instance: "b", generation: 1 }
    ]
    expect([youngestOf(one, [other]), youngestOf(other, [one]), youngestOf(one, [one])]).toEqual([
      other,
      undefined,
      undefined
    ])
  })
})
