/**
 * Takes the place of `PubSub` or `RedisPubSub` in graphql-subscriptions. With the `gapPayload` option, every resolver and
 * filter receives that payload at a gap. Without it, the adapter ignores gaps.
 */
import { PubSubEngine } from "graphql-subscriptions"

export class TopicsPubSub extends PubSubEngine {
  #topics
  #gapPayload
  #subscriptions = new Map()
  #lastId = 0

  constructor(topics, { gapPayload } = {}) {
    super()
    this.#topics = topics
    this.#gapPayload = gapPayload
  }

  async publish(topic, payload) {
    if (!this.#topics.publish(topic, payload ?? null)) await this.#topics.drain()
  }

  async subscribe(topic, onMessage) {
    const subscription = await this.#topics.subscribe(topic)
    subscription.on("message", ({ message }) => onMessage(message))
    if (this.#gapPayload !== undefined) subscription.on("gap", () => onMessage(this.#gapPayload))
    this.#subscriptions.set(++this.#lastId, subscription)
    return this.#lastId
  }

  unsubscribe(id) {
    this.#subscriptions.get(id)?.close()
    this.#subscriptions.delete(id)
  }
}
