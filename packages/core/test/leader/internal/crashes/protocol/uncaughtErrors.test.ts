import { describe, expect, it } from "vitest"
import { UncaughtErrors } from "../../../../../src/leader/internal/crashes/protocol/uncaughtErrors.ts"

type Event = readonly ["exception" | "rejection" | "signal" | "leave", number]

const after = (...events: ReadonlyArray<Event>): UncaughtErrors => {
  const errors = new UncaughtErrors()
  for (const [what, at] of events) {
    if (what === "exception") errors.onException(at)
    else if (what === "rejection") errors.onRejection(at)
    else errors.onStopping(what === "signal", at)
  }
  return errors
}

const exception = (at: number): Event => ["exception", at]
const rejection = (at: number): Event => ["rejection", at]
const signal = (at: number): Event => ["signal", at]
const leave = (at: number): Event => ["leave", at]

describe("the error that counts as a crash", () => {
  it.each<[string, ReadonlyArray<Event>, number | undefined]>([
    ["is none without an error", [signal(10)], undefined],
    ["is the last exception", [exception(10), exception(20), signal(900)], 20],
    ["is no exception after the stop has begun", [leave(10), exception(20)], undefined],
    ["is a rejection before the node leaves", [rejection(10), leave(900)], 10],
    ["is no rejection after the stop has begun", [leave(10), rejection(20)], undefined],
    ["is a rejection whose handler sends a signal", [rejection(10), signal(260)], 10],
    ["is no rejection that the app survives until a signal", [rejection(10), signal(261)], undefined],
    ["is a rejection after an exception", [exception(10), rejection(20)], 20],
    ["is an exception after a rejection", [rejection(10), exception(20)], 20]
  ])("%s", (_, events, at) => {
    expect(after(...events).recent(false, 1_000)?.at).toBe(at)
  })

  it("stays the same if Node.js reports an exception as a rejection too", () => {
    const errors = after(exception(10))
    const first = errors.recent(false, 10)
    errors.onRejection(10)
    expect(errors.recent(false, 10)).toBe(first)
  })

  it.each([exception, rejection])("is forgotten after 30 seconds (%#)", (error) => {
    expect([30_010, 30_011].map((now) => after(error(10)).recent(false, now)?.at)).toEqual([10, undefined])
  })

  it("is only a rejection during a move if the node is stopping", () => {
    const histories = [[rejection(10)], [rejection(10), leave(20)], [exception(10)]]
    expect(histories.map((events) => after(...events).recent(true, 30)?.at)).toEqual([undefined, 10, 10])
  })
})
