import type { NonEmptyReadonlyArray } from "effect/Array"
import { copied, written } from "../../protocol/channel/sentMemory.ts"
import type { OutboundFrame } from "../../transport/Transport.ts"
import type { ByteStream } from "./byteStream.ts"
import { isExitExpected, writeBetweenTurns } from "../../os/internal/expectedExit.ts"

/**
 * The size of a large slab, in bytes. A slab is a pooled buffer into which small frames are copied, so that they share
 * a write.
 */
const largeSlab = 65_536

/**
 * The size of a small write buffer, in bytes. It suits connections that send little at a time, such as a 14-byte
 * heartbeat.
 */
const smallSlab = 1_024

/**
 * The size of a medium write buffer, in bytes. It fits a list of about fifty peers, which is sent over all links at
 * once.
 */
const middleSlab = 8_192

/**
 * How many unused write buffers of each size the process keeps: 2 MiB of large, 256 KiB of medium and 128 KiB of small
 * ones.
 */
const maxLargeFree = 32
const maxMiddleFree = 32
const maxSmallFree = 128

/** Creates a pool of write buffers of one size, which keeps at most `max` unused ones. */
const pool = (size: number, max: number) => {
  const free: Array<Uint8Array> = []
  return {
    take: (): Uint8Array => free.pop() ?? Buffer.allocUnsafeSlow(size),
    release: (slab: Uint8Array): void => {
      if (free.length < max) free.push(slab)
    }
  }
}

const large = pool(largeSlab, maxLargeFree)
const middle = pool(middleSlab, maxMiddleFree)
const small = pool(smallSlab, maxSmallFree)

const poolFor = (bytes: number) => (bytes > middleSlab ? large : bytes > smallSlab ? middle : small)

/** Takes the smallest pooled write buffer that fits `bytes`, or else a large one. Its memory isn't zeroed. */
const takeSlab = (bytes: number): Uint8Array => poolFor(bytes).take()

/** Returns write buffers to their pools. Nothing may point into them any more. */
const releaseSlabs = (slabs: ReadonlyArray<Uint8Array>): void => {
  for (const slab of slabs) poolFor(slab.length).release(slab)
}

/**
 * The longest piece of a frame that is copied into a write buffer, in bytes. Longer ones are written without a copy.
 */
const maxCopied = 8_192
/** Replaces `maxCopied` for streams that copy each write anyway, such as WebSockets. */
const maxCopiedTwice = 16_384
const prefixLength = 4

type Batch = NonEmptyReadonlyArray<OutboundFrame>

/** A `send` that waits until its batch is accepted. */
export interface Waiter {
  readonly batch: Batch
  readonly accepted: () => void
  readonly refused: () => void
}

/**
 * The sending half of a connection. At most one write is in progress, and frames that are sent meanwhile are collected
 * for the next one. A peer that doesn't read therefore costs at most `highWaterMark` bytes plus one batch.
 */
export class Outbox {
  readonly #socket: ByteStream
  readonly #highWaterMark: number
  readonly #maxCopied: number
  #queue: Array<Uint8Array> = []
  #queued = 0
  #inFlight = 0
  #slab: Uint8Array | undefined
  /** The range of the current write buffer that is filled, but hasn't been added to `#queue` yet. */
  #start = 0
  #end = 0
  /** The write buffers that are full and queued. They return to their pool after the write. */
  #full: Array<Uint8Array> = []
  #closed = false
  /** The batches that are waiting for room. */
  readonly #waiting = new Set<Waiter>()
  /** Called once, when the write in progress is done. */
  #more: (() => void) | undefined

  constructor(socket: ByteStream, highWaterMark: number) {
    this.#socket = socket
    this.#highWaterMark = highWaterMark
    this.#maxCopied = socket.copies === true ? maxCopiedTwice : maxCopied
  }

  get closed(): boolean {
    return this.#closed
  }

