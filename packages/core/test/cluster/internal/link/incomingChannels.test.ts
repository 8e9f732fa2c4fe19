import { assert, describe, it } from "@effect/vitest"
import { survivors } from "@gc/harness/survivors"
import { UnclaimedChannels } from "../../../../src/cluster/internal/channel/unclaimedChannels.ts"
import { CreditAdvance } from "../../../../src/cluster/internal/channel/unreadMessages.ts"
import { IncomingChannels, type Origin } from "../../../../src/cluster/internal/link/incomingChannels.ts"
import { LentMemory, minFreedBytes } from "../../../../src/protocol/channel/lentMemory.ts"
import { frameCost } from "../../../../src/protocol/channel/sendWindow.ts"
import { concat, u32At } from "../../../../src/protocol/wire/bytes.ts"
import { prefixLength } from "../../../../src/protocol/wire/frameDecoder.ts"
import { dataHeadLength, frameType, withPrefix } from "../../../../src/protocol/wire/frames.ts"
import { property, type Random } from "../../../protocol/random.ts"

const size = 60

/** A chunk that is worth freeing, and begins with two messages on channel 1, filled with this value and the next one. */
const chunkOf = (value: number): Uint8Array => {
  const frame = (filling: number) => [0, 0, 0, dataHeadLength + size, frameType.data, 0, 1, 0, ...bytesOf(filling)]
  const chunk = new Uint8Array(minFreedBytes)
  chunk.set([...frame(value), ...frame(value + 1)])
  return chunk
}

const bytesOf = (value: number): ReadonlyArray<number> => Array.from({ length: size }, () => value)

/** The channels 1 to 3, their readers, and a record of all events. */
class Receiver {
  readonly heard: Array<unknown> = []
  readonly #together: boolean
  readonly #channels: IncomingChannels
  #unread: Array<readonly [origin: Origin, cost: number]> = []

