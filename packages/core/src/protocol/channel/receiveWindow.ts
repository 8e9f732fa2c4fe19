import { frameCost, initialWindow, maxExtra, maxLinkExtra } from "./sendWindow.ts"
import type { MessageRun } from "./messageRun.ts"
import { type FrameMemory, hasOwnMemory, maxInHeap, maxPacked, Pieces, Slab } from "./messageMemory.ts"

/**
 * The result of a piece: the complete message, `undefined` if more pieces follow, or a string that explains an error.
 */
export type Received = Uint8Array | undefined | string

/** The part of a window that is worth a CREDIT frame. */
const worthGranting = 1 / 2

/** The number of channels that may be full of unread messages before the large messages of the others have to wait. */
const fullChannels = 8

/** The number of unread windows on a link beyond which a channel that is not read gets one window instead of two. */
const crowdedWindows = 64

const none: ReadonlyArray<never> = []

/** The maximum number of channels that get credit at once when there is room again. */
const wakeAtOnce = 64

/**
 * Shares the memory of a link among its channels. It decides which of them get credit for an unfinished message that
 * exceeds their window.
 *
 * While unfinished messages hold more than a largest message and a window, only one channel may exceed its window. It
 * keeps its turn until its message is complete, and the channel that has waited for longest is next. While more is
 * unread than eight full channels can hold, no other channel may exceed its window, and no turn begins.
 *
 * With n channels, unfinished messages and outstanding credit take at most two largest messages and n + 1 windows. With
 * unread messages, it is at most `fullChannels` + 2 largest messages and n + `crowdedWindows` + 2 `fullChannels` + 1
 * windows. Both grow by the credit that channels have beyond their windows, at most `maxLinkExtra`.
 */
export class ReceiveBudget implements FrameMemory {
  readonly maxMessageSize: number
  readonly recycles: boolean
  keepsChunk = false
  readonly #partialLimit: number
  readonly #unreadLimit: number
  readonly #waiting = new Set<ReceiveWindow>()
  #turn: ReceiveWindow | undefined
  #partial = 0
  #unread = 0
  #extra = 0

  constructor(maxMessageSize: number, recycles = false) {
    this.recycles = recycles
    this.maxMessageSize = maxMessageSize
    this.#partialLimit = maxMessageSize + initialWindow
    this.#unreadLimit = fullChannels * (maxMessageSize + 2 * initialWindow)
  }

