import { uninitialized } from "./bytes.ts"
import { type Frame, maxLinkFrame } from "./frames.ts"

/** The stream has announced a frame that is longer than the limit you passed. None of its body has been copied. */
export interface TooLarge {
  readonly _tag: "TooLarge"
  /** The length that was announced, in bytes. */
  readonly length: number
  readonly max: number
}

/**
 * The stream has announced a frame of length 0, which is invalid because every GC/1 frame has a type. The decoder keeps
 * returning this result from then on.
 */
export interface EmptyFrame {
  readonly _tag: "EmptyFrame"
}

/** The length of the prefix before each frame, in bytes. */
export const prefixLength = 4
const firstCapacity = 1024
/** Up to this length, a frame's buffer grows in large steps, because each step costs a copy. */
const linkCapacity = maxLinkFrame
/**
 * An incomplete frame's buffer is at most this many times the bytes that have arrived: `growth` up to `linkCapacity`,
 * and `longGrowth` beyond it. A peer therefore can't reserve much memory just by announcing a long frame.
 */
const growth = 64
const longGrowth = 4

type ShowFrame = (bytes: Uint8Array, start: number, end: number) => number

/**
 * The length of the frame whose prefix begins at `at`. 0 if the frame is not complete in the chunk, or exceeds `max`.
 */
export const frameLengthAt = (chunk: Uint8Array, at: number, max: number): number => {
  const body = at + prefixLength
  if (chunk.length <= body) return 0
  const low = (chunk[at + 1]! << 16) | (chunk[at + 2]! << 8) | chunk[at + 3]!
  const length = chunk[at]! * 0x100_0000 + low
  return length > max || length > chunk.length - body ? 0 : length
}

/**
 * Splits a stream of bytes into frames of the form `length u32 | type u8 | body`, and strips their length prefixes.
 *
 * **Details**
 *
 * Each call to `next` checks the announced length before it copies any of the body, so you can raise the limit once a
 * link has authenticated.
 *
 * If a frame lies entirely within one chunk, you get a view into that chunk. Any other frame is copied into its own
 * buffer, which grows as the bytes arrive instead of being allocated from the announced length. A copied frame always
 * has a `byteOffset` of 0, while a view never does.
 *
 * The decoder holds on to no chunks once `next` or `peek` has returned `undefined`, or once `each` has reached the end
 * of the input.
 *
 * **Gotchas**
 *
 * Because a frame may be a view into a chunk, process the frame before you reuse the chunk's memory.
 */
export class FrameDecoder {
  #chunks: Array<Uint8Array> = []
  /** The current chunk, and the position in it. */
  #index = 0
  #offset = 0
  /** The number of unread bytes in the chunks. */
  #unread = 0
  #prefix = 0
  #prefixRead = 0
  /** The complete frame that `peek` has assembled. */
  #peeked: Frame | undefined
  #gathered = new Uint8Array(0)
  #gatheredLength = 0

  /** How many bytes have arrived but haven't been returned as frames yet, including length prefixes. */
  get buffered(): number {
    const ahead = this.#peeked === undefined ? 0 : prefixLength + this.#peeked.length
    return ahead + this.#unread + this.#prefixRead + this.#gatheredLength
  }

  /**
   * Adds the next bytes from the stream. The chunk isn't copied, so don't modify it until you have processed its
   * frames.
   */
  push(chunk: Uint8Array): void {
    if (chunk.length === 0) return
    this.#chunks.push(chunk)
    this.#unread += chunk.length
  }

  /**
   * Returns the next complete frame, or `undefined` if more bytes are needed. `max` is the length of the longest frame
   * to accept, in bytes, not counting the prefix.
   */
  next(max: number): Frame | TooLarge | EmptyFrame | undefined {
    const ahead = this.#takePeeked()
    if (ahead !== undefined) return ahead
    const length = this.#lengthInChunk(max)
    if (length === 0) return this.#assembled(max)
    const chunk = this.#chunks[this.#index] as Uint8Array
    const start = this.#offset + prefixLength
    this.#advance(prefixLength + length)
    return new Uint8Array(chunk.buffer, chunk.byteOffset + start, length)
  }

