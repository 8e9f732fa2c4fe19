import { assert, describe, it } from "vitest"
import { OutgoingChannels } from "../../../../src/cluster/internal/link/outgoingChannels.ts"
import { costOf } from "../../../protocol/channel/sendModel.ts"
import { decodeLinkFrame } from "../../../../src/protocol/wire/linkFrames.ts"
import type { OutboundFrame } from "../../../../src/transport/Transport.ts"

const span = { traceId: "0af7651916cd43dd8448eb211c80319c", spanId: "b7ad6b7169203331" }

/** The frames of two messages that were sent in a span, the second one in parts. */
const sent = (): ReadonlyArray<string> => {
  const channels = new OutgoingChannels()
  const messages = [new Uint8Array(1), new Uint8Array(100_000)]
  channels.push("chat", { messages, cost: costOf(messages), span, settle: undefined, cancel: undefined })
  assert.isTrue(channels.tryPush("chat", [new Uint8Array(2)], 66, span))
  const batch: Array<OutboundFrame> = []
  channels.fill(batch, Infinity)
  return batch.map((frame) => {
    if (!(frame instanceof Uint8Array)) return `Data ${frame.length - 1}`
    const decoded = decodeLinkFrame(frame)
    return decoded.ok ? decoded.value._tag : decoded.reason
  })
}

describe("the tracing span of a message", () => {
  it("is sent once before the message", () =>
    assert.deepStrictEqual(sent(), ["Channel", "Span", "Data 1", "Span", "Data 1", "Data 1", "Span", "Data 1"]))
})
