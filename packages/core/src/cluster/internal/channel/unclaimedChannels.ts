import { frameCost } from "../../../protocol/channel/sendWindow.ts"
import { remember } from "../../../protocol/wire/remember.ts"
import type { SpanContext } from "../../../protocol/wire/linkFrames.ts"
import { isAppChannel } from "../../../protocol/wire/ownChannels.ts"
import type { CreditSource } from "../link/incomingChannels.ts"
import { type CreditAdvance, UnreadMessages } from "./unreadMessages.ts"

/**
 * How long messages wait for a reader, in milliseconds. This applies both before the app opens their channel, and after
 * its last reader has stopped.
 */
export const unclaimedLifetime = 5_000

/**
 * The maximum number of unopened channels that have waiting messages. The same limit applies to remembering expired
 * ones.
 */
const maxUnclaimed = 65_536

/**
 * The maximum number of unopened channels whose waiting messages hold on to their sender's credit. Each also occupies
 * one of a link's 1,024 channel numbers, so this has to stay well below that.
 */
const maxHolding = 256

type OnDropped = (channel: string, count: number, senders: Iterable<string>) => void

interface Unclaimed {
  readonly messages: UnreadMessages
  until: number
}

/**
 * The messages for channels that aren't open on this node (GC/1 section 4.4). They are kept for a few seconds, because
 * an app opens its channels after it has joined. Their senders get the credit back immediately, as long as the node's
 * `CreditAdvance` has room.
 */
export class UnclaimedChannels {
  readonly #advance: CreditAdvance
  readonly #dropped: OnDropped
  readonly #waiting = new Map<string, Unclaimed>()
  /** The channels that weren't opened in time. Their messages are dropped on arrival until the app opens them. */
  readonly #expired = new Map<string, true>()
  readonly #holding = new Set<string>()

  constructor(advance: CreditAdvance, dropped: OnDropped) {
    this.#advance = advance
    this.#dropped = dropped
  }

  /** Removes and returns the messages of a channel that is being opened. */
  claim(channel: string): UnreadMessages {
    const messages = this.#waiting.get(channel)?.messages ?? new UnreadMessages()
    this.#waiting.delete(channel)
    this.#expired.delete(channel)
    this.#holding.delete(channel)
    return messages
  }

  /** The senders of the app's messages that are waiting. */
  get senders(): ReadonlyArray<string> {
    return [...this.#waiting].flatMap(([channel, { messages }]) => (isAppChannel(channel) ? [...messages.senders] : []))
  }

  /** Keeps a message for the app, or drops it. */
  add(
    channel: string,
    from: string,
    message: Uint8Array,
    origin: CreditSource,
    span: SpanContext | undefined,
    now: number
  ): void {
    const cost = message.length + frameCost
    const waiting = this.#waiting.get(channel) ?? this.#begin(channel, now)
    if (waiting !== undefined && now < waiting.until) {
      // A borrowed message has to be copied, because its memory is reused once its credit is returned.
      const isLent = origin.isLent === true
      const [own, sender] = isLent ? [message.slice(), { release: origin.release.bind(origin) }] : [message, origin]
      const payer = this.#advance.cover(sender, cost)
      if (payer === sender && this.#holding.size < maxHolding) this.#holding.add(channel)
      if (payer !== sender || this.#holding.has(channel)) return waiting.messages.push(from, own, payer, span)
      // Later messages are dropped too, so that a reader never finds a hole between two of them.
      waiting.until = now
    }
    this.#dropped(channel, 1, [from])
    origin.release(cost)
  }

  #begin(channel: string, now: number): Unclaimed | undefined {
    if (this.#expired.has(channel) || this.#waiting.size >= maxUnclaimed) return undefined
    const waiting = { messages: new UnreadMessages(), until: now + unclaimedLifetime }
    this.#waiting.set(channel, waiting)
    return waiting
  }

  /** Drops the messages that have waited too long. */
  expire(now: number): void {
    for (const [channel, { messages, until }] of this.#waiting) {
      if (now < until) continue
      this.claim(channel)
      remember(this.#expired, channel, true, maxUnclaimed)
      if (messages.count > 0) this.#dropped(channel, messages.count, messages.senders)
      messages.drop()
    }
  }
}
