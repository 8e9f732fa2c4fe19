import { isReadonlyArrayNonEmpty } from "effect/Array"
import * as Effect from "effect/Effect"
import type { Connection, OutboundFrame } from "../../../transport/Transport.ts"
import type { TransportError } from "../../../errors/TransportError.ts"
import { deferWrite } from "../../../safeguards/internal/heldWrites.ts"
import { soon } from "../../../safeguards/internal/soon.ts"
import { type DirectSender, directSenderOf } from "../../../transport/internal/fastPath.ts"

type Batch = ReadonlyArray<OutboundFrame>

/** Supplies the frames that a `LinkWriter` writes. */
export interface WriteSource {
  /** Whether there will be no more frames. */
  readonly hasEnded: () => boolean
  /** Whether `next` may return any frames. */
  readonly hasFrames: () => boolean
  /** Returns the next batch, with at most `longest` bytes of one message. Empty if there is nothing to write. */
  readonly next: (longest: number) => Batch
  /** Called when the connection has accepted the batch. */
  readonly onAccepted: () => void
}

const emptyBatch: Batch = []

/**
 * Once messages of this many bytes are queued in one turn of the event loop, they are written early, so that the peer
 * can start on them. This happens at most once per turn.
 */
const earlyBytes = 4 * 1024

/**
 * After this many consecutive turns of the event loop with a single send each, as in request and reply, a turn's first
 * send is written immediately. A turn with several sends then costs one extra write, and resets the count.
 */
const minSingleTurns = 8

/**
 * Writes the frames of a link. Frames from one turn of the event loop are written together at its end, or once the
 * connection has room. It normally writes to the socket directly. A fiber only takes over if the app has wrapped the
 * connection, if the connection rejects a direct write, or when the link ends.
 */
export class LinkWriter {
  readonly #connection: Connection
  readonly #source: WriteSource
  readonly #direct: DirectSender | undefined
  /**
   * Starts or resumes the writing fiber. It is only set while nothing is writing, which is when a direct write is
   * allowed.
   */
  #wake: (() => void) | undefined
  #isScheduled = false
  #hasWrittenEarly = false
  #gathered = 0
  /** The number of sends in this turn of the event loop. */
  #sends = 0
  #singleTurns = 0
  /** Whether there may be more frames since the source created its last batch. */
  #hasMore = false
  /** A batch that must be written before all others, because of `setApart` or because a direct write of it failed. */
  #first: Batch = []

  constructor(connection: Connection, source: WriteSource) {
    this.#connection = connection
    this.#source = source
    this.#direct = directSenderOf(connection)
  }

  /** Starts to write. `fork` is called once a fiber has to continue with `run`: at once if the connection has a wrapper. */
  start(fork: () => void): void {
    if (this.#direct === undefined) return fork()
    this.#wake = fork
    this.notify()
  }

  /**
   * Schedules a write for the end of this turn of the event loop, or writes early. `bytes` is the cost of the new
   * messages.
   */
  notify(bytes = 0): void {
    this.#hasMore = true
    if (this.#wake === undefined) return
    if (!this.#isScheduled) {
      this.#isScheduled = true
      soon(this.#endOfTurn)
    }
    if (bytes > 0 && ++this.#sends === 1 && this.#singleTurns >= minSingleTurns) return this.#write()
    this.#gathered += bytes
    if (this.#gathered < earlyBytes || this.#hasWrittenEarly) return
    this.#hasWrittenEarly = true
    this.#write()
  }

  /** Whether a write is scheduled for the end of this turn of the event loop. */
  get isScheduled(): boolean {
    return this.#isScheduled
  }

  /**
   * Puts the frames queued so far, and those that `add` queues, into a separate write. The peer then delivers them to
   * its app before anything that is sent later.
   */
  setApart(add: (() => void) | undefined): void {
    const mayHaveOthers = this.#isScheduled
    this.#singleTurns = 0
    this.#hasWrittenEarly = true
    add?.()
    this.notify()
    if (mayHaveOthers || this.#wake === undefined) return this.#write()
    const longest = this.#direct?.room(this.#onRoomAvailable) ?? -1
    if (longest >= 0) this.#first = this.#source.next(longest)
  }

  /** Writes all frames now, even if the connection has to buffer them, so that they precede the next ones. */
  flush(): void {
    this.#write(true)
  }

  readonly #endOfTurn = (): void => {
    if (deferWrite(this.#endOfTurn)) return
    this.#isScheduled = false
    this.#hasWrittenEarly = false
    this.#gathered = 0
    this.#singleTurns = this.#sends > 1 ? 0 : Math.min(minSingleTurns, this.#singleTurns + this.#sends)
    this.#sends = 0
    this.#write()
  }

  readonly #onRoomAvailable = (): void => this.#write()

  #write(isFlush = false): void {
    const wake = this.#wake
    if (wake === undefined) return
    // Block nested writes, because `next` may resume a sender that immediately sends again.
    this.#wake = undefined
    let isIdle = true
    try {
      isIdle = this.#writeBatches(isFlush)
    } finally {
      // This also runs after an exception, so that the link can still be closed.
      if (isIdle) this.#wake = wake
    }
    if (!isIdle) wake()
  }

  /** Writes while there are frames and room. Returns false if a fiber has to continue. */
  #writeBatches(isFlush: boolean): boolean {
    while (!this.#source.hasEnded()) {
      this.#hasMore = false
      // Asking for room would make the connection call back after its write, although there is nothing to add.
      if (this.#first.length === 0 && !this.#source.hasFrames()) return true
      const longest = this.#direct === undefined || isFlush ? Infinity : this.#direct.room(this.#onRoomAvailable)
      const batch = this.#first.length > 0 ? this.#first : longest < 0 ? emptyBatch : this.#source.next(longest)
      this.#first = emptyBatch
      if (!isReadonlyArrayNonEmpty(batch)) {
        if (this.#hasMore) continue
        return true
      }
      if (this.#direct?.trySend(batch) !== true) {
        this.#first = batch
        break
      }
      this.#source.onAccepted()
    }
    return false
  }

  /** Writes until the source has ended. */
  readonly run: Effect.Effect<void, TransportError> = Effect.suspend(() => {
    const batch = this.#next()
    if (isReadonlyArrayNonEmpty(batch)) {
      return Effect.flatMap(this.#connection.send(batch), () => {
        this.#source.onAccepted()
        return this.run
      })
    }
    if (this.#source.hasEnded()) return Effect.void
    return Effect.flatMap(this.#idle, () => this.run)
  })

  readonly #idle = Effect.callback<void>((resume) => {
    this.#wake = () => resume(Effect.void)
    if (this.#source.hasEnded()) this.#wake()
    else this.notify()
    return Effect.sync(() => {
      this.#wake = undefined
    })
  })

  #next(): Batch {
    const first = this.#first
    if (first.length === 0) {
      const isDirect = this.#direct !== undefined && !this.#source.hasEnded()
      return isDirect ? emptyBatch : this.#source.next(Infinity)
    }
    this.#first = emptyBatch
    return first
  }
}
