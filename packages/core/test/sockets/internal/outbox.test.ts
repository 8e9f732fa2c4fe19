import { assert, describe, it } from "@effect/vitest"
import type { OutboundFrame } from "../../../src/transport/Transport.ts"
import type { NonEmptyReadonlyArray } from "effect/Array"
import { Duplex } from "node:stream"
import { onTestFinished } from "vitest"
import { expectExit } from "../../../src/os/internal/expectedExit.ts"
import { Outbox } from "../../../src/sockets/internal/outbox.ts"

/** Returns a frame whose bytes depend on its number, so that each lost or changed byte shows. */
const numbered = (number: number, length: number): Uint8Array =>
  Uint8Array.from({ length }, (_, index) => (number * 31 + index * 7) & 0xff)

/** Returns a frame as on the wire: `length u32 | frame`. */
const onWire = (frame: Uint8Array): Buffer => {
  const prefix = Buffer.alloc(4)
  prefix.writeUInt32BE(frame.length)
  return Buffer.concat([prefix, frame])
}

/** A stream that records its writes. The test completes them with `drain`. */
const slowStream = () => {
  const written: Array<Buffer> = []
  let done: Array<() => void> = []
  const stream = new Duplex({
    read: () => {},
    write: (chunk, _encoding, callback) => {
      written.push(Buffer.from(chunk))
      done.push(callback)
    },
    writev: (chunks, callback) => {
      written.push(Buffer.concat(chunks.map(({ chunk }) => chunk as Buffer)))
      done.push(callback)
    }
  })
  const drain = async (): Promise<void> => {
    const callbacks = done
    done = []
    for (const callback of callbacks) callback()
    await new Promise((resolve) => setImmediate(resolve))
  }
  return { stream, written, drain }
}

const sendAll = (outbox: Outbox, frame: NonEmptyReadonlyArray<OutboundFrame>): number => {
  let count = 0
  while (outbox.trySend(frame)) count++
  return count
}

const allOf = (frames: ReadonlyArray<Uint8Array>): Buffer => Buffer.concat(frames.map(onWire))

describe("the outbox of a process that is expected to exit", () => {
  const expecting = (encrypted: boolean) => {
    expectExit(true)
    onTestFinished(() => expectExit(false))
    const { stream, written } = slowStream()
    return { written, outbox: new Outbox(Object.assign(stream, { encrypted }), 1_000) }
  }
  const frames = [numbered(1, 10), numbered(2, 10)] as const

  it("combines writes to an encrypted stream, and flushes them before any setImmediate callback", async () => {
    const { outbox, written } = expecting(true)
    await new Promise((resolve) => setTimeout(resolve))
    const atImmediate = new Promise((resolve) => setImmediate(() => resolve([...written])))
    for (const frame of frames) outbox.trySend([frame])
    assert.deepStrictEqual(written, [])
    assert.deepStrictEqual(await atImmediate, [allOf(frames)])
  })

  it("includes the waiting frames in its last write before the exit", () => {
    const { outbox, written } = expecting(true)
    outbox.trySend([frames[0]])
    const write = outbox.beginLastWrite()
    outbox.trySend([frames[1]])
    assert.deepStrictEqual([write(), written], [true, [allOf(frames)]])
  })

  it("writes to a plain stream immediately, and reports an unfinished write at the exit", () => {
    const { outbox, written } = expecting(false)
    outbox.trySend([frames[0]])
    assert.lengthOf(written, 1)
    assert.isFalse(outbox.beginLastWrite()())
  })
})

