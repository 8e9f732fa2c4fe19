import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import { PassThrough } from "node:stream"
import type { ByteStream } from "../../../src/sockets/internal/byteStream.ts"
import { type FrameSink, readIntoOf } from "../../../src/transport/internal/fastPath.ts"
import { Inbox } from "../../../src/sockets/internal/inbox.ts"
import { IncomingChannels, type Origin } from "../../../src/cluster/internal/link/incomingChannels.ts"
import { maxLent, minFreedBytes } from "../../../src/protocol/channel/lentMemory.ts"
import { frameCost } from "../../../src/protocol/channel/sendWindow.ts"
import { frameType } from "../../../src/protocol/wire/frames.ts"
import { dataHead } from "../../../src/protocol/wire/linkFrames.ts"

const remote = { transport: "test", text: "test://", host: Option.none() }

const data = (id: number, size: number, more = false): Buffer => {
  const head = dataHead(id, more)
  const frame = Buffer.alloc(4 + head.length + size, id)
  frame.writeUInt32BE(head.length + size)
  frame.set(head, 4)
  return frame
}

/** A frame without a message, which makes its chunk worth freeing. */
const padding = data(1, minFreedBytes).fill(frameType.heartbeat, 4)

/** Returns bytes in memory of their own, as sockets of Node emit them. */
const chunkOf = (...frames: ReadonlyArray<Uint8Array>): Buffer => {
  const joined = Buffer.concat(frames)
  const chunk = Buffer.from(new ArrayBuffer(joined.length))
  chunk.set(joined)
  return chunk
}

/** Opens an inbox that is read as a link reads it, on the arrival of each chunk. */
const open = Effect.fnUntraced(function* (exclusive: boolean) {
  const stream = new PassThrough()
  const inbox = new Inbox(stream as unknown as ByteStream, remote, exclusive)
  inbox.limitFrames(100_000)
  inbox.open()
  let messages: Array<Uint8Array> = []
  let origins: Array<Origin> = []
  const half = new IncomingChannels(
    1_000_000,
    exclusive,
    () => {},
    () => assert.fail("no channel was asked about"),
    (origin, message) => {
      origins.push(origin)
      messages.push(message)
    }
  )
  assert.isTrue(half.open(1, "one"))
  const frame: FrameSink["frame"] = (bytes, start, end, memory) => {
    if (bytes[start] !== frameType.data) return end
    assert.isUndefined(half.data(bytes, start, end, memory))
    return half.following(bytes, end, memory)
  }
  const reading = readIntoOf(inbox)?.({ frame, batchEnd: () => half.keepsChunk() })
  assert(reading !== undefined)
  yield* Effect.forkChild(reading, { startImmediately: true })
  const read = (...chunks: ReadonlyArray<Buffer>): ReadonlyArray<Uint8Array> => {
    messages = []
    origins = []
    for (const chunk of chunks) stream.emit("data", chunk)
    return messages
  }
  /** Releases a message. `lent`: whether the program only borrowed it. */
  const release = (index: number, lent: boolean): void =>
    origins[index]?.release((messages[index]?.length ?? 0) + frameCost, lent)
  return Object.assign(read, { release })
})

const isFilled = (bytes: Uint8Array, size: number): boolean =>
  bytes.length === size && bytes.every((byte) => byte === 1)

