import { assert, describe, it } from "@effect/vitest"
import { isDeepStrictEqual } from "node:util"
import { Outbox } from "../../../src/sockets/internal/outbox.ts"
import { compactCodec } from "../../../src/protocol/channel/compactCodec.ts"
import { type DataFrames, type Outgoing, SendWindow } from "../../../src/protocol/channel/sendWindow.ts"
import { keepOnceWritten, reuseOnceWritten, written } from "../../../src/protocol/channel/sentMemory.ts"
import { dataHeadLength } from "../../../src/protocol/wire/frames.ts"
import { outgoingOf } from "../../protocol/channel/sendModel.ts"
import { property, type Random } from "../../protocol/random.ts"

const codec = compactCodec({ _tag: "Array", item: { _tag: "Text" } })

const lengths = [1, 70, 3_000, 8_170, 8_200, 12_000, 16_384, 40_000, 65_528, 65_536, 70_000, 200_000]

/** Encodes a random message. */
const anyMessage = (random: Random) => {
  const letter = random.pick(["a", "b", "c", "d", "ä", "€"])
  const texts = random.list(3, () => letter.repeat(random.pick(lengths)))
  return codec.encode(texts) ?? assert.fail("it has no compact form")
}

/**
 * An outbox over a stream that reads its bytes only when the test drains it, as a socket does. `messages` parses the
 * written messages of one channel.
 */
const makeEnd = () => {
  let pending: Array<() => void> = []
  const bytes: Array<Uint8Array> = []
  const stream = {
    cork: () => {},
    uncork: () => {},
    write: (piece: Uint8Array, done?: () => void) => {
      pending.push(() => {
        bytes.push(new Uint8Array(piece))
        done?.()
      })
    }
  }
  const drain = (): void => {
    const writes = pending
    pending = []
    for (const write of writes) write()
  }
  const messages = (): ReadonlyArray<Buffer> => {
    const all = Buffer.concat(bytes)
    const whole: Array<Buffer> = []
    let parts: Array<Buffer> = []
    for (let at = 0; at < all.length;) {
      const end = at + 4 + all.readUInt32BE(at)
      parts.push(all.subarray(at + 4 + dataHeadLength, end))
      if (all[at + 4 + 3] === 0) {
        whole.push(Buffer.concat(parts))
        parts = []
      }
      at = end
    }
    return whole
  }
  return {
    outbox: new Outbox(stream as never, 262_144),
    drain,
    messages,
    isIdle: () => pending.length === 0
  }
}

type End = ReturnType<typeof makeEnd>

/** Moves the next frames of a window into an outbox. */
const move = (window: SendWindow<Outgoing>, { drain, outbox }: End): void => {
  const frames: Array<DataFrames | Uint8Array> = []
  if (window.fill(frames, 65_536) === 0) return
  while (!outbox.trySend(frames as never)) drain()
}

const newWindow = () => new SendWindow<Outgoing>(1, () => {})

describe("the memory of a sent message", () => {
  it("is reused once the whole message was written", () => {
    for (const length of [16_384, 40_000, 65_540, 150_000]) {
      const end = makeEnd()
      const window = newWindow()
      const memories = Array.from({ length: 20 }, () => {
        const message = codec.encode(["x".repeat(length)]) ?? assert.fail()
        reuseOnceWritten(message)
        window.push(outgoingOf(message))
        window.grant(length + 1_000)
        while (window.queued > 0) move(window, end)
        while (!end.isIdle()) end.drain()
        return message.buffer
      })
      assert.strictEqual(new Set(memories).size, 1, `memories of messages of ${length} bytes`)
    }
  })

  it("is still reused after a message that is too large for the pool", () => {
    const send = (length: number): ArrayBufferLike => {
      const message = codec.encode(["x".repeat(length)]) ?? assert.fail()
      reuseOnceWritten(message)
      written(message)
      return message.buffer
    }
    const memory = send(20_000)
    send(3_000_000)
    assert.strictEqual(send(20_000), memory)
  })

  it("is never reused before all of it was written", () => {
    property(60, (random) => {
      const end = makeEnd()
      const window = newWindow()
      const sent: Array<Buffer> = []
      for (let left = 40; left > 0; left--) {
        const message = anyMessage(random)
        sent.push(Buffer.from(message))
        reuseOnceWritten(message)
        window.push(outgoingOf(message))
        window.grant(random.int(300_000))
        if (random.bool()) move(window, end)
        if (random.int(3) === 0) end.drain()
      }
      window.grant(0xffff_ffff)
      while (window.queued > 0) move(window, end)
      while (!end.isIdle()) end.drain()
      assert.isTrue(isDeepStrictEqual(end.messages(), sent), "all messages are unchanged")
    })
  })

  it("is not reused if the message is sent again over another link", () => {
    const [old, next] = [makeEnd(), makeEnd()]
    const message = codec.encode(["x".repeat(150_000)]) ?? assert.fail()
    const expected = Buffer.from(message)
    const [oldWindow, nextWindow] = [newWindow(), newWindow()]
    reuseOnceWritten(message)
    oldWindow.push(outgoingOf(message))
    move(oldWindow, old)
    for (const { messages } of oldWindow.takeUnsent()) {
      messages.forEach(keepOnceWritten)
      nextWindow.push(outgoingOf(...messages))
    }
    while (nextWindow.queued > 0) move(nextWindow, next)
    while (!old.isIdle()) old.drain()
    for (let count = 0; count < 4; count++) codec.encode(["y".repeat(150_000)])
    while (!next.isIdle()) next.drain()
    assert.isTrue(isDeepStrictEqual(next.messages(), [expected]))
  })
})
