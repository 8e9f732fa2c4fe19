import { describe, expect, it } from "vitest"
import { Callee } from "../../src/calls/internal/callee.ts"

describe("a member that exits after its goodbye", () => {
  it.each([0, 2 ** 31 - 2, 2 ** 31 + 2, 2 ** 32 - 10])(
    "fails a stream that has outlived %d calls, and only hands back the call that it hasn't started",
    (calls) => {
      const failures = []
      const port = { send: () => undefined, forget: () => [] }
      const outcomes = { onFailure: ({ name }, { reason }) => failures.push([name, reason]) }
      const callee = new Callee("b@b", 0, { high: 0, low: 0 }, port, outcomes)
      callee.send({ name: "stream", body: "", parts: 0 })
      callee.onPart(callee.last, new Uint8Array())
      callee.last += calls
      callee.onGoodbye(callee.last)
      callee.send({ name: "late", body: "", parts: 0 })
      callee.end("left")
      expect(Object.fromEntries(failures)).toEqual({ stream: "left", late: "notServed" })
    }
  )
})