  /**
   * Gives another window to a channel that is read as fast as it fills. Returns false if the other channels have them
   * all.
   */
  lendWindow(): boolean {
    if (this.#extra >= maxLinkExtra) return false
    this.#extra += initialWindow
    return true
  }

  /** Takes back the additional windows of a channel that has ended. */
  returnWindows(bytes: number): void {
    this.#extra -= bytes
  }

  /** Records a piece of an unfinished message. */
  began(bytes: number): void {
    this.#partial += bytes
  }

  /** Records a complete message. `partial` is the size of its earlier pieces, `unread` its credit. */
  finished(window: ReceiveWindow, partial: number, unread: number): void {
    this.#partial -= partial
    this.#unread += unread
    if (this.#waiting.size > 0) this.#waiting.delete(window)
    if (this.#turn === window) this.#turn = undefined
  }

  /** Records that messages of this credit were read or dropped. */
  consumed(unread: number): void {
    this.#unread -= unread
  }

  /**
   * Whether so much is unread on the link that this channel gets a second window only while it is read, or has its
   * turn.
   */
  isCrowded(window: ReceiveWindow): boolean {
    return this.#unread > crowdedWindows * initialWindow && window !== this.#turn
  }

  /** Whether a channel may get credit beyond its window for an unfinished message. If not, it waits. */
  mayExceedWindow(window: ReceiveWindow): boolean {
    if (window === this.#turn) return true
    if (this.#free === 0) {
      this.#waiting.add(window)
      return false
    }
    if (this.#partial > this.#partialLimit) this.#turn = window
    this.#waiting.delete(window)
    return true
  }

  /**
   * Removes a channel from those that wait for credit. It waits for its own reader, and must not hold up the others.
   */
  stopWaiting(window: ReceiveWindow): void {
    this.#waiting.delete(window)
  }

  /** The number of waiting channels that can get credit now. */
  get #free(): number {
    if (this.#unread > this.#unreadLimit) return 0
    if (this.#partial <= this.#partialLimit) return wakeAtOnce
    return this.#turn === undefined ? 1 : 0
  }

  /** The waiting channels that can get credit now. Those that have waited for longest come first. */
  woken(): ReadonlyArray<ReceiveWindow> {
    if (this.#waiting.size === 0) return none
    const free = this.#free
    return free === 0 ? none : [...this.#waiting].slice(0, free)
  }
}

/**
 * The receiving half of a channel on one link. It joins the pieces of messages, and decides when the sender gets
 * credit.
 *
 * A window is 256 KiB at first. It grows if the channel is read as fast as it fills, so that sender and reader need not
 * take turns. Credit is given for half a window at a time, because each CREDIT costs a write and a read. While unread
 * messages hold 256 KiB, the sender gets none. So a channel takes at most two windows, its additional credit, one
 * largest message and the rest of two slabs. `ReceiveBudget` limits the number of channels with a large message.
 */
export class ReceiveWindow {
  readonly id: number
  readonly #budget: ReceiveBudget
  readonly #pieces: Pieces
  #slab: Slab | undefined
  #size = 0
  #held = 0
  #count = 0
  #owed = 0
  #outstanding = initialWindow
  #extra = 0
  #window = initialWindow
  /** The minimum credit that is worth a frame. */
  #worth = initialWindow * worthGranting
  /** The credit of the messages that were read since the window last grew. */
  #read = 0

  constructor(id: number, budget: ReceiveBudget) {
    this.id = id
    this.#budget = budget
    this.#pieces = new Pieces(budget)
  }

  /**
   * Processes a DATA frame. Its payload is in `bytes` from `start` to `end`; `bytes` must not be a `Buffer`. `lent` is
   * the memory of the payload if it is a complete message that the program borrows.
   */
  receive(bytes: Uint8Array, start: number, end: number, more: boolean, lent?: ArrayBufferLike): Received {
    const length = end - start
    const cost = length + frameCost
    if (cost > this.#outstanding) return "the peer sent more data than its credit allows"
    const before = this.#size
    const { maxMessageSize } = this.#budget
    if (before + length > maxMessageSize) return `the peer sent a message of more than ${maxMessageSize} bytes`
    this.#outstanding -= cost
    this.#owed += cost
    if (more || before > 0) {
      this.#pieces.add(bytes, start, end)
      if (more) {
        this.#size += length
        this.#budget.began(length)
        return undefined
      }
    }
    const message =
      lent !== undefined
        ? new Uint8Array(lent, bytes.byteOffset + start, length)
        : before > 0
          ? this.#pieces.take()
          : this.copy(bytes, start, end)
    this.#size = 0
    this.#count = (this.#count + 1) >>> 0
    this.#held += message.length + frameCost
    this.#budget.finished(this, before, message.length + frameCost)
    return message
  }

  /** The total credit that the next complete messages may cost before CREDIT is due or the credit is used up. */
  get room(): number {
    if (this.#size > 0) return 0
    return this.#held >= initialWindow ? this.#outstanding : Math.min(this.#outstanding, this.#worth - this.#owed - 1)
  }

  /** Processes complete messages that cost at most `room`. */
  accept({ cost, count }: MessageRun): void {
    this.#outstanding -= cost
    this.#owed += cost
    this.#count = (this.#count + count) >>> 0
    this.#held += cost
    this.#budget.finished(this, 0, cost)
  }

  /** Records that messages were read or dropped. `cost` is their size plus `frameCost` for each. */
  consumed(cost: number): void {
    this.#held -= cost
    this.#read += cost
    this.#budget.consumed(cost)
    if (this.#held === 0) this.#slab = undefined
  }

  /** The number of complete messages that have arrived, modulo 2³². */
  get received(): number {
    return this.#count
  }

  /** Whether there is no unfinished message. */
  get isWhole(): boolean {
    return this.#size === 0
  }

  /** Whether everything that has arrived is read. */
  get isDrained(): boolean {
    return this.#size === 0 && this.#held === 0
  }

  /** Returns the additional credit of the channel, because another one takes its place. */
  end(): void {
    this.#budget.returnWindows(this.#extra)
  }

  /**
   * Copies the payload if it is a small part of the memory that it arrived in, so that an unread message keeps no more
   * alive.
   */
  copy(bytes: Uint8Array, start: number, end: number): Uint8Array {
    const length = end - start
    if (length <= maxInHeap) return bytes.slice(start, end)
    if (length * 4 >= bytes.buffer.byteLength) {
      if (!hasOwnMemory(bytes, start)) this.#budget.keepsChunk = true
      return new Uint8Array(bytes.buffer, bytes.byteOffset + start, length)
    }
    // The first unread message has memory of its own: a slab gains nothing while messages are read one by one.
    if (this.#held === 0 || length > maxPacked) return bytes.slice(start, end)
    this.#slab ??= new Slab()
    return this.#slab.copy(bytes, start, end)
  }

  /**
   * The credit to give now: 0 while too much is unread, or if it is not worth a frame. An unfinished message and the
   * credit to continue it take one window, and the budget decides about more. On a crowded link, unread messages of the
   * channel count, too, and a channel that is not read gets only its window.
   */
  credit(): number {
    if (this.#held >= initialWindow) return 0
    if (this.#held === 0 && this.#read >= initialWindow) this.#widen()
    if (this.#owed < this.#worth) return 0
    const unread = this.#budget.isCrowded(this) ? this.#held : 0
    const credit = this.#grantable(this.#owed - this.#size - unread, unread > 0)
    this.#owed -= credit
    this.#outstanding += credit
    return credit
  }

  /** Enlarges the window of a channel that is read as fast as it fills. */
  #widen(): void {
    this.#read = 0
    if (this.#extra >= maxExtra || !this.#budget.lendWindow()) return
    this.#extra += initialWindow
    this.#owed += initialWindow
    this.#window += initialWindow
    this.#worth = this.#window * worthGranting
  }

  /** The credit to give, of which `within` fits into the window. */
  #grantable(within: number, waitsForReader: boolean): number {
    if (within >= this.#worth) return within
    if (!waitsForReader) return this.#budget.mayExceedWindow(this) ? this.#owed : 0
    this.#budget.stopWaiting(this)
    return 0
  }
}
