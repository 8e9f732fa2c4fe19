import type { Payload } from "./frames.ts"
import { itemCost, stretched } from "./limits.ts"

/** A message of a subscription, or a gap if it has no payload. */
export interface Item {
  readonly from: string
  readonly payload: Payload | undefined
  /** Whether other subscriptions have the same payload, so that the reader needs a copy. */
  readonly isShared?: boolean
}

const costOf = ({ payload }: Item): number => itemCost + (payload?.length ?? 0)

/**
 * The unread events of a subscription. A slow reader must not delay anyone, so when the backlog is full, its messages
 * are replaced by one gap event for each of their publishers.
 */
export class Backlog {
  readonly #maxBytes: number
  #items: Array<Item | undefined> = []
  #next = 0
  #bytes = 0
  /** The size of the largest item since the backlog was last empty, in bytes. */
  #largest = 0

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes
  }

  /** Adds an item. Returns the number of messages that were discarded to make room. */
  push(item: Item): number {
    const isFull = this.#bytes + costOf(item) > stretched(this.#maxBytes, Math.max(this.#largest, costOf(item)))
    const discarded = isFull ? this.discard() : 0
    this.#add(item)
    return discarded
  }

  /** Replaces all items by one gap for each of their publishers. Returns the number of messages among them. */
  discard(): number {
    const { publishers } = this
    let discarded = 0
    for (let lost = this.shift(); lost !== undefined; lost = this.shift()) if (lost.payload !== undefined) discarded++
    for (const from of publishers) this.#add({ from, payload: undefined })
    return discarded
  }

  /** The number of items. */
  get size(): number {
    return this.#items.length - this.#next
  }

  /** The publishers of the items, in the order of their first ones. */
  get publishers(): ReadonlySet<string> {
    return new Set(this.#items.slice(this.#next).map((item) => (item as Item).from))
  }

  /** Removes and returns the oldest item. */
  shift(): Item | undefined {
    const item = this.#items[this.#next]
    if (item === undefined) return undefined
    this.#items[this.#next++] = undefined
    this.#bytes -= costOf(item)
    if (this.#next * 2 >= this.#items.length) {
      this.#items = this.#items.slice(this.#next)
      this.#next = 0
    }
    return item
  }

  #add(item: Item): void {
    this.#largest = this.#bytes === 0 ? costOf(item) : Math.max(this.#largest, costOf(item))
    this.#items.push(item)
    this.#bytes += costOf(item)
  }
}
