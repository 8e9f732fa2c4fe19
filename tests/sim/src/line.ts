/** The capacity of the line over which a host sends. */
export interface LineOptions {
  readonly bitsPerSecond: number
  /** The longest time that a packet waits in the queue, in milliseconds. */
  readonly maxWait: number
}

/** A queue that all packets of one host share. It drops those that arrive while it is full. */
export class Line {
  readonly #options: LineOptions
  /** When the last packet in the queue will have left. */
  #freeAt = 0

  constructor(options: LineOptions) {
    this.#options = options
  }

  /** Queues a packet. Returns the time at which it has left, or `undefined` if it is dropped. */
  queue(bytes: number, now: number): number | undefined {
    const { bitsPerSecond, maxWait } = this.#options
    if (this.#freeAt - now > maxWait) return undefined
    this.#freeAt = Math.max(this.#freeAt, now) + (8_000 * bytes) / bitsPerSecond
    return this.#freeAt
  }
}
