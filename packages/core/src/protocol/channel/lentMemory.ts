/**
 * How many bytes of a connection's received memory may be kept alive by messages that point into it, such as those
 * that an app borrows with `consume`. Beyond that, messages are copied.
 */
export const maxLent = 1024 * 1024

/** Memory of fewer bytes is left to the garbage collector, because freeing it early costs more than it saves. */
export const minFreedBytes = 4 * 1024

const none: ReadonlyArray<ArrayBuffer> = []

/** Counts the bytes of a connection's received memory that borrowed messages are keeping alive. */
export interface Lending {
  bytes: number
}

/**
 * The memory of received frames, whose messages are lent to readers as views instead of being copied. It is freed once
 * all frames are processed and the last message is released. Leaving that to the garbage collector would make V8
 * collect its whole heap again and again.
 */
export class LentMemory {
  #buffers: ReadonlyArray<ArrayBuffer>
  readonly #lending: Lending
  readonly #bytes: number
  /** The total cost of the messages that are lent and not yet released. */
  #lent = 0
  #isRead = false
  #isKept = false
  /** The cache of `bufferOf`: the last chunk that it was called with, and that chunk's `buffer`. */
  #chunk: Uint8Array | undefined
  #buffer: ArrayBufferLike | undefined

  /** `buffers` is all memory that the frames use. No other code may use it. */
  constructor(buffers: ReadonlyArray<ArrayBuffer>, lending: Lending = { bytes: 0 }) {
    this.#lending = lending
    let bytes = 0
    for (const { byteLength } of buffers) bytes += byteLength
    this.#bytes = bytes
    this.#buffers = bytes < minFreedBytes ? none : buffers
  }

  /**
   * Records that a message with this cost points into the memory. Returns `false` if the connection has lent too much
   * already.
   */
  lend(cost: number): boolean {
    if (this.#lent === 0) {
      if (this.#lending.bytes >= maxLent) return false
      this.#lending.bytes += this.#bytes
    }
    this.#lent += cost
    return true
  }

  /**
   * Returns `chunk.buffer` from a cache, because that getter takes V8 longer than all other work on a small message.
   */
  bufferOf(chunk: Uint8Array): ArrayBufferLike {
    if (this.#buffer === undefined || this.#chunk !== chunk) {
      this.#chunk = chunk
      this.#buffer = chunk.buffer
    }
    return this.#buffer
  }

  /** Releases lent messages with this total cost. Their bytes must not be used afterwards. */
  giveBack(cost: number): void {
    this.#lent -= cost
    if (this.#lent > 0) return
    this.#lending.bytes -= this.#bytes
    this.#free()
  }

  /**
   * Prevents this memory from being freed early, because something still points into it. The garbage collector frees it
   * instead.
   */
  keep(): void {
    this.#isKept = true
  }

  /** Called once all frames are processed. */
  end(): void {
    this.#isRead = true
    this.#free()
  }

  #free(): void {
    if (!this.#isRead || this.#lent > 0) return
    if (!this.#isKept) for (const buffer of this.#buffers) buffer.transfer(0)
    // A channel keeps this object until its next message, so drop the references to the buffers.
    this.#buffers = none
    this.#chunk = this.#buffer = undefined
  }
}
