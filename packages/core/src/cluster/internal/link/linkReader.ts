import * as Effect from "effect/Effect"
import type { TransportError } from "../../../errors/TransportError.ts"
import type { LentMemory } from "../../../protocol/channel/lentMemory.ts"
import { dataHeadLength, frameType, maxLinkFrame } from "../../../protocol/wire/frames.ts"
import { decodeLinkFrame, type FrameOf, type LinkFrame } from "../../../protocol/wire/linkFrames.ts"
import { type FrameSink, readIntoOf } from "../../../transport/internal/fastPath.ts"
import type { Connection } from "../../../transport/Transport.ts"
import { IncomingChannels } from "./incomingChannels.ts"
import type { LinkGates } from "./linkGates.ts"
import type { LinkLayouts } from "./linkLayouts.ts"
import type { LinkOrder, OrderListener } from "./linkOrder.ts"
import type { LinkWriter } from "./linkWriter.ts"
import type { OutgoingChannels } from "./outgoingChannels.ts"

/** A read of this many bytes is probably a full TLS record, which is usually followed by another one. */
const longRecord = { from: 8 * 1024, to: 16 * 1024 }

/** The maximum number of POSITION frames on a link, each of which may start a timer. gc sends one or two. */
const maxPositions = 16

/** What the reader needs from a link. `Link` explains these fields. */
export interface ReadLink {
  readonly connection: Connection
  readonly gates: LinkGates
  readonly order: LinkOrder
  readonly isObserver: boolean
  readonly isStopped: boolean
  readonly usable: boolean
  readonly sendControl: (frame: LinkFrame) => void
}

/** The parts of a link's sending side that the peer's frames affect. */
export interface SendingParts {
  readonly outgoing: OutgoingChannels
  readonly layouts: LinkLayouts
  readonly writer: LinkWriter
  /** Called when the peer has changed one of its gates. */
  readonly onGate: () => void
}

/** Handles what arrives on a link. All calls are synchronous and must not throw. */
export interface ReaderListener<Link> extends OrderListener {
  readonly now: () => number
  readonly onControl: (link: Link, frame: LinkFrame) => void
  /** Called when the peer has answered a gate. */
  readonly onAnswer?: () => void
  /** Called when the peer is about to leave, and says what it has received. */
  readonly onReceipt?: (link: Link, receipt: FrameOf<"Receipt">) => void
  readonly onViolation: (link: Link, reason: string) => void
  /** Called when the peer has said that its messages continue on this link. */
  readonly onPosition: (link: Link) => void
}

/** Reads the frames of a link, and passes each to the part of the link that it concerns, or else to the listener. */
export class LinkReader<Link extends ReadLink> {
  readonly #link: Link
  readonly #listener: ReaderListener<Link>
  readonly #parts: SendingParts
  readonly #incoming: IncomingChannels
  /** When bytes last arrived from the peer. */
  heardAt: number
  /** When data last arrived on one of the app's channels. */
  appHeardAt = -Infinity
  /** Whether the peer's last frame was read. */
  isReadToEnd = false
  #hasReceivedMeta = false
  #receivedPositions = 0
  #bytesSeen = 0
  /**
   * The total credit that the peer has granted. It approximates the bytes sent, without the cost of counting each
   * write.
   */
  #bytesCredited = 0
  /** Whether a decoded control frame may still point into the received chunk, which must then not be reused. */
  #keepsChunk = false
  /** Whether a wake-up of the readers is already scheduled with `setImmediate`. */
  #wakesReaders = false

  constructor(link: Link, listener: ReaderListener<Link>, parts: SendingParts, maxMessageSize: number) {
    this.#link = link
    this.#listener = listener
    this.#parts = parts
    const credit = (id: number, bytes: number): void => {
      if (link.usable) link.sendControl({ _tag: "Credit", id, bytes })
    }
    const drained = (id: number, messages: number): void => {
      if (link.usable) link.sendControl({ _tag: "Drained", id, messages })
    }
    const recycles = readIntoOf(link.connection) !== undefined
    this.#incoming = new IncomingChannels(maxMessageSize, recycles, credit, drained, link.order.onMessage)
    this.heardAt = listener.now()
  }

  /** Whether the peer's first META frame has been received. */
  get hasReceivedMeta(): boolean {
    return this.#hasReceivedMeta
  }

  /** The bytes that the link has carried, in the busier direction. */
  get carried(): number {
    return Math.max(this.#bytesSeen, this.#bytesCredited)
  }

  /** Sets `heardAt` if any bytes have arrived since the last check, even if they don't complete a frame. */
  observe(now: number): void {
    const seen = this.#link.connection.bytesReceived()
    if (seen === this.#bytesSeen) return
    this.#bytesSeen = seen
    this.heardAt = now
  }

  /** Handles the frames in `first` at once, and returns an effect that reads the others until the connection ends. */
  start(first: ReadonlyArray<Uint8Array>, end: FrameSink["end"]): Effect.Effect<never, TransportError> {
    const { connection } = this.#link
    connection.limitFrames(maxLinkFrame)
    if (first.length > 0) this.#onFrames(first)
    return readIntoOf(connection)?.({ frame: this.#onFrame, batchEnd: this.#onBatchEnd, end }) ?? this.#receive
  }

  readonly #receive: Effect.Effect<never, TransportError> = Effect.suspend(() =>
    Effect.flatMap(this.#link.connection.receive, (frames) => {
      this.#onFrames(frames)
      return this.#receive
    })
  )

  #onFrames(frames: ReadonlyArray<Uint8Array>): void {
    for (const frame of frames) {
      // A plain `Uint8Array`: a part of a `Buffer` is a `Buffer`, whose `slice` does not copy.
      this.#onFrame(new Uint8Array(frame.buffer, frame.byteOffset, frame.length), 0, frame.length)
    }
    this.#onActivity()
    this.#listener.onDelivered()
  }

  /**
   * Called after the frames of one read. Returns whether anything still points into their memory, so that it can't be
   * reused.
   */
  readonly #onBatchEnd = (bytes: number): boolean => {
    this.#onActivity()
    this.#wakeReaders(bytes)
    const keeps = this.#incoming.keepsChunk() || this.#keepsChunk
    this.#keepsChunk = false
    return keeps
  }

