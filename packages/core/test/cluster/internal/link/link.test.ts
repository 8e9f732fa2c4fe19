import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import { Link, type LinkListener } from "../../../../src/cluster/internal/link/link.ts"
import type { Connection } from "../../../../src/transport/Transport.ts"

/** A connection to a peer that neither reads nor sends. */
const stuck: Connection = {
  remote: "memory://stuck:1",
  remoteHost: Option.none(),
  proof: { _tag: "Plain" },
  receive: Effect.never,
  send: () => Effect.never,
  bytesReceived: () => 0,
  limitFrames: () => {}
}

const nothing = () => {}

/** Ignores all events. */
const deaf: LinkListener = {
  now: () => 0,
  onControl: nothing,
  onMessage: nothing,
  onDelivered: nothing,
  onStopped: nothing,
  onViolation: nothing
}

describe("a link", () => {
  it("holds only one report for an observer that doesn't read", () => {
    const violations: Array<string> = []
    const link = new Link(1, stuck, { ...deaf, onViolation: (_, reason) => void violations.push(reason) }, 1_000)
    link.sendControl({ _tag: "HeartbeatAck", seq: 1 })
    link.sendControl({ _tag: "Report", text: "{}" })
    assert.deepStrictEqual(violations, [])
    link.sendControl({ _tag: "Report", text: "{}" })
    assert.deepStrictEqual(violations, ["the observer is not reading its reports"])
  })

  it("is closed once if the peer sends requests and never reads the replies", () => {
    const violations: Array<string> = []
    const link = new Link(
      1,
      stuck,
      {
        ...deaf,
        onViolation: (of, reason) => {
          violations.push(reason)
          of.sendControl({ _tag: "Goaway", reason: "protocol" })
          of.close()
        }
      },
      1_000
    )
    for (let seq = 0; seq < 1_000; seq++) link.sendControl({ _tag: "HeartbeatAck", seq })
    assert.deepStrictEqual(violations, [])
    for (let seq = 0; seq < 100_000; seq++) link.sendControl({ _tag: "HeartbeatAck", seq })
    assert.lengthOf(violations, 1)
    assert.isFalse(link.usable)
  })
})
