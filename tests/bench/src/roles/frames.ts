/** Length-prefixed frames over a stream of bytes, for the raw subjects. */
import { callConcurrently, type Client, type Sink, messagesOf, numbered, numberOf, timeCalls } from "./sink.ts"

/** Called with the bytes that contain a message, and its range in them. */
export type OnFrame = (bytes: Uint8Array, start: number, end: number) => void

/** Splits chunks into frames. A message that spans several chunks is copied once, others are not copied. */
export const makeSplitter = (onFrame: OnFrame): ((chunk: Uint8Array) => void) => {
  let head: Uint8Array = new Uint8Array(0)
  let partial: Uint8Array | undefined
  let filled = 0
  const split = (chunk: Uint8Array, from: number): void => {
    let at = from
    while (chunk.length - at >= 4) {
      const size = numberOf(chunk, at)
      const end = at + 4 + size
      if (end > chunk.length) {
        partial = new Uint8Array(size)
        partial.set(chunk.subarray(at + 4))
        filled = chunk.length - at - 4
        return
      }
      onFrame(chunk, at + 4, end)
      at = end
    }
    if (at < chunk.length) head = chunk.subarray(at)
  }
  return (chunk) => {
    if (partial !== undefined) {
      const missing = partial.length - filled
      if (chunk.length < missing) {
        partial.set(chunk, filled)
        filled += chunk.length
        return
      }
      partial.set(chunk.subarray(0, missing), filled)
      const whole = partial
      partial = undefined
      onFrame(whole, 0, whole.length)
      return split(chunk, missing)
    }
    if (head.length === 0) return split(chunk, 0)
    const joined = Buffer.concat([head, chunk])
    head = new Uint8Array(0)
    return split(joined, 0)
  }
}

/** A way to write messages to a stream. */
export interface Writer {
  readonly flood: (messages: ReadonlyArray<Uint8Array>, count: number) => Promise<void>
  /** Writes one message, at the latest at the end of this turn of the event loop. */
  readonly post: (bytes: Uint8Array, start: number, end: number) => void
}

/** Makes the message handler of the listening end. */
export const serve = (sink: Sink, writer: (variant: string) => Writer): OnFrame => {
  return (bytes, start, end) => {
    if (sink.mode === "echo") writer(sink.variant).post(bytes, start, end)
    else sink.count(end - start)
  }
}

export class FrameClient implements Client {
  readonly #writer: Writer
  readonly #waiting = new Map<number, () => void>()
  #next = 0

  constructor(writer: Writer) {
    this.#writer = writer
  }

  readonly onReply: OnFrame = (bytes, start) => {
    const id = numberOf(bytes, start)
    const resume = this.#waiting.get(id)
    this.#waiting.delete(id)
    resume?.()
  }

  flood(size: number, count: number): Promise<void> {
    return this.#writer.flood(messagesOf(size), count)
  }

  ping(size: number, count: number): Promise<Array<number>> {
    return timeCalls(count, () => this.#call(size))
  }

  request(size: number, count: number, concurrency: number): Promise<void> {
    return callConcurrently(count, concurrency, () => this.#call(size))
  }

  #call(size: number): Promise<void> {
    return new Promise((resolve) => {
      const id = this.#next++ >>> 0
      this.#waiting.set(id, resolve)
      this.#writer.post(numbered(size, id), 0, size)
    })
  }
}
