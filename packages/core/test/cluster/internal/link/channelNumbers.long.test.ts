import { assert, describe, it } from "@effect/vitest"
import { IncomingChannels } from "../../../../src/cluster/internal/link/incomingChannels.ts"
import {
  type Outbound,
  type Outcome,
  OutgoingChannels
} from "../../../../src/cluster/internal/link/outgoingChannels.ts"
import { costOf } from "../../../protocol/channel/sendModel.ts"
import { frameCost, maxChannelsPerLink } from "../../../../src/protocol/channel/sendWindow.ts"
import { concat, utf8 } from "../../../../src/protocol/wire/bytes.ts"
import { frameType } from "../../../../src/protocol/wire/frames.ts"
import { decodeLinkFrame, type LinkFrame } from "../../../../src/protocol/wire/linkFrames.ts"
import type { OutboundFrame } from "../../../../src/transport/Transport.ts"
import { property, type Random } from "../../../protocol/random.ts"

/** The outgoing and the incoming channels of a link, connected by two wires with a delay. */
class Wires {
  readonly sender = new OutgoingChannels()
  /** The received messages by the name of their channel, in order. */
  readonly came = new Map<string, Array<string>>()
  readonly #there: Array<Uint8Array> = []
  readonly #back: Array<LinkFrame> = []
  readonly #unread: Array<{ readonly name: string; readonly release: () => void }> = []
  readonly #receiver = new IncomingChannels(
    1_000_000,
    false,
    (id, bytes) => this.#back.push({ _tag: "Credit", id, bytes }),
    (id, messages) => this.#back.push({ _tag: "Drained", id, messages }),
    (channel, message) => {
      const { name } = channel
      this.came.set(name, [...(this.came.get(name) ?? []), new TextDecoder().decode(message).trimEnd()])
      this.#unread.push({ name, release: () => channel.release(message.length + frameCost) })
    }
  )

  push(channel: string, text: string, message = utf8(text)): Outbound & { outcome?: Outcome } {
    const messages: ReturnType<Wires["push"]> = {
      messages: [message],
      cost: costOf([message]),
      settle: (outcome) => (messages.outcome = outcome),
      cancel: undefined
    }
    this.sender.push(channel, messages)
    return messages
  }

  write(): boolean {
    this.sender.makeRoom()
    if (!this.sender.ready) return false
    const batch: Array<OutboundFrame> = []
    this.sender.fill(batch, Infinity)
    this.sender.settleTaken()
    for (const frame of batch) {
      if (frame instanceof Uint8Array) this.#there.push(frame)
      else for (const body of frame.slice(1)) this.#there.push(concat(frame[0], body))
    }
    return batch.length > 0
  }

  arrive(): boolean {
    const bytes = this.#there.shift()
    if (bytes === undefined) return false
    if (bytes[0] === frameType.data) {
      assert.isUndefined(this.#receiver.data(new Uint8Array(bytes), 0, bytes.length))
      return true
    }
    const frame = decodeLinkFrame(bytes)
    if (!frame.ok) assert.fail(frame.reason)
    if (frame.value._tag === "Channel") assert.isTrue(this.#receiver.open(frame.value.id, frame.value.name))
    else if (frame.value._tag === "Drain") assert.isTrue(this.#receiver.drain(frame.value.id))
    else assert.fail(frame.value._tag)
    return true
  }

  comeBack(): boolean {
    const frame = this.#back.shift()
    if (frame?._tag === "Credit") assert.isTrue(this.sender.grant(frame.id, frame.bytes))
    if (frame?._tag === "Drained") assert.isTrue(this.sender.drained(frame.id, frame.messages))
    return frame !== undefined
  }

  /** Reads the first unread message of the channels that are read. */
  read(reads: (name: string) => boolean = () => true): boolean {
    const at = this.#unread.findIndex(({ name }) => reads(name))
    if (at < 0) return false
    this.#unread.splice(at, 1)[0]?.release()
    return true
  }

  /** Runs until nothing changes. */
  run(reads?: (name: string) => boolean): void {
    while ([this.write(), this.arrive(), this.comeBack(), this.read(reads)].includes(true));
  }
}

describe("the numbers that identify channels on a link", () => {
  it("are reused, so that many channels in turn deliver their messages", () => {
    const wires = new Wires()
    for (let job = 0; job < 2_500; job++) {
      wires.push(`job-${job}`, `of ${job}`)
      wires.run()
      assert.deepStrictEqual(wires.came.get(`job-${job}`), [`of ${job}`])
    }
  })

  it("stay with a channel that has unread messages: another channel waits, and the others continue", () => {
    const wires = new Wires()
    for (let id = 0; id < maxChannelsPerLink; id++) wires.push(`full-${id}`, "unread")
    wires.run(() => false)
    const late = wires.push("late", "waits")
    const cancelled = wires.push("late", "taken back")
    wires.run(() => false)
    assert.isUndefined(late.outcome)
    cancelled.cancel?.()
    assert.strictEqual(wires.push("full-3", "goes on").outcome, "sent")
    wires.run(() => false)
    assert.deepStrictEqual(wires.came.get("full-3"), ["unread", "goes on"])
    wires.run((name) => name === "full-5")
    assert.strictEqual(late.outcome, "sent")
    assert.deepStrictEqual(wires.came.get("late"), ["waits"])
  })

  it("are freed at once if all messages were cancelled", () => {
    const wires = new Wires()
    const large = new Uint8Array(300_000)
    for (let id = 0; id < 3 * maxChannelsPerLink; id++) wires.push(`never-${id}`, "taken back", large).cancel?.()
    assert.strictEqual(wires.push("last", "comes").outcome, "sent")
    wires.run()
    assert.deepStrictEqual([...wires.came.keys()], ["last"])
  })

  it("deliver each message to its channel, in order, for any sequence of events", () => {
    property(4, (random: Random) => {
      const wires = new Wires()
      const sent = new Map<string, Array<string>>()
      const acts = [
        () => {
          const name = `channel-${random.int(random.pick([50, 3_000]))}`
          const text = `${name} ${sent.get(name)?.length ?? 0}`
          sent.set(name, [...(sent.get(name) ?? []), text])
          wires.push(name, text, utf8(text.padEnd(random.int(random.pick([0, 0, 0, 0, 100_000])))))
        },
        () => void wires.write(),
        () => void wires.arrive(),
        () => void wires.arrive(),
        () => void wires.comeBack(),
        () => void wires.read()
      ]
      for (let step = 0; step < 30_000; step++) random.pick(acts)()
      wires.run()
      assert.isAbove(sent.size, maxChannelsPerLink)
      assert.deepStrictEqual(Object.fromEntries(wires.came), Object.fromEntries(sent))
    })
  })
})
