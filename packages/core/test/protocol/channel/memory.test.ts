import { describe, expect, it } from "vitest"
import { ValueWriter } from "../../../src/protocol/channel/valueWriter.ts"
import { LentMemory, maxLent, minFreedBytes } from "../../../src/protocol/channel/lentMemory.ts"
import { Pieces, Slab } from "../../../src/protocol/channel/messageMemory.ts"
import { worthSending } from "../../../src/protocol/channel/sendWindow.ts"
import {
  copied,
  copyOfBytes,
  giveMemory,
  keepOnceWritten,
  maxShared,
  reuseOnceWritten,
  takeMemory,
  written
} from "../../../src/protocol/channel/sentMemory.ts"

const isFreed = (buffer: ArrayBufferLike): boolean => buffer.byteLength === 0

describe("the memory of received chunks that readers borrow", () => {
  it("is freed once its frames are processed and its last message is released", () => {
    const buffer = new ArrayBuffer(minFreedBytes)
    const lending = { bytes: 0 }
    const memory = new LentMemory([buffer], lending)
    expect([memory.lend(10), memory.lend(20)]).toEqual([true, true])
    memory.end()
    memory.giveBack(10)
    expect([isFreed(buffer), lending.bytes]).toEqual([false, minFreedBytes])
    memory.giveBack(20)
    expect([isFreed(buffer), lending.bytes]).toEqual([true, 0])
  })

  it("is left to the garbage collector if it is small, but still counts as lent", () => {
    const buffer = new ArrayBuffer(minFreedBytes - 1)
    const lending = { bytes: 0 }
    const memory = new LentMemory([buffer], lending)
    memory.lend(10)
    memory.end()
    expect(lending.bytes).toBe(minFreedBytes - 1)
    memory.giveBack(10)
    expect([isFreed(buffer), lending.bytes]).toEqual([false, 0])
  })

  it("is not freed before its frames are processed", () => {
    const buffer = new ArrayBuffer(minFreedBytes)
    const memory = new LentMemory([buffer])
    memory.lend(10)
    memory.giveBack(10)
    expect(isFreed(buffer)).toBe(false)
    memory.end()
    expect(isFreed(buffer)).toBe(true)
  })

  it("stays allocated if something else still points into it", () => {
    const buffer = new ArrayBuffer(minFreedBytes)
    const memory = new LentMemory([buffer])
    memory.keep()
    memory.end()
    expect(isFreed(buffer)).toBe(false)
  })

  it("is limited to 1 MiB per connection, and counts a chunk only once for all its messages", () => {
    const lending = { bytes: 0 }
    const first = new LentMemory([new ArrayBuffer(maxLent - 1), new ArrayBuffer(1)], lending)
    const second = new LentMemory([new ArrayBuffer(1)], lending)
    expect([first.lend(1), second.lend(1), first.lend(1)]).toEqual([true, false, true])
    first.giveBack(2)
    expect(second.lend(1)).toBe(true)
    second.giveBack(1)
  })

  it("returns the right ArrayBuffer from bufferOf when chunks alternate", () => {
    const memory = new LentMemory([])
    const [one, other] = [new Uint8Array(1), new Uint8Array(1)]
    for (const chunk of [one, one, other, one]) expect(memory.bufferOf(chunk)).toBe(chunk.buffer)
  })
})

describe("small unread messages", () => {
  it("are copied next to each other into shared buffers of 8 KiB", () => {
    const slab = new Slab()
    const copies = [1, 2, 3, 4, 5].map((fill) => slab.copy(new Uint8Array(2_050).fill(fill), 2, 2_050))
    expect(copies.map(({ byteOffset }) => byteOffset)).toEqual([0, 2_048, 4_096, 6_144, 0])
    expect(copies.map((copy) => [...new Set(copy)])).toEqual([[1], [2], [3], [4], [5]])
  })
})

describe("the pieces of a message", () => {
  it("are joined in order even if many small ones add up to more than a frame", () => {
    const pieces = new Pieces({ recycles: false, keepsChunk: false })
    const message = Uint8Array.from({ length: 70_000 }, (_, index) => index % 251)
    for (let at = 0; at < message.length; at += 10_000) pieces.add(message, at, at + 10_000)
    expect(Buffer.compare(pieces.take(), message)).toBe(0)
  })

  it.for([true, false])("have their buffers freed after joining only if the link recycles memory: %s", (recycles) => {
    const memory = { recycles, keepsChunk: false }
    const pieces = new Pieces(memory)
    const own = new Uint8Array(worthSending)
    const shared = new Uint8Array(new SharedArrayBuffer(worthSending))
    const chunk = new Uint8Array(worthSending + 8)
    pieces.add(own, 0, worthSending)
    pieces.add(shared, 0, worthSending)
    expect(memory.keepsChunk).toBe(false)
    pieces.add(chunk, 8, chunk.length)
    expect(memory.keepsChunk).toBe(true)
    expect(pieces.take().length).toBe(3 * worthSending)
    expect([own, shared, chunk].map(({ buffer }) => isFreed(buffer))).toEqual([recycles, false, false])
  })
})