  /** Wakes the readers after a batch. A long TLS record is usually followed by another one, so one wake-up serves both. */
  #wakeReaders(bytes: number): void {
    if (bytes < longRecord.from || bytes > longRecord.to) return this.#listener.onDelivered()
    if (this.#wakesReaders) return
    this.#wakesReaders = true
    setImmediate(() => {
      this.#wakesReaders = false
      this.#listener.onDelivered()
    })
  }

  /** Records that bytes have just arrived from the peer. */
  #onActivity(): void {
    this.heardAt = this.#listener.now()
    this.#bytesSeen = this.#link.connection.bytesReceived()
    if (this.#incoming.hasDataOfApp) this.appHeardAt = this.heardAt
    this.#incoming.hasDataOfApp = false
  }

  /**
   * Handles the frame in these bytes from `start` to `end`, and the messages of the same channel that follow it in the chunk. Returns the
   * end of the last one.
   */
  readonly #onFrame = (bytes: Uint8Array, start: number, end: number, memory?: LentMemory): number => {
    if (this.#link.isStopped) return end
    const type = bytes[start]
    if (type !== frameType.data || end - start < dataHeadLength || this.#link.isObserver) {
      // Messages before a LEAVE are delivered before its event.
      this.#onActivity()
      this.#listener.onDelivered()
      this.#onControl(bytes.subarray(start, end))
      if (type !== frameType.credit && type !== frameType.span) this.#keepsChunk = true
      return end
    }
    if (this.#incoming.isOtherChannel(bytes, start)) {
      // Otherwise, an answer could join an earlier one of this read, and overtake the messages between the two.
      this.#onActivity()
      this.#listener.onDelivered()
      if (this.#link.isStopped) return end
    }
    const wrong =
      this.#hasReceivedMeta && this.#receivedPositions > 0
        ? this.#incoming.data(bytes, start, end, memory)
        : `the peer sent data before its ${this.#hasReceivedMeta ? "POSITION" : "META"} frame`
    if (wrong === undefined) return this.#incoming.following(bytes, end, memory)
    this.#violation(wrong)
    return end
  }

  #onControl(frame: Uint8Array): void {
    const decoded = decodeLinkFrame(frame)
    if (!decoded.ok) return this.#violation(decoded.reason)
    const value = decoded.value
    if (this.#link.isObserver) return this.#listener.onControl(this.#link, value)
    switch (value._tag) {
      case "Channel":
        if (this.#incoming.open(value.id, value.name)) return
        return this.#violation("the peer opened too many channels, or reused a channel number")
      case "Credit":
        if (!this.#parts.outgoing.grant(value.id, value.bytes)) {
          return this.#violation("the peer sent credit for an unknown channel")
        }
        this.#bytesCredited += value.bytes
        return this.#parts.writer.notify()
      case "Drain":
        if (this.#incoming.drain(value.id)) return
        return this.#violation("the peer sent DRAIN twice, or for an unknown channel")
      case "Drained":
        if (!this.#parts.outgoing.drained(value.id, value.messages)) {
          return this.#violation("the peer sent DRAINED although this node had not sent DRAIN")
        }
        return this.#parts.writer.notify()
      case "Span":
        if (this.#incoming.span(value)) return
        return this.#violation("the peer sent a span for an unknown channel")
      case "Layout":
        if (this.#parts.layouts.onLayout(value.name, value.layout)) return
        return this.#violation("the peer announced layouts for too many channels")
      case "Position":
        if (!this.#hasReceivedMeta || ++this.#receivedPositions > maxPositions) {
          return this.#violation("the peer sent an unexpected POSITION frame")
        }
        this.#incoming.discardUnfinished()
        this.#link.order.continueAt(value.number, value.first)
        return this.#listener.onPosition(this.#link)
      case "Gate":
        if (this.#link.gates.onGate(value)) return this.#parts.onGate()
        return this.#violation("the peer set too many gates")
      case "GateAck":
        this.#link.gates.onAnswer(value.seq)
        return this.#listener.onAnswer?.()
      case "Receipt":
        this.#link.gates.pauseAll()
        return this.#listener.onReceipt?.(this.#link, value)
      case "Meta":
        this.#hasReceivedMeta = true
        break
      case "Leave":
        this.isReadToEnd = true
        break
      case "Goaway":
        this.isReadToEnd = value.reason === "replaced"
    }
    this.#listener.onControl(this.#link, value)
  }

  #violation(reason: string): void {
    this.#listener.onViolation(this.#link, reason)
  }
}
