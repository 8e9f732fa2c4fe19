/**
 * The batches that are waiting for one server.
 *
 * A send that waits holds a few kilobytes, however short its message is, and a short buffer keeps the whole pool alive from
 * which Node.js has cut it. So only one send is in flight, and the batches behind it are joined into buffers of their own. The
 * memory of a backlog then stays close to its `bytes`.
 */
import type { Channel } from "@gc/node"

/** The fate of a message to one server. It is refused if it is too large, and lost if it was dropped or the server has gone. */
export type Outcome = "sent" | "refused" | "lost"

export type OnOutcome = (outcome: Outcome, reason: string, server: string) => void

/** What a batch costs beside its bytes, for each function that waits for its outcome. */
const overhead = 2_048

interface Batch {
  parts: Array<Uint8Array>
  length: number
  readonly waiting: Set<OnOutcome>
}

/** Leaves a batch with a single part that shares its memory with nothing else. */
const seal = (batch: Batch): Uint8Array => {
  const [first] = batch.parts
  if (first?.buffer.byteLength === batch.length && batch.parts.length === 1) return first
  const joined = Buffer.allocUnsafeSlow(batch.length)
  let at = 0
  for (const part of batch.parts) {
    joined.set(part, at)
    at += part.length
  }
  batch.parts = [joined]
  return joined
}

export class Backlog {
  /** The cost of the batches that are queued or in flight. */
  bytes = 0
  readonly #channel: Channel<Uint8Array>
  readonly #server: string
  readonly #onEmpty: () => void
  readonly #queue = new Set<Batch>()
  #last: Batch | undefined
  #inFlight = 0

  constructor(channel: Channel<Uint8Array>, server: string, onEmpty: () => void) {
    this.#channel = channel
    this.#server = server
    this.#onEmpty = onEmpty
  }

  /** Sends bytes after the earlier ones. They may be joined with those up to `maxLength`, and then share their outcome. */
  add(bytes: Uint8Array, onOutcome: OnOutcome, maxLength: number): void {
    if (this.#last === undefined || this.#last.length + bytes.length > maxLength) {
      if (this.#last !== undefined) seal(this.#last)
      this.#queue.add((this.#last = { parts: [], length: 0, waiting: new Set() }))
    }
    const batch = this.#last
    this.bytes += bytes.length + (batch.waiting.has(onOutcome) ? 0 : overhead)
    batch.parts.push(bytes)
    batch.length += bytes.length
    batch.waiting.add(onOutcome)
    this.#sendNext()
  }

  /** Passes all batches to the channel now, because a node that leaves only sends what its channels have. */
  flush(): void {
    for (const batch of this.#queue) this.#start(batch)
  }

  #sendNext(): void {
    const [first] = this.#inFlight === 0 ? this.#queue : []
    if (first !== undefined) this.#start(first)
  }

  #start(batch: Batch): void {
    this.#dequeue(batch)
    this.#inFlight++
    const onEnd = (outcome: Outcome, reason = ""): void => {
      // The later batches were meant for the same run of the server, and over the same link.
      const ended = outcome === "lost" ? [batch, ...this.#queue] : [batch]
      for (const each of ended) {
        this.#dequeue(each)
        this.bytes -= each.length + each.waiting.size * overhead
      }
      this.#inFlight--
      this.#sendNext()
      if (this.#inFlight === 0) this.#onEmpty()
      for (const { waiting } of ended) for (const onOutcome of waiting) onOutcome(outcome, reason, this.#server)
    }
    this.#channel.send(this.#server, batch.parts.length === 1 ? (batch.parts[0] as Uint8Array) : seal(batch)).then(
      () => onEnd("sent"),
      // Other errors aren't logged, because the cluster's events already report servers that have gone.
      ({ code, message }: Error & { readonly code?: string }) =>
        onEnd(code === "MessageTooLarge" ? "refused" : "lost", message)
    )
  }

  #dequeue(batch: Batch): void {
    this.#queue.delete(batch)
    if (this.#last === batch) this.#last = undefined
  }
}