  /**
   * Looks at the next frame without consuming it. It returns `true` if the frame is complete, and otherwise whatever
   * `next` would return.
   */
  peek(max: number): true | TooLarge | EmptyFrame | undefined {
    if (this.#peeked !== undefined || this.#lengthInChunk(max) > 0) return true
    const next = this.#assembled(max)
    if (!(next instanceof Uint8Array)) return next
    this.#peeked = next
    return true
  }

  /**
   * Calls `show` for each complete frame, without allocating memory. The frame is the range from `start` to `end` in
   * `bytes`. If `bytes` is a chunk, the frame's prefix comes directly before that range. Otherwise, the frame fills all
   * of `bytes`.
   *
   * `show` may also process the frames that follow in the same chunk, and returns the end of the last frame that it has
   * processed. It must not throw. Returns whether there was any frame.
   */
  each(max: number, show: ShowFrame): boolean {
    let hasShown = false
    while (this.peek(max) === true) {
      hasShown = true
      const gathered = this.#takePeeked()
      if (gathered === undefined) this.#showInChunk(max, show)
      else show(gathered, 0, gathered.length)
    }
    return hasShown
  }

  #showInChunk(max: number, show: ShowFrame): void {
    const chunk = this.#chunks[this.#index] as Uint8Array
    const start = this.#offset + prefixLength
    const end = start + this.#lengthInChunk(max)
    this.#advance(end - this.#offset)
    const shown = show(chunk, start, end)
    if (shown > end) this.#advance(shown - end)
  }

  #takePeeked(): Frame | undefined {
    const ahead = this.#peeked
    this.#peeked = undefined
    return ahead
  }

  /**
   * The length of the next frame if it is complete in the current chunk, prefix included, else 0. This is the common
   * case, and needs no step for each byte.
   */
  #lengthInChunk(max: number): number {
    const chunk = this.#chunks[this.#index]
    return chunk === undefined || this.#prefixRead > 0 ? 0 : frameLengthAt(chunk, this.#offset, max)
  }

  #assembled(max: number): Frame | TooLarge | EmptyFrame | undefined {
    while (this.#prefixRead < prefixLength) {
      const byte = this.#readByte()
      if (byte === undefined) return undefined
      this.#prefix = this.#prefix * 256 + byte
      this.#prefixRead++
    }
    if (this.#prefix === 0) return { _tag: "EmptyFrame" }
    if (this.#prefix > max) return { _tag: "TooLarge", length: this.#prefix, max }
    const frame = this.#gather()
    if (frame !== undefined) {
      this.#prefix = 0
      this.#prefixRead = 0
    }
    return frame
  }

  #readByte(): number | undefined {
    const byte = this.#chunks[this.#index]?.[this.#offset]
    if (byte !== undefined) this.#advance(1)
    return byte
  }

  /** Copies the bytes of the body that have arrived. Returns the frame once it is complete. */
  #gather(): Frame | undefined {
    const length = Math.min(this.#prefix, this.#gatheredLength + this.#unread)
    this.#reserve(length)
    while (this.#gatheredLength < length) {
      const chunk = this.#chunks[this.#index] as Uint8Array
      const part = chunk.subarray(this.#offset, this.#offset + length - this.#gatheredLength)
      this.#gathered.set(part, this.#gatheredLength)
      this.#gatheredLength += part.length
      this.#advance(part.length)
    }
    if (this.#gatheredLength < this.#prefix) return undefined
    const frame = this.#gathered
    this.#gathered = new Uint8Array(0)
    this.#gatheredLength = 0
    return frame
  }

  #reserve(length: number): void {
    if (length <= this.#gathered.length) return
    const most = Math.max(firstCapacity, Math.min(length * growth, linkCapacity), length * longGrowth)
    const capacity = Math.min(this.#prefix, most)
    const grown = uninitialized(capacity)
    grown.set(this.#gathered.subarray(0, this.#gatheredLength))
    this.#gathered = grown
  }

  #advance(length: number): void {
    this.#offset += length
    this.#unread -= length
    const chunk = this.#chunks[this.#index]
    if (chunk === undefined || this.#offset < chunk.length) return
    this.#offset = 0
    this.#index++
    if (this.#index === this.#chunks.length) {
      this.#chunks = []
      this.#index = 0
    }
  }
}
