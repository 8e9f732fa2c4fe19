import { assert, describe, it } from "@effect/vitest"
import { OutgoingChannels } from "../../../../src/cluster/internal/link/outgoingChannels.ts"
import { costOf } from "../../../protocol/channel/sendModel.ts"
import { maxChannelsPerLink } from "../../../../src/protocol/channel/sendWindow.ts"

describe("unsent messages", () => {
  it("are counted, also while their channel waits for a free channel number on the link", () => {
    const channels = new OutgoingChannels()
    const bytes = 10
    const without = 6
    for (let index = 0; index < maxChannelsPerLink + without; index++) {
      const messages = [new Uint8Array(bytes), new Uint8Array(bytes)]
      channels.push(`channel ${index}`, { messages, cost: costOf(messages), settle: undefined, cancel: undefined })
    }
    const all = 2 * (maxChannelsPerLink + without)
    assert.strictEqual(channels.waiting, all)
    assert.deepStrictEqual(channels.unsent, { messages: all, bytes: all * bytes })
  })

  it("stay in order when a sender resumes as soon as its channel gets a number", () => {
    const channels = new OutgoingChannels()
    const push = (channel: string, length: number, settle?: () => void): void => {
      const messages = [new Uint8Array(length)]
      channels.push(channel, { messages, cost: costOf(messages), settle, cancel: undefined })
    }
    for (let index = 0; index < maxChannelsPerLink; index++) push(`channel ${index}`, 1)
    channels.fill([], Infinity)
    push("late", 1, () => push("late", 3))
    push("late", 2)
    channels.makeRoom()
    assert.isTrue(channels.drained(0, 1))
    channels.makeRoom()
    const late = channels.takeUnsent().find(([channel]) => channel === "late")
    assert.deepStrictEqual(
      late?.[1].map(({ messages }) => messages[0]?.length),
      [1, 2, 3]
    )
  })
})
