/**
 * The memory of received messages.
 *
 * When a lot of memory outside the heap becomes garbage, V8 collects its whole heap again and again. gc therefore
 * copies small unread messages into shared slabs, so that it can release the socket's buffers immediately. `consume`
 * and typed channels need no copy, because they read messages in place (see `lentMemory.ts`).
 */
import { concat, uninitialized } from "../wire/bytes.ts"
import { worthSending } from "./sendWindow.ts"
import { dataHeadLength, maxPayload } from "../wire/frames.ts"

/**
 * The size of a slab, in bytes. A slab is a buffer that the small unread messages of a channel share, so an app that
 * keeps one byte message holds on to its whole slab.
 */
const slabBytes = 8 * 1024

/** The largest received message that is copied into a shared slab, in bytes. */
export const maxPacked = 2 * 1024

/** The largest array whose bytes V8 stores in its own heap, in bytes. Such an array is the cheapest copy. */
export const maxInHeap = 64

/** Tracks whether the memory in which a link's frames arrive can be freed or reused. */
export interface FrameMemory {
  /**
   * Whether frames come from a `FrameDecoder` whose chunks no other code uses. Their memory is then freed at once,
   * because garbage outside of the heap makes V8 collect the whole heap again and again.
   */
  readonly recycles: boolean
  /** Set when a kept message or piece points into a received chunk, which must then not be reused. */
  keepsChunk: boolean
}

/**
 * Whether the frame whose payload begins at `start` has a buffer to itself. In a shared chunk, a length prefix would
 * precede it.
 */
export const hasOwnMemory = (bytes: Uint8Array, start: number): boolean =>
  bytes.byteOffset === 0 && start <= dataHeadLength

/** Frees the memory of bytes that nothing refers to any more. */
const freeMemory = (bytes: Uint8Array): void => {
  if (bytes.buffer instanceof ArrayBuffer) bytes.buffer.transfer(0)
}

/**
 * Stores small messages of one channel side by side. Allocating memory for each would take longer than all other work
 * of receiving it.
 */
export class Slab {
  #bytes = new Uint8Array(0)
  #used = 0

  /** Copies the bytes from `start` to `end`. */
  copy(bytes: Uint8Array, start: number, end: number): Uint8Array {
    const length = end - start
    if (this.#bytes.length - this.#used < length) {
      this.#bytes = uninitialized(slabBytes)
      this.#used = 0
    }
    const at = this.#used
    this.#bytes.set(bytes.subarray(start, end), at)
    this.#used += length
    return new Uint8Array(this.#bytes.buffer, at, length)
  }
}

/**
 * Collects the pieces of an unfinished message. Small pieces are copied together, so that they don't keep large buffers
 * alive.
 */
export class Pieces {
  readonly #memory: FrameMemory
  #pieces: Array<Uint8Array> = []
  /** The frames whose buffers only this message uses, so that they can be freed once its pieces are joined. */
  #own: Array<Uint8Array> = []
  #tail: Uint8Array | undefined
  #tailSize = 0

  constructor(memory: FrameMemory) {
    this.#memory = memory
  }

  add(bytes: Uint8Array, start: number, end: number): void {
    const piece = bytes.subarray(start, end)
    if (piece.length >= worthSending) {
      this.#closeTail()
      this.#pieces.push(piece)
      if (hasOwnMemory(bytes, start)) this.#own.push(bytes)
      else this.#memory.keepsChunk = true
      return
    }
    if (this.#tailSize + piece.length > maxPayload) this.#closeTail()
    this.#tail ??= new Uint8Array(maxPayload)
    this.#tail.set(piece, this.#tailSize)
    this.#tailSize += piece.length
  }

  #closeTail(): void {
    if (this.#tail !== undefined) this.#pieces.push(this.#tail.slice(0, this.#tailSize))
    this.#tail = undefined
    this.#tailSize = 0
  }

  /** Returns the complete message. */
  take(): Uint8Array {
    this.#closeTail()
    const message = concat(...this.#pieces)
    this.#pieces = []
    if (this.#memory.recycles) for (const frame of this.#own) freeMemory(frame)
    this.#own = []
    return message
  }
}
