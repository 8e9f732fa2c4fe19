import { type Consumer, type Intake, isBusy } from "../../cluster/internal/extension/privateParts.ts"
import { Backlog, type Item } from "../protocol/backlog.ts"
import type { Listener } from "../protocol/subscriptions.ts"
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
  /** Returns what is reading the subscription, so that a leaving node can wait for that. */
  readonly consumers?: () => Iterable<Consumer>
}

/** What a subscription needs of its engine. */
export interface Owner {
  /** The channel of the topics. */
  readonly channel: string
  /** The name of this node. */
  readonly self: string
  /** Whether the engine has messages that it has yet to deliver. */
  readonly isDelivering: () => boolean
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
  readonly onClosed: (subscription: AnySubscription) => void
}

export type AnySubscription = Intake & Pick<Subscription<never>, "close" | "group" | "suspend">

/** Closes the suspended subscriptions that the app can no longer reach. */
const abandoned = new FinalizationRegistry<AnySubscription>((subscription) => subscription.close())

/** A subscription to one topic, with the events that it has not read yet. */
export class Subscription<Event extends object> implements Intake {
  readonly group: object | undefined
  #taken = 0
  /** It is `undefined` while the subscription is suspended. */
  #reader: Reader<Event> | undefined
  /** While the subscription is suspended, its reader, and the publishers for which a gap is waiting. */
  #suspended: { readonly reader: WeakRef<Reader<Event>>; readonly gaps: Set<string> } | undefined
  readonly #owner: Owner
  readonly #backlog = new Backlog(limits.unreadBytes)
  /** The events that have arrived while the subscription is held. */
  #held: Backlog | undefined
  /** Whether this node's own messages are held too. A reader that keeps up still gets them, up to the node's last one. */
  #holdsOwn = false
  /** The publisher of the last event that was taken. */
  #lastFrom: string | undefined
  readonly #unsubscribe: () => void
  #isReady = false
  #isClosed = false

  constructor(
    reader: Reader<Event>,
    owner: Owner,
    subscribe: (topic: string, listener: Listener) => () => void,
    topic: string
  ) {
    this.group = reader.group
    this.#reader = reader
    this.#owner = owner
    this.#unsubscribe = subscribe(topic, {
      onReady: () => this.#ready(),
      onMessage: (from, payload, isShared) => this.#push({ from, payload, isShared }),
      onGap: (from) => this.#push({ from, payload: undefined })
    })
  }

  get channel(): string {
    return this.#owner.channel
  }

  /** Whether nothing more will arrive. `take` still returns what arrived before. */
  get isClosed(): boolean {
    return this.#isClosed
  }

  /** The number of events that `take` can return. */
  get size(): number {
    return this.#backlog.size
  }

  get hasBacklog(): boolean {
    return this.#backlog.size > 0
  }

  get backlog(): number {
    return this.size
  }

  get arrived(): number {
    return this.#taken + this.size
  }

  get isArriving(): boolean {
    return this.#owner.isDelivering()
  }

  consumers(): Iterable<Consumer> {
    return (this.#isClosed ? undefined : this.#reader?.consumers?.()) ?? []
  }

  senders(): Iterable<string> {
    return [...this.#backlog.publishers, ...(this.#lastFrom === undefined ? [] : [this.#lastFrom])]
  }

  hold(isHeld: boolean): void {
    const held = this.#held
    this.#held = isHeld ? (held ?? new Backlog(limits.unreadBytes)) : undefined
    this.#holdsOwn = isHeld && (this.#holdsOwn || isBusy(this))
    if (isHeld || this.#isClosed) return
    for (let item = held?.shift(); item !== undefined; item = held?.shift()) this.#push(item)
  }

  /**
   * Replaces all messages by gaps until `resume`, because nothing reads them. The app may never come back, so the subscription
   * closes once only the engine refers to its reader.
   */
  suspend(): void {
    const reader = this.#reader
    if (reader === undefined || this.#isClosed) return
    this.#backlog.discard()
    this.#suspended = { reader: new WeakRef(reader), gaps: new Set(this.#backlog.publishers) }
    this.#reader = undefined
    abandoned.register(reader, this, this)
  }

  resume(): void {
    if (this.#suspended === undefined) return
    this.#reader = this.#suspended.reader.deref()
    this.#suspended = undefined
    abandoned.unregister(this)
  }

  /** Removes and returns the oldest event. */
  take(): Event | undefined {
    const reader = this.#reader
    const item = reader && this.#backlog.shift()
    if (reader === undefined || item === undefined) return undefined
    this.#taken++
    this.#lastFrom = item.from
    // Copying only now keeps a message that waits for many slow readers in memory once.
    const payload = item.isShared === true ? item.payload?.slice() : item.payload
    const read = payload === undefined ? undefined : reader.message(item.from, payload)
    if (typeof read === "object") return read
    this.#owner.onGap(item.from, read)
    return reader.gap(item.from)
  }

  close(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#held = undefined
    this.resume()
    this.#unsubscribe()
    this.#owner.onClosed(this)
    this.#ready()
    this.#notify()
  }

  #ready(): void {
    if (this.#isReady) return
    this.#isReady = true
    this.#owner.outsideStep((this.#reader as Reader<Event>).onReady)
  }

  #notify(): void {
    if (this.#reader !== undefined) this.#owner.outsideStep(this.#reader.onEvent)
  }

  #push(item: Item): void {
    const gaps = this.#suspended?.gaps
    if (gaps?.has(item.from) === true) return
    gaps?.add(item.from)
    const isHeld = this.#held !== undefined && (this.#holdsOwn || item.from !== this.#owner.self)
    const discarded = (isHeld ? (this.#held as Backlog) : this.#backlog).push(
      gaps === undefined ? item : { ...item, payload: undefined }
    )
    if (discarded > 0) this.#owner.onOverflow(discarded)
    this.#notify()
  }
}
