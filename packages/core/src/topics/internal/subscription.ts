import { Backlog, type Item } from "../protocol/backlog.ts"
import type { Listener } from "../protocol/exchange.ts"
import type { Payload } from "../protocol/frames.ts"
import { limits } from "../protocol/limits.ts"

/** Turns what a subscription has received into the events of an API. */
export interface Reader<Event> {
  /** Identifies the subscriptions that the engine's `closeGroup` closes together. */
  readonly group?: object
  /**
   * Returns the event for a message, or the reason why the message is invalid. A byte payload is a copy, and may be
   * kept.
   */
  readonly message: (from: string, payload: Payload) => Event | string
  readonly gap: (from: string) => Event
  /** Called once, when the subscription is in place or has ended before that. */
  readonly onReady: () => void
  /** Called when `take` has an event, and when the subscription has ended. */
  readonly onEvent: () => void
}

/** What a subscription needs of its engine. */
export interface Owner {
  /**
   * Runs an action now or, if the protocol's `step` is in progress, right after it. The app's code must not run inside
   * `step`.
   */
  readonly outsideStep: (action: () => void) => void
  /**
   * Called when the app reads a gap event. If the gap replaces an invalid message, `invalid` says what was wrong with
   * it.
   */
  readonly onGap: (from: string, invalid: string | undefined) => void
  /** Called when unread messages are discarded, because the reader is too slow. */
  readonly onOverflow: (count: number) => void
  readonly onClosed: (subscription: Pick<Subscription<never>, "close" | "group">) => void
}

/** A subscription to one topic, with the events that it has not read yet. */
export class Subscription<Event extends object> {
  readonly #reader: Reader<Event>
  readonly #owner: Owner
  readonly #backlog = new Backlog(limits.unreadBytes)
  readonly #unsubscribe: () => void
  #isReady = false
  #isClosed = false

  constructor(reader: Reader<Event>, owner: Owner, subscribe: (listener: Listener) => () => void) {
    this.#reader = reader
    this.#owner = owner
    this.#unsubscribe = subscribe({
      onReady: () => this.#ready(),
      onMessage: (from, payload, isShared) => this.#push({ from, payload, isShared }),
      onGap: (from) => this.#push({ from, payload: undefined })
    })
  }

  get group(): object | undefined {
    return this.#reader.group
  }

  /** Whether nothing more will arrive. `take` still returns what arrived before. */
  get isClosed(): boolean {
    return this.#isClosed
  }

  /** Removes and returns the oldest event. */
  take(): Event | undefined {
    const item = this.#backlog.shift()
    if (item === undefined) return undefined
    // Copying only now keeps a message that waits for many slow readers in memory once.
    const payload = item.isShared === true ? item.payload?.slice() : item.payload
    const read = payload === undefined ? undefined : this.#reader.message(item.from, payload)
    if (typeof read === "object") return read
    this.#owner.onGap(item.from, read)
    return this.#reader.gap(item.from)
  }

  close(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#unsubscribe()
    this.#owner.onClosed(this)
    this.#ready()
    this.#owner.outsideStep(this.#reader.onEvent)
  }

  #ready(): void {
    if (this.#isReady) return
    this.#isReady = true
    this.#owner.outsideStep(this.#reader.onReady)
  }

  #push(item: Item): void {
    const discarded = this.#backlog.push(item)
    if (discarded > 0) this.#owner.onOverflow(discarded)
    this.#owner.outsideStep(this.#reader.onEvent)
  }
}
