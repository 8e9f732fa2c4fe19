import { frameCost, maxChannelsPerLink, type Outgoing, SendWindow } from "../../../protocol/channel/sendWindow.ts"
import { encodeLinkFrame, type SpanContext } from "../../../protocol/wire/linkFrames.ts"
import { isAppChannel } from "../../../protocol/wire/ownChannels.ts"
import type { OutboundFrame } from "../../../transport/Transport.ts"

/**
 * The result of sending messages.
 *
 * - `sent`: they are written, or the queue has room for more.
 * - `lost`: the link ended before they were sent.
 */
export type Outcome = "sent" | "lost"

/** Messages that are sent together. `settle` and `cancel` are set while their sender waits. */
export interface Outbound extends Outgoing {
  /** Resumes the sender. */
  settle: ((outcome: Outcome) => void) | undefined
  /** Removes the messages that are not sent yet, because the sender was interrupted. */
  cancel: (() => void) | undefined
}

/** A batch for the transport takes no more messages once it has this many bytes. */
const batchBytes = 256 * 1024

/** How many bytes one channel may add to a batch before the next channel gets its turn. */
const turnBytes = 64 * 1024

/** Once a channel has more than this many unsent bytes, its senders have to wait. */
const queueBytes = 256 * 1024

/** The channel numbers that are kept free, so that new channels need not wait. */
const spareNumbers = 128

interface OutgoingChannel {
  readonly id: number
  readonly name: string
  readonly isOfApp: boolean
  announced: boolean
  /** Whether the channel has had messages since the last search for idle channels. */
  used: boolean
  /** Whether DRAIN is sent or queued, and not answered yet. */
  isDraining: boolean
  readonly window: SendWindow<Outbound>
}

/** Set while `moveMessages` runs. It collects the callbacks that resume senders, which are called afterwards. */
let moving: Array<() => void> | undefined

/** Resumes the sender that is waiting for these messages, if there is one. The sender may send again synchronously. */
export const settle = (messages: Outbound, outcome: Outcome): void => {
  const { settle } = messages
  if (settle === undefined) return
  messages.settle = undefined
  messages.cancel = undefined
  if (moving === undefined) settle(outcome)
  else moving.push(() => settle(outcome))
}

/**
 * Runs `move`, which moves messages to another queue, and only then resumes their senders. Otherwise, a sender's next
 * message could overtake the moved ones.
 */
export const moveMessages = (move: () => void): void => {
  if (moving !== undefined) return move()
  const senders: Array<() => void> = (moving = [])
  try {
    move()
  } finally {
    moving = undefined
  }
  for (const resume of senders) resume()
}

/**
 * The channels on which this node sends over a link. Each has its own credit, and they take turns.
 *
 * Frames refer to a channel by a number, and a link has 1,024 of them. When few are left, the node sends DRAIN for idle
 * channels, and reuses their numbers once the peer's app has read all their messages. A channel without a number waits
 * for one.
 */
export class OutgoingChannels {
  readonly #byName = new Map<string, OutgoingChannel>()
  /** All channels by their number. A channel whose number was freed stays here until the number is reused. */
  readonly #byId: Array<OutgoingChannel> = []
  readonly #free: Array<number> = []
  #turn = 0
  /** The position at which the search for idle channels continues. */
  #searchAt = 0
  /** The number of channels with an unanswered DRAIN. */
  #drainingCount = 0
  /** The channels for which DRAIN is queued. */
  #unsentDrains: Array<number> = []
  /** The messages of channels without a number. */
  readonly #waiting = new Map<string, Array<Outbound>>()
  /**
   * The waiting channels that belong to gc itself. They get the next free numbers, so that a burst on many of the app's
   * channels doesn't delay calls.
   */
  readonly #waitingFirst = new Set<string>()
  /** The messages in the current batch whose senders are waiting. */
  #taken: Array<Outbound> = []

  /** How many messages the last `fill` has completed, up to the last one of the app. It is 0 if there was none. */
  completedForApp = 0