  /** `together` is whether consecutive messages in a chunk are read together. */
  constructor(together: boolean, maxMessageSize: number) {
    this.#together = together
    const credit = (id: number, bytes: number): void => void this.heard.push(["credit", id, bytes])
    const drained = (id: number, messages: number): void => void this.heard.push(["drained", id, messages])
    this.#channels = new IncomingChannels(maxMessageSize, true, credit, drained, (origin, message) => {
      this.heard.push([origin.name, origin.isLent, message.length, message.at(0), message.at(-1)])
      this.#unread.push([origin, message.length + frameCost])
    })
    for (const id of [1, 2, 3]) this.#channels.open(id, `channel ${id}`)
  }

  /** Handles a chunk of complete DATA frames. Returns `false` for a violation. */
  read(bytes: Uint8Array): boolean {
    const chunk = bytes.slice()
    const memory = new LentMemory([chunk.buffer])
    for (let at = 0; at < chunk.length;) {
      const end = at + prefixLength + u32At(chunk, at)
      const wrong = this.#channels.data(chunk, at + prefixLength, end, memory)
      if (wrong !== undefined) {
        this.heard.push(wrong)
        return false
      }
      at = this.#together ? this.#channels.following(chunk, end, memory) : end
    }
    if (this.#channels.keepsChunk()) memory.keep()
    memory.end()
    return true
  }

  ask(id: number): void {
    this.heard.push(this.#channels.drain(id))
  }

  /** Releases a number of messages, which the program keeps or not. */
  release(count: number, lent: boolean): void {
    for (const [origin, cost] of this.#unread.splice(0, count)) origin.release(cost, lent)
  }
}

/** A chunk with messages on several channels, some of them in parts. */
const someData = (random: Random): Uint8Array => {
  // Most messages fit into the window.
  const sizes = random.pick([[0, 60], [960], [0, 192, 960, 4_032], [4_032, 16_320, 65_536], [0, 65_472]])
  const ids = random.pick([[1], [1, 2, 3]])
  const frames = random.list(40, () => {
    const id = random.pick(ids)
    const data = new Uint8Array(dataHeadLength + random.pick(sizes)).fill(random.int(255))
    data.set([frameType.data, 0, id, random.int(20) === 0 ? 1 : 0])
    return withPrefix(data)
  })
  return concat(...frames)
}

describe("incoming channels", () => {
  it("give the same results whether a chunk's messages are read together or one by one", () => {
    property(60, (random) => {
      const maxMessageSize = random.pick([1_000, 100_000, 10_000_000])
      const [together, oneByOne] = [true, false].map((way) => new Receiver(way, maxMessageSize)) as [Receiver, Receiver]
      for (let turn = 0; turn < 20; turn++) {
        const chunk = someData(random)
        const [count, lent, asked] = [random.int(60), random.bool(), random.int(30)]
        const ended = [together, oneByOne].map((receiver) => {
          const goesOn = receiver.read(chunk)
          receiver.release(count, lent)
          if (asked <= 3) receiver.ask(asked)
          return !goesOn
        })
        assert.deepStrictEqual(together.heard, oneByOne.heard)
        if (ended.includes(true)) return
      }
    })
  })

  it("lend each message without a copy, also if several chunks were read together", () => {
    const arrived: Array<readonly [origin: Origin, message: Uint8Array]> = []
    const nothing = () => {}
    const channels = new IncomingChannels(1_000, true, nothing, nothing, (origin, message) => {
      arrived.push([origin, message])
    })
    channels.open(1, "bytes")
    const read = (chunk: Uint8Array, index: number, memory: LentMemory): void => {
      const start = index * (prefixLength + dataHeadLength + size) + prefixLength
      assert.isUndefined(channels.data(chunk, start, start + dataHeadLength + size, memory))
    }
    const first = chunkOf(1)
    read(first, 0, new LentMemory([first.buffer as ArrayBuffer]))
    arrived.pop()?.[0].release(size + frameCost, true)
    const chunks = [chunkOf(3), chunkOf(5)]
    const buffers = chunks.map(({ buffer }) => buffer as ArrayBuffer)
    const memory = new LentMemory(buffers)
    for (const index of [0, 1]) for (const chunk of chunks) read(chunk, index, memory)
    memory.end()
    assert.deepStrictEqual(
      arrived.map(([, message]) => [buffers.indexOf(message.buffer as ArrayBuffer), ...message]),
      [
        [0, ...bytesOf(3)],
        [1, ...bytesOf(5)],
        [0, ...bytesOf(4)],
        [1, ...bytesOf(6)]
      ]
    )
    for (const [origin] of arrived) origin.release(size + frameCost, true)
    assert.deepStrictEqual(
      buffers.map(({ byteLength }) => byteLength),
      [0, 0]
    )
  })

  it("get their credit and their chunk back from a channel that has been closed since it borrowed a message", () => {
    const nothing = () => {}
    const unclaimed = new UnclaimedChannels(new CreditAdvance(), nothing)
    let isOpen = true
    let drained = 0
    const channels = new IncomingChannels(
      1_000,
      true,
      nothing,
      () => drained++,
      (origin, message) =>
        isOpen
          ? origin.release(size + frameCost, true)
          : unclaimed.add("bytes", "a@host", message, origin, undefined, 0)
    )
    channels.open(1, "bytes")
    for (const chunk of [chunkOf(1), chunkOf(3)]) {
      const memory = new LentMemory([chunk.buffer as ArrayBuffer])
      assert.isUndefined(channels.data(chunk, prefixLength, prefixLength + dataHeadLength + size, memory))
      memory.end()
      channels.drain(1)
      assert.deepStrictEqual([drained, chunk.length], [isOpen ? 1 : 2, 0])
      isOpen = false
    }
  })

  it("release a chunk once its messages are released, even if something else referred to it", async () => {
    const origins: Array<Origin> = []
    const nothing = () => {}
    let drained = 0
    const channels = new IncomingChannels(
      1_000,
      true,
      nothing,
      () => drained++,
      (origin) => void origins.push(origin)
    )
    const read = (id: number): void => {
      const chunk = chunkOf(1)
      chunk[prefixLength + 2] = id
      const memory = new LentMemory([chunk.buffer as ArrayBuffer])
      assert.isUndefined(channels.data(chunk, prefixLength, prefixLength + dataHeadLength + size, memory))
      memory.keep()
      memory.end()
      chunks.push(new WeakRef(chunk.buffer))
      origins.pop()?.release(size + frameCost, true)
    }
    const chunks: Array<WeakRef<ArrayBufferLike>> = []
    const ids = Array.from({ length: 100 }, (_, index) => index + 1)
    for (const id of ids) channels.open(id, `channel ${id}`)
    // The first message of a channel is copied, the second one borrowed.
    for (const id of [...ids, ...ids]) read(id)
    assert.isAtMost(await survivors(chunks), 5)
    for (const id of ids) channels.drain(id)
    assert.strictEqual(drained, ids.length)
  })
})
