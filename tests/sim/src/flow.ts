/**
 * TCP packet by packet, for connections that cross a line with a queue.
 *
 * Elsewhere, a message simply arrives after a delay. On a full line, that is not enough: connections compete for the
 * queue, and one that loses a few packets in a row waits for seconds while the others fill the line. A flow therefore
 * has segments, acknowledgements, a congestion window as in Reno, and a retransmission timeout that doubles. Messages
 * that wait for the window share a segment, and acknowledgements have to pass the queue of their own direction.
 */
import type { Network } from "./network.ts"
import type { EventQueue } from "./queue.ts"
import type { End } from "./stream.ts"

/** The bytes of the Ethernet, IP and TCP headers of a packet, and the most that follow them. */
const [headerBytes, maxSegmentBytes] = [66, 1_448]

/** The bounds of the retransmission timeout in milliseconds, and the timeouts in a row after which Linux gives up. */
const [minTimeout, maxTimeout, maxTimeouts] = [200, 120_000, 15]

interface Segment {
  readonly bytes: number
  /** The number of messages that end in it. */
  readonly messages: number
  /** The number of its last transmission in the flow, or `undefined` while it waits for the next one. */
  transmission: number | undefined
  hasArrived: boolean
}

/** One direction of a connection. */
export class Flow {
  readonly #end: End
  readonly #queue: EventQueue
  readonly #network: Network
  readonly #deliver: () => void
  /** The bytes of each message that are in no segment yet. */
  readonly #unsent: Array<number> = []
  #unacknowledged: Array<Segment> = []
  /** The segments that the receiver has not passed on, because they or earlier ones are missing. */
  readonly #undelivered: Array<Segment> = []
  #transmissions = 0
  /** The congestion window, and the size up to which it doubles, in segments. */
  #window = 10
  #threshold = Infinity
  /** Losses up to this transmission have already shrunk the window. */
  #shrunkAt = 0
  #roundTrip: number | undefined
  #variation = 0
  #timeouts = 0
  /** The number of the timer that counts. */
  #timer = 0

  /** `deliver` is called whenever the next message has arrived. */
  constructor(end: End, queue: EventQueue, network: Network, deliver: () => void) {
    this.#end = end
    this.#queue = queue
    this.#network = network
    this.#deliver = deliver
  }

  write(bytes: number): void {
    const wasIdle = this.#unacknowledged.length === 0
    this.#unsent.push(bytes)
    this.#fillWindow()
    if (wasIdle) this.#restartTimer()
  }

  #fillWindow(): void {
    let inFlight = this.#unacknowledged.filter(({ transmission }) => transmission !== undefined).length
    for (; inFlight + 1 <= this.#window; inFlight++) {
      const segment = this.#unacknowledged.find(({ transmission }) => transmission === undefined) ?? this.#nextSegment()
      if (segment === undefined) return
      this.#transmit(segment)
    }
  }

  #nextSegment(): Segment | undefined {
    const unsent = this.#unsent
    if (unsent.length === 0) return undefined
    let [bytes, messages] = [0, 0]
    while (unsent.length > 0 && bytes < maxSegmentBytes) {
      const rest = unsent.shift() as number
      const taken = Math.min(rest, maxSegmentBytes - bytes)
      bytes += taken
      if (taken < rest) unsent.unshift(rest - taken)
      else messages++
    }
    const segment: Segment = { bytes, messages, transmission: undefined, hasArrived: false }
    this.#unacknowledged.push(segment)
    this.#undelivered.push(segment)
    return segment
  }

  #transmit(segment: Segment): void {
    const end = this.#end
    const [transmission, sentAt] = [++this.#transmissions, this.#queue.now]
    segment.transmission = transmission
    this.#carry(end, segment.bytes, () => {
      segment.hasArrived = true
      while (this.#undelivered[0]?.hasArrived === true) {
        for (let left = (this.#undelivered.shift() as Segment).messages; left > 0; left--) this.#deliver()
      }
      const arrived = this.#unacknowledged.filter(({ hasArrived }) => hasArrived)
      this.#carry(end.other, 0, () => this.#onAcknowledged(arrived, transmission, sentAt))
    })
  }

  #carry(from: End, bytes: number, onArrival: () => void): void {
    const at = from.dark ? undefined : this.#network.carry(from.owner.host, from.other.owner.host, headerBytes + bytes)
    if (at !== undefined) this.#queue.push(at, onArrival, undefined, undefined)
  }

  /** Handles the selective acknowledgement that a transmission has caused. Earlier ones that it lacks are lost. */
  #onAcknowledged(arrived: ReadonlyArray<Segment>, transmission: number, sentAt: number): void {
    const before = this.#unacknowledged.length
    this.#unacknowledged = this.#unacknowledged.filter((segment) => !arrived.includes(segment))
    if (this.#unacknowledged.length === before) return
    // The other end has closed the connection, and answers with a reset.
    if (!this.#end.other.open) this.#unsent.length = 0
    this.#measure(this.#queue.now - sentAt)
    if (before + 1 > this.#window) this.#window += this.#window < this.#threshold ? 1 : 1 / this.#window
    for (const segment of this.#unacknowledged) {
      if (segment.transmission === undefined || segment.transmission > transmission) continue
      if (segment.transmission > this.#shrunkAt) this.#window = this.#shrink()
      segment.transmission = undefined
    }
    this.#timeouts = 0
    this.#fillWindow()
    this.#restartTimer()
  }

  #measure(took: number): void {
    const before = this.#roundTrip
    this.#variation = before === undefined ? took / 2 : 0.75 * this.#variation + 0.25 * Math.abs(took - before)
    this.#roundTrip = before === undefined ? took : 0.875 * before + 0.125 * took
  }

  #shrink(): number {
    this.#shrunkAt = this.#transmissions
    this.#threshold = Math.max(2, this.#window / 2)
    return this.#threshold
  }

  #restartTimer(): void {
    this.#timer++
    if (this.#unacknowledged.length === 0) return
    const timeout = (this.#roundTrip ?? 0) + Math.max(minTimeout, 4 * this.#variation)
    const at = this.#queue.now + Math.min(maxTimeout, timeout * 2 ** this.#timeouts)
    this.#queue.push(at, this.#onTimeout, this.#timer, 0)
  }

  readonly #onTimeout = (timer: number): void => {
    if (timer !== this.#timer || ++this.#timeouts > maxTimeouts) return
    if (this.#timeouts === 1) this.#shrink()
    this.#window = 1
    for (const segment of this.#unacknowledged) segment.transmission = undefined
    this.#fillWindow()
    this.#restartTimer()
  }
}
