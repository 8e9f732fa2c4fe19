import { describe, expect, it } from "vitest"
import { closeReaders, Pace } from "../../src/cluster/internal/shutdown/readerRule.ts"

interface Reader {
  /** The milliseconds for one message, and between two of them. */
  readonly takes: number
  readonly every: number
  readonly backlog: number
}

/** Plays a drain in steps of 5 ms, beside a call that runs for `callTime`. Returns when each reader was closed, and when all had finished. */
const play = (readers: ReadonlyArray<Reader>, callTime: number, drainTimeout: number) => {
  const states = readers.map((reader) => ({
    ...reader,
    pace: new Pace(),
    arrived: reader.backlog,
    done: 0,
    closedAt: Infinity
  }))
  for (let now = 0; ; now += 5) {
    for (const state of states) {
      if (!state.pace.isClosed && now > 0 && now % state.every === 0) state.arrived++
      const { arrived, done } = state
      state.pace.note({ isBusy: done < arrived, arrived, waiting: arrived - Math.ceil(done), running: 0 }, now)
      state.done = Math.min(arrived, done + 5 / state.takes)
    }
    const paces = states.map(({ pace }) => pace)
    closeReaders(paces, { now, timeLeft: drainTimeout - now, isWorking: now < callTime, isKnown: true })
    for (const state of states) if (state.pace.isClosed) state.closedAt = Math.min(state.closedAt, now)
    if (now >= callTime && !paces.some(({ isBusy }) => isBusy))
      return { closedAt: states.map(({ closedAt }) => closedAt), endedAt: now }
  }
}

describe("closeReaders", () => {
  it("closes a reader immediately if nothing else is running", () => {
    expect(play([{ takes: 50, every: 20, backlog: 10 }], 0, 3_000).closedAt).toEqual([0])
  })

  it("keeps a reader that keeps up open for as long as a call runs", () => {
    expect(play([{ takes: 15, every: 80, backlog: 1 }], 2_900, 3_000).closedAt[0]).toBeGreaterThanOrEqual(2_900)
  })

  it("doesn't let two readers that are always busy use up a long drainTimeout", () => {
    const reader = { takes: 20, every: 20, backlog: 2 }
    expect(play([reader, reader], 0, 600_000).endedAt).toBeLessThan(2_000)
  })

  it("lets steady readers finish in time if their backlog fits, whatever runs beside them", () => {
    let state = 7_919
    const below = (limit: number): number => (state = (state * 48_271) % 2_147_483_647) % limit
    for (let round = 0; round < 300; round++) {
      const readers = Array.from({ length: 1 + below(3) }, () => {
        const takes = 5 + 5 * below(30)
        return { takes, every: 5 * Math.ceil((takes * (1 + below(8))) / 20), backlog: below(Math.floor(2_000 / takes)) }
      })
      const callTime = below(2) * below(2_500)
      const isInTime = play(readers, callTime, 3_000).endedAt <= 3_000
      expect({ readers, callTime, isInTime }).toEqual({ readers, callTime, isInTime: true })
    }
  })
})