describe("the inbox of received bytes", () => {
  it.effect("frees a chunk whose messages were copied, which stay intact", () =>
    Effect.gen(function* () {
      const read = yield* open(true)
      const sizes = [60, 3_000, 100, 3_000, 60, 3_000, 3_000, 1, 3_000]
      const chunk = chunkOf(...sizes.map((size) => data(1, size)))
      const messages = read(chunk)
      assert.strictEqual(chunk.buffer.byteLength, 0)
      assert.lengthOf(messages, sizes.length)
      assert.isTrue(messages.every((bytes, index) => isFilled(bytes, sizes[index]!)))
    })
  )

  it.effect("frees a chunk that nearly fills its buffer, but not one that may share its buffer", () =>
    Effect.gen(function* () {
      const whole = chunkOf(data(1, 60), padding)
      const [memory, shared] = [new ArrayBuffer(whole.length + 20), new ArrayBuffer(whole.length * 2)]
      const read = yield* open(true)
      for (const each of [memory, shared]) {
        const chunk = Buffer.from(each, 0, whole.length)
        chunk.set(whole)
        assert.isTrue(isFilled(read(chunk)[0]!, 60))
      }
      assert.strictEqual(memory.byteLength, 0)
      assert.strictEqual(shared.byteLength, whole.length * 2, "Buffer puts small parts into shared memory")
    })
  )

  it.effect("keeps a chunk that contains a large message", () =>
    Effect.gen(function* () {
      const read = yield* open(true)
      const chunk = chunkOf(data(1, 20_000), data(1, 60))
      const [large, small] = read(chunk)
      assert.isAbove(chunk.buffer.byteLength, 0)
      assert.isTrue(isFilled(large!, 20_000) && isFilled(small!, 60))
    })
  )

  it.effect("frees a chunk that ends within a frame, unless its buffer is shared", () =>
    Effect.gen(function* () {
      const whole = data(1, 60)
      const read = yield* open(true)
      const [first, second] = [chunkOf(whole, padding, whole.subarray(0, 30)), chunkOf(whole.subarray(30), padding)]
      assert.isTrue(isFilled(read(first)[0]!, 60))
      assert.strictEqual(first.buffer.byteLength, 0)
      assert.isTrue(isFilled(read(second)[0]!, 60))
      assert.strictEqual(second.buffer.byteLength, 0)

      const shared = chunkOf(whole, whole, padding).subarray(whole.length)
      read(shared)
      assert.isAbove(shared.buffer.byteLength, 0)

      const others = yield* open(false)
      const chunk = chunkOf(whole, padding)
      others(chunk)
      assert.isAbove(chunk.buffer.byteLength, 0)
    })
  )

  it.effect("assembles a message from many chunks, and frees the large ones", () =>
    Effect.gen(function* () {
      const read = yield* open(true)
      const bytes = Buffer.concat([data(1, 60_000, true), data(1, 50_000, true), data(1, 40_000)])
      const chunks = [0, 30_000, 60_010, 60_011, 120_000, 149_000].map((from, index, all) =>
        chunkOf(bytes.subarray(from, all[index + 1] ?? bytes.length))
      )
      const messages = read(...chunks)
      assert.isTrue(isFilled(messages[0]!, 150_000))
      assert.isTrue(chunks.every((chunk) => chunk.buffer.byteLength < minFreedBytes))
    })
  )

  it.effect("lends messages to a program that releases them, and frees the chunk after the last one", () =>
    Effect.gen(function* () {
      const read = yield* open(true)
      read(chunkOf(data(1, 60)))
      read.release(0, true)
      const sizes = [60, 3_000, 20_000, 0]
      const chunk = chunkOf(...sizes.map((size) => data(1, size)))
      const messages = read(chunk)
      assert.isTrue(messages.every((bytes, index) => isFilled(bytes, sizes[index]!) && bytes.buffer === chunk.buffer))
      for (const index of [2, 0, 3]) read.release(index, true)
      assert.isTrue(isFilled(messages[1]!, 3_000))
      read.release(1, true)
      assert.strictEqual(chunk.buffer.byteLength, 0)
      const next = chunkOf(data(1, 60), padding)
      read(next)
      read.release(0, false)
      const kept = chunkOf(data(1, 60), padding)
      assert.isTrue(isFilled(read(kept)[0]!, 60))
      assert.deepStrictEqual(
        [next.buffer.byteLength, kept.buffer.byteLength],
        [0, 0],
        "messages are copied again after one was kept"
      )
    })
  )

  it.effect("frees the memory of an assembled message when it is released", () =>
    Effect.gen(function* () {
      const read = yield* open(true)
      read(chunkOf(data(1, 60)))
      read.release(0, true)
      const [message] = read(chunkOf(data(1, 60_000, true)), chunkOf(data(1, 50_000)))
      assert.isTrue(isFilled(message!, 110_000))
      read.release(0, true)
      assert.strictEqual(message!.buffer.byteLength, 0)
    })
  )

  it.effect("copies messages while borrowed ones occupy 1 MiB", () =>
    Effect.gen(function* () {
      const read = yield* open(true)
      read(chunkOf(data(1, 60)))
      read.release(0, true)
      const others = data(1, 90_000).fill(frameType.heartbeat, 4)
      const chunks = Array.from({ length: 20 }, () => chunkOf(data(1, 100), others))
      const messages = read(...chunks)
      const lent = chunks.filter(({ buffer }) => buffer.byteLength > 0)
      assert.strictEqual(lent.length, Math.ceil(maxLent / (chunks[0]?.buffer.byteLength ?? 0)))
      assert.isTrue(messages.length === 20 && messages.every((bytes) => isFilled(bytes, 100)))
    })
  )
})