  /** Whether there are frames to send, or `makeRoom` may produce some. */
  get ready(): boolean {
    if (this.#unsentDrains.length > 0 || this.#waiting.size > 0) return true
    for (const { window } of this.#byId) if (window.ready) return true
    return false
  }

  /** Queues messages if the channel has or gets a number, and their sender need not wait. Returns whether it did. `cost` is their credit. */
  tryPush(channel: string, messages: ReadonlyArray<Uint8Array>, cost: number, span: SpanContext | undefined): boolean {
    const sending = this.#byName.get(channel) ?? this.#openInTurn(channel)
    if (sending === undefined || sending.window.queued + cost > queueBytes) return false
    sending.used = true
    sending.window.push({ messages, cost, span, settle: undefined, cancel: undefined })
    return true
  }

  /** Queues messages. Their sender resumes at once if there is room for more. */
  push(channel: string, messages: Outbound): void {
    const sending = this.#byName.get(channel) ?? this.#openInTurn(channel)
    if (sending !== undefined) enqueue(sending, messages)
    else this.#wait(channel, messages)
  }

  /** The number of messages that aren't completely sent. It is read every second, so it normally allocates nothing. */
  get waiting(): number {
    let messages = 0
    for (let id = 0; id < this.#byId.length; id++) messages += (this.#byId[id] as OutgoingChannel).window.waiting
    if (this.#waiting.size === 0) return messages
    for (const waiting of this.#waiting.values()) for (const batch of waiting) messages += batch.messages.length
    return messages
  }

  /** The messages that are not wholly sent, and their bytes. */
  get unsent(): { readonly messages: number; readonly bytes: number } {
    const messages = this.waiting
    let cost = 0
    for (const { window } of this.#byId) cost += window.queued
    for (const waiting of this.#waiting.values()) for (const batch of waiting) cost += batch.cost
    return { messages, bytes: cost - messages * frameCost }
  }

  /** The channels that have unsent messages. `accepted` counts those whose senders have already carried on. */
  get queues(): ReadonlyArray<{ readonly channel: string; readonly accepted: number }> {
    const all = [...this.#byId.map(({ name, window }) => [name, window.unsent] as const), ...this.#waiting]
    return all.flatMap(([channel, unsent]) => {
      const accepted = unsent.reduce((sum, each) => sum + (each.settle === undefined ? each.messages.length : 0), 0)
      return unsent.length === 0 ? [] : [{ channel, accepted }]
    })
  }

  /** Keeps messages until their channel gets a number. Their sender waits. */
  #wait(channel: string, messages: Outbound): void {
    const waiting = this.#waiting.get(channel) ?? []
    this.#waiting.set(channel, waiting)
    if (channel.startsWith("gc/")) this.#waitingFirst.add(channel)
    waiting.push(messages)
    messages.cancel = () => {
      waiting.splice(waiting.indexOf(messages), 1)
      if (waiting.length === 0) this.#waiting.delete(channel)
    }
  }

  /** A new channel gets no number while others are waiting for one, so that it can't overtake its own waiting messages. */
  #openInTurn(name: string): OutgoingChannel | undefined {
    return this.#waiting.size === 0 ? this.#open(name) : undefined
  }

  /** Opens a channel. Returns `undefined` if no number is free. */
  #open(name: string): OutgoingChannel | undefined {
    this.#freeIdle(spareNumbers)
    const id = this.#free.pop() ?? this.#byId.length
    if (id >= maxChannelsPerLink) return undefined
    const window = new SendWindow<Outbound>(id, (messages) => {
      if (messages.settle !== undefined) this.#taken.push(messages)
    })
    const sending: OutgoingChannel = {
      id,
      name,
      isOfApp: isAppChannel(name),
      announced: false,
      used: true,
      isDraining: false,
      window
    }
    this.#byName.set(name, sending)
    this.#byId[id] = sending
    return sending
  }

  /** Frees numbers if channels wait for them. */
  makeRoom(): void {
    if (this.#waiting.size === 0) return
    this.#freeIdle(maxChannelsPerLink)
    moveMessages(() => {
      this.#openWaiting(this.#waitingFirst)
      this.#openWaiting(this.#waiting.keys())
    })
  }

  #openWaiting(names: Iterable<string>): void {
    for (const name of names) {
      if (this.#free.length === 0) return
      const waiting = this.#waiting.get(name)
      this.#waitingFirst.delete(name)
      if (waiting === undefined) continue
      this.#waiting.delete(name)
      const sending = this.#open(name) as OutgoingChannel
      for (const messages of waiting) enqueue(sending, messages)
    }
  }

  /**
   * Frees the numbers of idle channels, or sends DRAIN for them, until `wanted` numbers are free or about to be.
   * Recently used channels come last.
   */
  #freeIdle(wanted: number): void {
    const count = this.#byId.length
    let found = maxChannelsPerLink - count + this.#free.length + this.#drainingCount
    for (let checked = 0; found < wanted && checked < 2 * count; checked++) {
      const channel = this.#byId[this.#searchAt] as OutgoingChannel
      this.#searchAt = (this.#searchAt + 1) % count
      if (channel.isDraining || channel.window.queued > 0 || this.#byName.get(channel.name) !== channel) continue
      if (channel.used) channel.used = false
      else {
        this.#freeOrDrain(channel)
        found++
      }
    }
  }

  #freeOrDrain(channel: OutgoingChannel): void {
    if (!channel.announced) return this.#release(channel)
    channel.isDraining = true
    this.#drainingCount++
    this.#unsentDrains.push(channel.id)
  }

  #release(channel: OutgoingChannel): void {
    channel.announced = false
    this.#byName.delete(channel.name)
    this.#free.push(channel.id)
  }

  /**
   * Handles a DRAINED frame, and frees the channel's number if the peer has read as many `messages` as were sent.
   * Returns `false` if this node hasn't sent DRAIN for the channel.
   */
  drained(id: number, messages: number): boolean {
    const channel = this.#byId[id]
    if (channel?.isDraining !== true) return false
    channel.isDraining = false
    this.#drainingCount--
    if (channel.window.queued === 0 && channel.window.sent === messages) this.#release(channel)
    return true
  }

  /** Handles CREDIT. Returns `false` if the channel was not announced. */
  grant(id: number, bytes: number): boolean {
    const sending = this.#byId[id]
    if (sending?.announced !== true) return false
    sending.window.grant(bytes)
    return true
  }

  /** Adds DATA frames of at most `longest` bytes to a batch, as far as credit allows. Returns how many messages they complete. */
  fill(batch: Array<OutboundFrame>, longest: number): number {
    for (const id of this.#unsentDrains) batch.push(encodeLinkFrame({ _tag: "Drain", id }))
    this.#unsentDrains = []
    let bytes = 0
    let idle = 0
    let completed = 0
    this.completedForApp = 0
    const count = this.#byId.length
    while (bytes < batchBytes && idle < count) {
      const sending = this.#byId[this.#turn] as OutgoingChannel
      this.#turn = (this.#turn + 1) % count
      const before = sending.window.sent
      const taken = this.#fillFrom(batch, sending, longest)
      completed += (sending.window.sent - before) >>> 0
      if (sending.isOfApp && sending.window.sent !== before) this.completedForApp = completed
      idle = taken === 0 ? idle + 1 : 0
      bytes += taken
    }
    return completed
  }

  /** Resumes the senders of the last batch. Call it once that batch is written. */
  settleTaken(): void {
    if (this.#taken.length === 0) return
    const taken = this.#taken
    this.#taken = []
    for (const messages of taken) settle(messages, "sent")
  }

  #fillFrom(batch: Array<OutboundFrame>, sending: OutgoingChannel, longest: number): number {
    if (!sending.announced && sending.window.ready) {
      sending.announced = true
      batch.push(encodeLinkFrame({ _tag: "Channel", id: sending.id, name: sending.name }))
    }
    return sending.window.fill(batch, turnBytes, longest)
  }

  /** Removes and returns the messages of each channel that are not completely sent. */
  takeUnsent(): ReadonlyArray<readonly [channel: string, messages: ReadonlyArray<Outbound>]> {
    const waiting = [...this.#waiting]
    this.#waiting.clear()
    this.#unsentDrains = []
    this.settleTaken()
    return [...this.#byId.map(({ name, window }) => [name, window.takeUnsent()] as const), ...waiting]
  }
}

const enqueue = (sending: OutgoingChannel, messages: Outbound): void => {
  const { window } = sending
  sending.used = true
  window.push(messages)
  messages.cancel = undefined
  if (window.queued <= queueBytes) settle(messages, "sent")
  else messages.cancel = () => window.cancel(messages)
}