  /**
   * Returns the longest frame body that can be accepted now, or -1 if there is no room. During a write, only bodies
   * short enough to be copied are accepted, and `more` is called once that write is done.
   */
  room(more: () => void): number {
    if (this.#closed) return -1
    const hasRoom = this.#hasRoom()
    if (hasRoom && this.#inFlight === 0) return Infinity
    this.#more = more
    return hasRoom ? this.#maxCopied : -1
  }

  /** Accepts the whole batch if there is room and no other sender waits for it. Returns whether it did. */
  trySend(batch: Batch): boolean {
    if (this.#waiting.size > 0 || !this.#hasRoom()) return false
    this.#take(batch)
    return true
  }

  wait(waiter: Waiter): void {
    this.#waiting.add(waiter)
  }

  forget(waiter: Waiter): void {
    this.#waiting.delete(waiter)
  }

  /** Refuses further batches, writes the accepted ones, and then closes the stream. */
  finish(): void {
    if (this.#closed) return
    this.#seal()
    const pieces = this.#queue
    this.#close()
    for (const piece of pieces) this.#socket.write(piece)
    this.#socket.end()
  }

  /**
   * Starts collecting batches while the process exits. The returned function writes them, closes the stream, and
   * reports whether they could be written immediately. TLS accepts only one write per turn of the event loop, and there
   * won't be another turn.
   */
  beginLastWrite(): () => boolean {
    const isFree = (this.#socket.encrypted === true ? this.#inFlight : (this.#socket.writableLength ?? 0)) === 0
    this.#socket.cork()
    return () => {
      const isComplete = this.#waiting.size === 0
      this.finish()
      this.#socket.uncork()
      return isFree && isComplete
    }
  }

  /** Refuses further batches and drops the unwritten ones. Called when the stream has ended. */
  abort(): void {
    if (!this.#closed) this.#close()
  }

  #close(): void {
    this.#closed = true
    this.#queue = []
    this.#full = []
    this.#slab = undefined
    this.#more = undefined
    const waiting = [...this.#waiting]
    this.#waiting.clear()
    for (const waiter of waiting) waiter.refused()
  }

  #hasRoom(): boolean {
    return this.#queued + this.#inFlight <= this.#highWaterMark
  }

  #take(batch: Batch): void {
    this.#slab ??= takeSlab(slabSizeFor(batch))
    for (const frame of batch) {
      if (frame instanceof Uint8Array) {
        this.#prefix(frame.length)
        this.#put(frame)
      } else this.#takeBodies(frame)
    }
    if (this.#inFlight > 0) return
    if (isExitExpected() && this.#socket.encrypted === true) writeBetweenTurns(this.#flushIfFree)
    else this.#flush()
  }

  readonly #flushIfFree = (): void => {
    if (this.#inFlight === 0) this.#flush()
  }

  /**
   * Queues several frames that share one header. Each is copied in a single step if the write buffer has room for it.
   */
  #takeBodies(frames: readonly [head: Uint8Array, ...bodies: NonEmptyReadonlyArray<Uint8Array>]): void {
    const head = frames[0]
    const before = prefixLength + head.length
    for (let index = 1; index < frames.length; index++) {
      const body = frames[index] as Uint8Array
      const slab = this.#slab
      const at = this.#end
      this.#prefix(head.length + body.length)
      if (body.length > this.#maxCopied || slab === undefined || slab.length - at < before + body.length) {
        this.#put(head)
        this.#put(body)
        continue
      }
      for (let byte = 0; byte < head.length; byte++) slab[at + prefixLength + byte] = head[byte] as number
      slab.set(body, at + before)
      this.#end = at + before + body.length
      this.#queued += head.length + body.length
      copied(body)
    }
  }

  #prefix(length: number): void {
    const slab = this.#reserve(prefixLength)
    const at = this.#end
    slab[at] = length >>> 24
    slab[at + 1] = length >>> 16
    slab[at + 2] = length >>> 8
    slab[at + 3] = length
    this.#end = at + prefixLength
    this.#queued += prefixLength
  }

  #put(bytes: Uint8Array): void {
    this.#queued += bytes.length
    if (bytes.length > this.#maxCopied) {
      this.#seal()
      this.#queue.push(bytes)
      return
    }
    if (bytes.length === 0) return
    this.#reserve(bytes.length).set(bytes, this.#end)
    this.#end += bytes.length
    copied(bytes)
  }

  #reserve(length: number): Uint8Array {
    if (this.#slab !== undefined && this.#slab.length - this.#end >= length) return this.#slab
    this.#seal()
    if (this.#slab !== undefined) this.#full.push(this.#slab)
    this.#start = 0
    this.#end = 0
    return (this.#slab = takeSlab(largeSlab))
  }

  #seal(): void {
    if (this.#slab === undefined || this.#end === this.#start) return
    this.#queue.push(this.#slab.subarray(this.#start, this.#end))
    this.#start = this.#end
  }

  #flush(): void {
    this.#seal()
    const pieces = this.#queue
    const last = pieces.length - 1
    if (last < 0) return
    const slabs = this.#full
    this.#inFlight = this.#queued
    this.#queue = []
    this.#queued = 0
    this.#full = []
    const done = (error?: Error | null) => {
      if (error !== undefined && error !== null) return
      for (const piece of pieces) written(piece)
      this.#written(slabs)
    }
    if (last > 0) this.#socket.cork()
    for (let index = 0; index < last; index++) this.#socket.write(pieces[index]!)
    this.#socket.write(pieces[last]!, done)
    if (last > 0) this.#socket.uncork()
  }

  #written(slabs: ReadonlyArray<Uint8Array>): void {
    this.#inFlight = 0
    releaseSlabs(slabs)
    if (this.#closed) return
    const more = this.#more
    this.#more = undefined
    more?.()
    if (this.#inFlight === 0) {
      if (this.#queued > 0) this.#flush()
      else this.#releaseSlab()
    }
    this.#admit()
  }

  /** Returns the write buffer to its pool, so that an idle connection doesn't keep one. */
  #releaseSlab(): void {
    if (this.#slab !== undefined) releaseSlabs([this.#slab])
    this.#slab = undefined
    this.#start = 0
    this.#end = 0
  }

  #admit(): void {
    for (const waiter of this.#waiting) {
      if (this.#closed || !this.#hasRoom()) return
      this.#waiting.delete(waiter)
      this.#take(waiter.batch)
      waiter.accepted()
    }
  }
}

/**
 * Returns the size of a batch including its length prefixes. It stops counting once the largest write buffer is needed
 * anyway.
 */
const slabSizeFor = (batch: Batch): number => {
  let bytes = 0
  for (const frame of batch) {
    if (frame instanceof Uint8Array) bytes += prefixLength + frame.length
    else
      for (let index = 1; index < frame.length; index++) bytes += prefixLength + frame[0].length + frame[index]!.length
    if (bytes > middleSlab) break
  }
  return bytes
}