describe("the memory of a sent message", () => {
  const messageOf = (length: number) => {
    const message = new Uint8Array(length)
    reuseOnceWritten(message)
    return message
  }
  const isReused = ({ buffer, length }: Uint8Array): boolean => takeMemory(length).buffer === buffer

  it("is reused once all its pieces are written or copied, and only once", () => {
    const message = messageOf(worthSending + 10)
    copied(message.subarray(0, 10))
    written(message.subarray(0, worthSending))
    expect(isReused(message)).toBe(false)
    copied(message.subarray(worthSending))
    expect(isReused(message)).toBe(true)
    written(message)
    expect(isReused(message)).toBe(false)
  })

  it("is not reused if it is in a buffer shared by small messages, or is sent again", () => {
    for (const message of [messageOf(maxShared), messageOf(maxShared + 1)]) {
      if (message.length > maxShared) keepOnceWritten(message)
      written(message)
      expect(isReused(message)).toBe(false)
    }
  })

  it("is still reused if only a small part of it is sent again", () => {
    const message = messageOf(maxShared + 1)
    keepOnceWritten(message.subarray(0, maxShared))
    written(message)
    expect(isReused(message)).toBe(true)
  })

  it("is reused for a message of at least half its size", () => {
    const memory = Buffer.allocUnsafeSlow(40_000)
    giveMemory(memory)
    expect([40_001, 19_999, 20_000].map((size) => takeMemory(size) === memory)).toEqual([false, false, true])
  })

  it.for([
    [64, 100],
    [2, 1024 * 1024],
    [1, 2 * 1024 * 1024]
  ] as const)("is pooled for %i messages of %i bytes, and the oldest is freed beyond that", ([count, size]) => {
    const all = Array.from({ length: count + 1 }, () => Buffer.allocUnsafeSlow(size))
    for (const memory of all) giveMemory(memory)
    expect(all.map(({ buffer }) => isFreed(buffer))).toEqual(all.map((_, index) => index === 0))
    for (const memory of all.slice(1).toReversed()) expect(takeMemory(size) === memory).toBe(true)
  })

  it("is freed at once if it exceeds 2 MiB, and displaces no other", () => {
    const [small, large] = [Buffer.allocUnsafeSlow(100), Buffer.allocUnsafeSlow(2 * 1024 * 1024 + 1)]
    giveMemory(small)
    giveMemory(large)
    expect([isFreed(large.buffer), takeMemory(100) === small]).toEqual([true, true])
  })

  it.for([1, maxShared, maxShared + 1])(
    "holds a copy of the app's %i bytes, which only has a buffer to itself if it is large",
    (length) => {
      const pooled = Buffer.allocUnsafeSlow(length + 1)
      giveMemory(pooled)
      const bytes = new Uint8Array(length).fill(7)
      const copy = copyOfBytes(bytes)
      bytes.fill(0)
      expect([copy.length, copy.every((byte) => byte === 7)]).toEqual([length, true])
      expect(copy.buffer === pooled.buffer).toBe(length > maxShared)
    }
  )
})

describe("the buffer of a message that is being encoded", () => {
  const written = (...lengths: ReadonlyArray<number>) => {
    const writer = new ValueWriter()
    writer.begin()
    for (const length of lengths) writer.text("x".repeat(length))
    return writer.take()
  }

  it("returns to the pool when the message outgrows it", () => {
    const memory = Buffer.allocUnsafeSlow(50_000)
    giveMemory(memory)
    written(40_000, 100_000)
    expect(takeMemory(memory.length) === memory).toBe(true)
  })

  it("returns to the pool if the message is abandoned", () => {
    const memory = Buffer.allocUnsafeSlow(50_000)
    giveMemory(memory)
    const writer = new ValueWriter()
    writer.begin()
    writer.text("x".repeat(40_000))
    writer.begin()
    expect(takeMemory(memory.length) === memory).toBe(true)
  })

  it("grows to twice the needed size, so that the message is seldom copied", () => {
    const { buffer, length } = written(1_000_000, 1_500_000)
    expect(buffer.byteLength).toBeGreaterThanOrEqual(2 * length)
  })
})
