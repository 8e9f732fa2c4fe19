import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import { Link, type LinkListener } from "../../../../src/cluster/internal/link/link.ts"
import type { Outcome } from "../../../../src/cluster/internal/link/outgoingChannels.ts"
import { setDirectSender } from "../../../../src/transport/internal/fastPath.ts"
import { costOf } from "../../../../src/protocol/channel/sendWindow.ts"
import type { Connection, OutboundFrame } from "../../../../src/transport/Transport.ts"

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

const turn = Effect.promise(() => Promise.resolve())

const nothing = () => {}

/** Ignores all events. */
const deaf: LinkListener = {
  now: () => 0,
  onControl: nothing,
  onMessage: nothing,
  onUsedUp: nothing,
  onDelivered: nothing,
  onStopped: nothing,
  onChanged: nothing,
  onViolation: nothing
}

describe("a link", () => {
  it.effect("writes a sender's next message at once after its previous one was dropped", () =>
    Effect.gen(function* () {
      const written: Array<OutboundFrame> = []
      const send: Connection["send"] = () => Effect.never
      setDirectSender(send, { room: () => Infinity, trySend: (batch) => written.push(...batch) > 0 })
      const link = new Link(1, { ...stuck, send }, deaf, 1_000_000)
      yield* Effect.forkChild(link.writer, { startImmediately: true })
      const say = (length: number, settle?: (outcome: Outcome) => void): Uint8Array<ArrayBuffer> => {
        const messages: readonly [Uint8Array<ArrayBuffer>] = [new Uint8Array(length)]
        link.send("orders", { messages, cost: costOf(messages), settle, cancel: undefined })
        return messages[0]
      }
      say(1)
      yield* turn
      const opened = written.length
      const outcomes: Array<Outcome> = []
      const large = say(300_000, (outcome) => {
        outcomes.push(outcome)
        say(2)
      })
      structuredClone(large, { transfer: [large.buffer] })
      yield* turn
      assert.deepStrictEqual(outcomes, ["changed"])
      assert.deepStrictEqual(
        written.slice(opened).map((frame) => (frame instanceof Uint8Array ? frame : frame[1]).length),
        [2]
      )
    })
  )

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
