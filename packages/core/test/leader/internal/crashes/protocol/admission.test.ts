import { describe, expect, it } from "vitest"
import { Admission, type Rival } from "../../../../../src/leader/internal/crashes/protocol/admission.ts"
import { released, Tally } from "../../../../../src/leader/internal/crashes/protocol/deaths.ts"
import {
  type Deaths,
  lastWait,
  quarantineOf,
  restartTime
} from "../../../../../src/leader/internal/crashes/protocol/quarantine.ts"
import { rankWhileStopping } from "../../../../../src/leader/protocol/election.ts"

const diedAt = 1_000_000
const startedAt = diedAt + 40_000
const now = diedAt + 60_000
const end = diedAt + quarantineOf("export", 4)

const rival = (more: Partial<Rival> = {}): Rival => ({
  instance: "b",
  generation: startedAt + 1,
  isAlive: true,
  runs: false,
  since: 500,
  ...more
})

/** A candidate that knows of some deaths during its job, and of those during a neighbour. */
const candidate = (deaths: Deaths = { count: 4, at: diedAt }, ofNeighbour: Deaths = { count: 0, at: 0 }) => {
  const [tally, neighbour] = [new Tally(), new Tally()]
  tally.raise(deaths)
  neighbour.raise(ofNeighbour)
  const admission = new Admission("export", { instance: "a", generation: startedAt }, tally, () => [tally, neighbour])
  const seeGo = (at: number, isOrderly: boolean): void => {
    const process = { instance: "old", generation: 0 }
    admission.departures.onCandidate(process)
    admission.departures.onGone({ process, at, isOrderly })
  }
  return { admission, seeGo, tally }
}

describe("the start of a job", () => {
  it("is only free without deaths", () => {
    expect([0, 1].map((count) => candidate({ count, at: 5 }).admission.isFree(now))).toEqual([true, false])
  })

  it("waits for the end of its quarantine", () => {
    const { admission, tally } = candidate()
    expect([admission.start([rival()], now), tally.deaths.at]).toEqual([{ at: end, hasReleased: false }, diedAt])
  })

  it("counts a death in the future from the present", () => {
    const { admission } = candidate({ count: 2, at: now + 9_000 })
    expect(admission.start([rival()], now).at).toBe(now + quarantineOf("export", 2))
  })

  it("waits after one death only on the last candidate", () => {
    const { admission } = candidate({ count: 1, at: now })
    expect([[], [rival()]].map((rivals) => admission.start(rivals, now).at)).toEqual([now + lastWait, -Infinity])
  })

  it("is released by a deploy", () => {
    const { admission, seeGo, tally } = candidate()
    seeGo(now, true)
    expect([admission.start([rival()], now), tally.deaths.at]).toEqual([{ at: -Infinity, hasReleased: true }, released])
  })

  it("isn't released once its quarantine is over anyway", () => {
    const { admission, seeGo } = candidate()
    seeGo(now, true)
    expect(admission.start([rival()], end)).toEqual({ at: now, hasReleased: false })
  })

  it("isn't released if a neighbour has crashed since the deploy began", () => {
    const { admission, seeGo } = candidate(undefined, { count: 1, at: startedAt })
    seeGo(now, true)
    expect(admission.start([rival()], now)).toEqual({ at: end, hasReleased: false })
  })

  it("isn't released while the last candidate waits for another", () => {
    const { admission, seeGo } = candidate()
    seeGo(now, true)
    expect(admission.start([], now)).toEqual({ at: now + restartTime, hasReleased: false })
  })

  it("waits on the last candidate while a neighbour is crashing the servers", () => {
    const { admission, seeGo } = candidate({ count: 0, at: 0 }, { count: 2, at: now })
    expect(admission.isFree(now)).toBe(true)
    seeGo(now, false)
    const times = [now - 1, now, now + restartTime - 1, now + restartTime]
    expect(times.map((time) => admission.isFree(time))).toEqual([true, false, false, true])
  })
})

describe("a candidate makes way", () => {
  it("as a waiting leader, for a younger one", () => {
    const { admission, tally } = candidate()
    expect(admission.makeWay("waiting", 500, [rival()], now)).toEqual({ at: now, hasReleased: false })
    expect(admission.makeWay("waiting", 500, [rival({ since: now })], now)?.at).toBe(now + 1)
    expect(tally.deaths.at).toBe(diedAt)
  })

  it("and releases the work after a deploy", () => {
    const { admission, seeGo, tally } = candidate()
    seeGo(now, true)
    expect([admission.makeWay("waiting", 0, [rival()], now)?.hasReleased, tally.deaths.at]).toEqual([true, released])
  })

  it.each([
    ["follower", false],
    ["leader", true]
  ] as const)("as a %s only once it has seen a leader wait", (role, hasReleased) => {
    const { admission, seeGo, tally } = candidate()
    seeGo(now, true)
    expect(admission.makeWay(role, 0, [rival()], now)).toBeUndefined()
    for (const count of [0, 4]) {
      const report = { count, at: diedAt, isBusy: false }
      tally.onSighting({ instance: `${count}`, state: "present", runs: true, report }, false, now)
    }
    expect(admission.makeWay(role, 0, [rival()], now)).toEqual({ at: now, hasReleased })
  })

  it("only during the quarantine", () => {
    expect(candidate().admission.makeWay("waiting", 0, [rival()], end)).toBeUndefined()
  })

  it.each<[string, Partial<Rival>]>([
    ["is older", { generation: 0 }],
    ["isn't alive", { isAlive: false }],
    ["is leading", { runs: true }],
    ["is stopping", { since: rankWhileStopping }],
    ["is ahead already", { since: 499 }]
  ])("for no candidate that %s", (_, more) => {
    expect(candidate().admission.makeWay("waiting", 500, [rival(more)], now)).toBeUndefined()
  })
})
