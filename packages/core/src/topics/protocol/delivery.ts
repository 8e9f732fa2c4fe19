/**
 * Hands the messages of a received frame to the subscriptions of their topics.
 *
 * A frame has a bounded size, but a topic may have thousands of subscriptions. Delivery therefore pauses once it has repeated
 * `turnBytes`, so that the event loop can turn, and then continues with the next subscription of the same message.
 */
import type { Announcer } from "./announcer.ts"
import { placeOfTopic } from "./filters.ts"
import type { Published } from "./frames.ts"
import { deliveryCost, itemCost, type Limits } from "./limits.ts"
import { isOlder, type Peer, type Topic, waitOf } from "./subscriptions.ts"

/** The parts of an `Exchange` that delivery needs. */
interface DeliveryContext {
  readonly self: string
  readonly now: () => number
  readonly limits: Limits
  readonly topics: ReadonlyMap<string, Topic>
  readonly announcer: Announcer<Peer>
  readonly counts: { received: number; unwanted: number }
  /** Returns the number of the newest subscription. */
  readonly newest: () => number
}

/** The messages of a frame, and how far they have been delivered. */
interface Delivery {
  readonly peer: Peer
  readonly messages: ReadonlyArray<Published>
  index: number
  /** The messages so far that had no subscriber. */
  unwanted: Array<Published> | undefined
  /** Whether the message at `index` had several subscriptions when its delivery started. */
  isShared: boolean
  /** The number of the last subscription that has received the message at `index`, or 0 before its delivery starts. */
  reached: number
  /**
   * The number of the newest subscription when delivery of this message started. Later subscriptions must not get it.
   */
  newest: number
}

export class Deliverer {
  readonly #context: DeliveryContext
  #repeatedBytes = 0
  #paused: Delivery | undefined
  #lastTopic = ""

  constructor(context: DeliveryContext) {
    this.#context = context
  }

  /** The bytes delivered since `onTurn` to the second and further subscriptions of a topic. */
  get repeatedBytes(): number {
    return this.#repeatedBytes
  }

  /** Whether a delivery waits for `onTurn`. Until then, the host must neither pass on a frame nor remove a peer. */
  get isPaused(): boolean {
    return this.#paused !== undefined
  }

  /** The topic of the last received message. The next frame often repeats it, which saves decoding and hashing it. */
  get lastTopic(): string {
    return this.#lastTopic
  }

  /** Delivers the messages of the peer's latest frame, as far as this turn has room. */
  onFrame(peer: Peer, messages: ReadonlyArray<Published>): void {
    this.#deliver({ peer, messages, index: 0, unwanted: undefined, isShared: false, reached: 0, newest: 0 })
  }

  /** Notes that the event loop has turned, and continues a paused delivery. */
  onTurn(): void {
    const delivery = this.#paused
    this.#repeatedBytes = 0
    this.#paused = undefined
    if (delivery !== undefined) this.#deliver(delivery)
  }

  #deliver(delivery: Delivery): void {
    const { messages, peer } = delivery
    const { counts, topics } = this.#context
    for (; delivery.index < messages.length; delivery.index++) {
      const message = messages[delivery.index] as Published
      const topic = topics.get(message.topic)
      if (delivery.reached === 0) {
        this.#lastTopic = message.topic
        counts.received++
        delivery.newest = this.#context.newest()
        if (topic === undefined) (delivery.unwanted ??= []).push(message)
        else delivery.isShared = topic.subscriptions.size > 1
      }
      if (topic !== undefined && !this.#deliverTo(topic, message, delivery)) {
        this.#paused = delivery
        return
      }
      delivery.reached = 0
    }
    peer.delivered = peer.queue.read
    if (delivery.unwanted !== undefined) this.#onUnwanted(peer, delivery.unwanted, messages.length)
  }

  /** Returns `false` if the turn is full. */
  #deliverTo({ announced, subscriptions }: Topic, { age, payload }: Published, delivery: Delivery): boolean {
    const { isShared, newest, peer } = delivery
    const { limits, now } = this.#context
    for (const subscription of subscriptions) {
      if (subscription.number <= delivery.reached) continue
      if (subscription.number > newest) break
      if (delivery.reached > 0) this.#repeatedBytes += payload.length + deliveryCost
      delivery.reached = subscription.number
      const isWaiting = peer.waits.size > 0 && waitOf(subscription, peer) !== undefined
      if (!isWaiting && (age === 0 || !isOlder(age, subscription, peer, now))) {
        if (peer.answered < peer.told.last && peer.answered < announced) (subscription.heard ??= new Set()).add(peer)
        subscription.listener.onMessage(peer.node, payload, isShared)
      }
      if (this.#repeatedBytes >= limits.turnBytes) return false
    }
    return true
  }

  /** Counts the messages of a frame that had no subscriber. Beside wanted ones, they have only cost their bytes. */
  #onUnwanted(peer: Peer, unwanted: ReadonlyArray<Published>, total: number): void {
    const { announcer, counts, limits, self } = this.#context
    counts.unwanted += unwanted.length
    // A node sends itself no filters.
    if (peer.node === self) return
    for (const { age, payload, topic } of unwanted) {
      const frames = unwanted.length === total ? 1 / total : (payload.length + itemCost) / limits.frameBytes
      // Withheld messages arrive together, so they say nothing about what filters would save now.
      if (age === 0) announcer.onUnwanted(peer, placeOfTopic(topic), frames)
    }
  }
}
