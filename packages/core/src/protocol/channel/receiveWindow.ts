import { frameCost, initialWindow, maxExtra, maxLinkExtra, worthSending } from "./sendWindow.ts"
import type { MessageRun } from "./messageRun.ts"
import { type FrameMemory, hasOwnMemory, maxInHeap, maxPacked, Pieces, Slab } from "./messageMemory.ts"

/**
 * The result of receiving a DATA frame: the complete message, `undefined` if more pieces follow, or a string that
 * describes the peer's error.
 */
export type Received = Uint8Array | undefined | string

/** The fraction of a channel's window that must be owed to the sender before a CREDIT frame is sent. */
const worthGranting = 1 / 2

/** How many channels may be full of unread messages before large messages on the link's other channels have to wait. */
const fullChannels = 8

/**
 * Once a link's unread messages add up to this many initial windows, a channel that isn't being read may only fill one
 * window instead of two.
 */
const crowdedWindows = 64

const none: ReadonlyArray<never> = []

/** The maximum number of waiting channels that get credit together when the link has memory to spare again. */
const wakeAtOnce = 64

/**
 * Shares a link's memory among its channels. A message that is larger than its channel's window needs extra credit, and
 * this class decides which channels get that.
 *
 * Once unfinished messages take up more than `maxMessageSize` plus one window, channels take turns. Only one may exceed
 * its window, until its message is complete, and the one that has waited longest is next. While more is unread than
 * eight full channels can hold, no new turn begins, and no other channel may exceed its window.
 *
 * With n channels, unfinished messages and outstanding credit take at most 2 × `maxMessageSize` plus n + 1 windows.
 * Including unread messages, the bound is (`fullChannels` + 2) × `maxMessageSize` plus n + `crowdedWindows` + 2 ×
 * `fullChannels` + 1 windows. The enlarged windows of fast channels add at most `maxLinkExtra` to both.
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
   * Reserves memory to enlarge the window of a fast channel. Returns `false` if the link's allowance for that is used
   * up.
   */
  lendWindow(): boolean {
    if (this.#extra >= maxLinkExtra) return false
    this.#extra += initialWindow
    return true
  }

  /** Takes back the bytes that `lendWindow` reserved for a channel that has ended. */
  returnWindows(bytes: number): void {
    this.#extra -= bytes
  }

  /** Records a piece of an unfinished message. */
  began(bytes: number): void {
    this.#partial += bytes
  }

  /** Records that a message is complete. `partial` is the size of its earlier pieces, and `unread` is its cost. */
  finished(window: ReceiveWindow, partial: number, unread: number): void {
    this.#partial -= partial
    this.#unread += unread
    if (this.#waiting.size > 0) this.#waiting.delete(window)
    if (this.#turn === window) this.#turn = undefined
  }

  /** Records that messages with this total cost were read or dropped. */
  consumed(unread: number): void {
    this.#unread -= unread
  }

  /**
   * Whether the link has so many unread messages that this channel's own unread ones reduce its credit. The channel
   * whose turn it is to finish a large message is exempt.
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
   * Removes a channel from the queue for extra credit, because it is waiting for its own reader and must not hold up
   * the others.
   */
  stopWaiting(window: ReceiveWindow): void {
    this.#waiting.delete(window)
  }

  /** How many of the channels that are waiting for extra credit may get it now. */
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
 * credit. `sendWindow.ts` explains the idea.
 *
 * The window starts at 256 KiB, and grows if the app reads as fast as messages arrive, so that the sender needn't stop
 * and wait. Credit is granted half a window at a time, because each CREDIT frame costs a write and a read. While 256
 * KiB are unread, the sender gets none. A channel therefore takes at most two initial windows, the growth of its
 * window, one message of the maximum size and the unused parts of two slabs.
 */
export class ReceiveWindow {
  readonly id: number
  readonly #budget: ReceiveBudget
  #pieces: Pieces
  #slab: Slab | undefined
  #size = 0
  #held = 0
  #count = 0
  #owed = 0
  #outstanding = initialWindow
  #extra = 0
  #window = initialWindow
  /** The smallest amount of credit for which a CREDIT frame is sent, in bytes. */
  #worth = initialWindow * worthGranting
  /** The total cost of the messages that the app has read since the last attempt to enlarge the window. */
  #read = 0

  constructor(id: number, budget: ReceiveBudget) {
    this.id = id
    this.#budget = budget
    this.#pieces = new Pieces(budget)
  }

  /**
   * Processes a DATA frame whose payload is in `bytes` from `start` to `end`. `bytes` must not be a `Buffer`. To get a
   * complete message as a view instead of a copy, pass the buffer of `bytes` as `lent`.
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

  /**
   * How much the next complete messages may cost in total, before a CREDIT frame is due or the sender's credit runs
   * out.
   */
  get room(): number {
    if (this.#size > 0) return 0
    return this.#held >= initialWindow ? this.#outstanding : Math.min(this.#outstanding, this.#worth - this.#owed - 1)
  }

  /** Accounts for several complete messages at once. Their total cost must not exceed `room`. */
  accept({ cost, count }: MessageRun): void {
    this.#outstanding -= cost
    this.#owed += cost
    this.#count = (this.#count + count) >>> 0
    this.#held += cost
    this.#budget.finished(this, 0, cost)
  }

  /** Discards the pieces of an unfinished message. The sender is still owed their credit. */
  discardPieces(): void {
    this.#budget.finished(this, this.#size, 0)
    this.#pieces = new Pieces(this.#budget)
    this.#size = 0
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

  /** Whether the sender has so little credit left that it may have to wait. */
  get isExhausted(): boolean {
    return this.#outstanding < worthSending + frameCost
  }

  /** Gives the growth of this window back to the link's budget. Call it when another channel takes over the number. */
  end(): void {
    this.#budget.returnWindows(this.#extra)
  }

  /**
   * Returns a message's bytes. They are copied if they are a small part of the buffer that they arrived in, so that an
   * unread message doesn't keep a large buffer alive.
   */
  copy(bytes: Uint8Array, start: number, end: number): Uint8Array {
    const length = end - start
    if (length <= maxInHeap) return bytes.slice(start, end)
    if (length * 4 >= bytes.buffer.byteLength) {
      if (!hasOwnMemory(bytes, start)) this.#budget.keepsChunk = true
      return new Uint8Array(bytes.buffer, bytes.byteOffset + start, length)
    }
    // The first unread message gets its own copy, because a shared slab only pays off once messages pile up.
    if (this.#held === 0 || length > maxPacked) return bytes.slice(start, end)
    this.#slab ??= new Slab()
    return this.#slab.copy(bytes, start, end)
  }

  /**
   * Returns the credit to grant to the sender now, and records it as granted. It is 0 while too much is unread, or if
   * the amount isn't worth a frame. An unfinished message counts against the window, and `ReceiveBudget` decides
   * whether it may exceed it. If much is unread on the whole link, the channel's unread messages count too.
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

  /**
   * Returns the credit to grant. That is `within`, the part that fits into the window, or everything owed if a large
   * message may exceed the window.
   */
  #grantable(within: number, waitsForReader: boolean): number {
    if (within >= this.#worth) return within
    if (!waitsForReader) return this.#budget.mayExceedWindow(this) ? this.#owed : 0
    this.#budget.stopWaiting(this)
    return 0
  }
}