describe("the outbox of a stream", () => {
  for (const length of [60, 4096, 8192, 8193, 65_536]) {
    it(`accepts at most its high water mark and one batch of ${length} bytes`, async () => {
      const { stream, drain, written } = slowStream()
      const outbox = new Outbox(stream, 262_144)
      const frames = sendAll(outbox, [numbered(1, length)])
      const held = frames * (length + 4)
      assert.isAbove(held, 262_144)
      assert.isAtMost(held, 262_144 + length + 4)
      for (let round = 0; round < 4; round++) await drain()
      assert.strictEqual(Buffer.concat(written).length, held)
      assert.isTrue(outbox.trySend([numbered(2, length)]))
    })
  }

  it("gathers small frames of several batches during a write", async () => {
    const { stream, drain, written } = slowStream()
    const outbox = new Outbox(stream, 262_144)
    const frames = Array.from({ length: 1000 }, (_, number) => numbered(number, 60))
    for (const frame of frames) outbox.trySend([frame])
    await drain()
    await drain()
    assert.strictEqual(written.length, 2)
    assert.isTrue(Buffer.concat(written).equals(allOf(frames)))
  })

  it("has no room while more than its high water mark is unwritten, also between two writes", async () => {
    const { stream, drain } = slowStream()
    const outbox = new Outbox(stream, 262_144)
    assert.strictEqual(outbox.room(assert.fail), Infinity)
    const small = numbered(1, 60)
    outbox.trySend([small])
    outbox.trySend([small, ...Array.from({ length: 5_000 }, () => small)])
    const rooms: Array<number> = []
    const more = (): void => void rooms.push(outbox.room(more))
    more()
    await drain()
    await drain()
    assert.deepStrictEqual(rooms, [-1, -1, Infinity])
  })

  it("does not copy large bodies", async () => {
    const chunks: Array<Uint8Array> = []
    const stream = new Duplex({
      read: () => {},
      write: (chunk, _encoding, callback) => {
        chunks.push(chunk)
        callback()
      }
    })
    const outbox = new Outbox(stream, 262_144)
    const body = Buffer.from(numbered(3, 30_000))
    outbox.trySend([[numbered(1, 4), body], numbered(2, 8)])
    await new Promise((resolve) => setImmediate(resolve))
    assert.isTrue(chunks.some((chunk) => chunk.buffer === body.buffer && chunk.byteOffset === body.byteOffset))
    assert.isTrue(Buffer.concat(chunks).equals(allOf([Buffer.concat([numbered(1, 4), body]), numbered(2, 8)])))
  })

  it("copies longer bodies if the stream copies its writes anyway", () => {
    const inPlace = (copies: boolean, length: number): boolean => {
      const chunks: Array<Uint8Array> = []
      const stream = new Duplex({
        read: () => {},
        write: (chunk, _encoding, callback) => {
          chunks.push(chunk)
          callback()
        }
      })
      const body = numbered(3, length)
      new Outbox(Object.assign(stream, { copies }), 262_144).trySend([[numbered(1, 4), body]])
      assert.strictEqual(
        chunks.reduce((sum, chunk) => sum + chunk.length, 0),
        length + 8
      )
      return chunks.some((chunk) => chunk.buffer === body.buffer)
    }
    assert.deepStrictEqual(
      [8_192, 8_193, 16_384, 16_385].map((length) => inPlace(false, length)),
      [false, true, true, true]
    )
    assert.deepStrictEqual(
      [8_192, 8_193, 16_384, 16_385].map((length) => inPlace(true, length)),
      [false, false, false, true]
    )
  })

  it("uses the smallest pooled buffer that has room for the batch", async () => {
    const chunks: Array<Buffer> = []
    const stream = new Duplex({
      read: () => {},
      write: (chunk: Buffer, _encoding, callback) => {
        chunks.push(chunk)
        callback()
      }
    })
    const outbox = new Outbox(stream, 262_144)
    for (const length of [10, 1020, 1021, 8188, 8189, 10]) {
      outbox.trySend([numbered(1, length)])
      await new Promise((resolve) => setImmediate(resolve))
    }
    assert.deepStrictEqual(
      chunks.map(({ length }) => length),
      [14, 1024, 1025, 8192, 8193, 14]
    )
    assert.deepStrictEqual(
      chunks.map(({ buffer }) => buffer.byteLength),
      [1024, 1024, 8192, 8192, 65_536, 1024]
    )
  })

  it("reuses a pooled buffer only after its bytes were written", async () => {
    const { stream, drain, written } = slowStream()
    const other = slowStream()
    const outbox = new Outbox(stream, 262_144)
    const neighbour = new Outbox(other.stream, 262_144)
    const frames: Array<Uint8Array> = []
    const neighbours: Array<Uint8Array> = []
    for (let number = 0; number < 3000; number++) {
      const frame = numbered(number, 1 + ((number * 37) % 3000))
      if (outbox.trySend([frame])) frames.push(frame)
      else await drain()
      if (neighbour.trySend([frame])) neighbours.push(frame)
      else await other.drain()
    }
    for (let round = 0; round < 4; round++) {
      await drain()
      await other.drain()
    }
    assert.isTrue(Buffer.concat(written).equals(allOf(frames)))
    assert.isTrue(Buffer.concat(other.written).equals(allOf(neighbours)))
  })

  it("accepts large bodies only between writes, and notifies the sender when it has room", async () => {
    const { drain, stream } = slowStream()
    const outbox = new Outbox(stream, 100_000)
    const notified: Array<string> = []
    const room = (what: string) => outbox.room(() => notified.push(what))
    assert.strictEqual(room("never"), Infinity)
    outbox.trySend([numbered(1, 10)])
    assert.strictEqual(room("small"), 8_192)
    outbox.trySend([numbered(2, 100_000)])
    assert.strictEqual(room("none"), -1)
    assert.deepStrictEqual(notified, [])
    await drain()
    await drain()
    assert.deepStrictEqual(notified, ["none"])
    assert.strictEqual(room("never"), Infinity)
    outbox.abort()
    assert.strictEqual(room("never"), -1)
    assert.deepStrictEqual(notified, ["none"])
  })

  it("writes the accepted frames when it finishes, and refuses others", async () => {
    const { stream, drain, written } = slowStream()
    const outbox = new Outbox(stream, 1000)
    const frames = [numbered(1, 900), numbered(2, 900)]
    for (const frame of frames) assert.isTrue(outbox.trySend([frame]))
    let refused = 0
    outbox.wait({ batch: [numbered(3, 5)], accepted: () => assert.fail(), refused: () => refused++ })
    outbox.finish()
    assert.strictEqual(refused, 1)
    assert.isTrue(outbox.closed)
    for (let round = 0; round < 3; round++) await drain()
    assert.isTrue(Buffer.concat(written).equals(allOf(frames)))
    assert.isTrue(stream.writableFinished)
  })
})
