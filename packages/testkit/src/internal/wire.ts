import type { Path } from "./paths.ts"
import type { Timeline } from "./timeline.ts"

/** The frames of one `send`, or the end of the connection. */
export interface Segment {
  readonly frames: ReadonlyArray<Uint8Array>
  /** The size on the wire, including the frames' length prefixes. */
  readonly bytes: number
  readonly end: boolean
}

/** The callbacks through which one direction of a connection reports to its sender. */
export interface WireEvents {
  readonly onArrival: (segment: Segment) => void
  /** Called after the receiver has read data, so the window has room. */
  readonly onRoom: () => void
  /** Called after the last retransmission has failed. */
  readonly onTimeout: () => void
  readonly onLost: (segment: Segment) => void
}

/** Payload bytes of a packet. */
const packetBytes = 1448
/** The retransmission timeouts of Linux, and the number of retries (`tcp_retries2`). */
const minRetryDelay = 200
const maxRetryDelay = 120_000
const maxRetries = 15

/**
 * One direction of a connection, which delivers all data in order, like TCP. Lost data is sent again after a timeout that doubles, and later
 * data waits for it.
 */
export class Wire {
  readonly #timeline: Timeline
  readonly #path: Path
  readonly #back: Path
  readonly #events: WireEvents
  /**
   * The segments that haven't got through yet. The first is being retransmitted, and the others
   * wait behind it.
   */
  readonly #lost: Array<Segment> = []
  #packetsLeft = 0
  #retries = 0
  #inFlight = 0
  #lastArrival = 0
  #cut = false
  #unread = 0
  #unacknowledged = 0

  constructor(timeline: Timeline, path: Path, back: Path, events: WireEvents) {
    this.#timeline = timeline
    this.#path = path
    this.#back = back
    this.#events = events
  }

  /** The number of unread bytes, as known to the sender. */
  get unread(): number {
    return this.#unread
  }

  send(segment: Segment): void {
    if (this.#cut) return
    this.#unread += segment.bytes
    if (this.#lost.length > 0) {
      this.#lost.push(segment)
    } else if (this.#passes(packetsOf(segment))) {
      this.#deliver(segment)
    } else {
      this.#lost.push(segment)
      this.#events.onLost(segment)
      this.#planRetry()
    }
  }

  /**
   * Records that the receiver has read some bytes. The sender only learns of it once packets can
   * travel back.
   */
  onRead(bytes: number): void {
    this.#unacknowledged += bytes
    this.acknowledge()
  }

  /** Tells the sender how many bytes have been read, if packets can travel back to it. */
  acknowledge(): void {
    if (this.#unacknowledged === 0 || this.#cut || !this.#back.isOpen()) return
    this.#unread -= this.#unacknowledged
    this.#unacknowledged = 0
    this.#events.onRoom()
  }

  /** Stops all delivery. */
  cut(): void {
    this.#cut = true
    this.#lost.length = 0
  }

  #passes(packets: number): boolean {
    this.#packetsLeft = this.#path.isOpen() ? this.#path.lost(packets) : packets
    return this.#packetsLeft === 0
  }

  #deliver(segment: Segment): void {
    const now = this.#timeline.now()
    const at = Math.max(now + this.#path.delay(), this.#lastArrival)
    this.#lastArrival = at
    if (at <= now && this.#inFlight === 0) return this.#events.onArrival(segment)
    this.#inFlight++
    this.#timeline.plan(at, () => {
      this.#inFlight--
      if (!this.#cut) this.#events.onArrival(segment)
    })
  }

  #planRetry(): void {
    const first = minRetryDelay + this.#path.latency() + this.#back.latency()
    const wait = Math.min(first * 2 ** this.#retries, maxRetryDelay)
    this.#timeline.plan(this.#timeline.now() + wait, () => this.#retry())
  }

  #retry(): void {
    if (this.#cut) return
    if (this.#retries === maxRetries) return this.#events.onTimeout()
    const before = this.#packetsLeft
    if (!this.#passes(before)) {
      this.#retries = this.#packetsLeft < before ? 0 : this.#retries + 1
      return this.#planRetry()
    }
    this.#retries = 0
    this.#deliver(this.#lost.shift()!)
    for (let next = this.#lost[0]; next !== undefined; next = this.#lost[0]) {
      if (!this.#passes(packetsOf(next))) {
        this.#events.onLost(next)
        return this.#planRetry()
      }
      this.#lost.shift()
      this.#deliver(next)
    }
  }
}

const packetsOf = (segment: Segment): number => Math.max(1, Math.ceil(segment.bytes / packetBytes))
