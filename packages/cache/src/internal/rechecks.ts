/**
 * Makes a cache forget a changed key twice more.
 *
 * A write inside a transaction or a hook of an ORM only commits after `change` has returned, and gc can't see when. Until then, a
 * lookup still finds the old row. Unlike a doubt, this happens on every such write, so it must never affect another key.
 */
import type { Invalidation } from "./keys.ts"

/** The milliseconds from a write to each recheck. Most transactions have ended by the first, and Prisma allows 5 seconds by default. */
const delays = [1_000, 5_000]

/** The most characters that may wait for one recheck. A key counts as `keyCost` more than it has. */
const maxSize = 8 * 1024 * 1024
const keyCost = 64

/** The keys that wait for one of the rechecks. */
class Queue {
  readonly #delay: number
  /** By the key after a letter that says whether it is a prefix. The one that is due next comes first. */
  readonly #dueAt = new Map<string, number>()
  #size = 0

  constructor(delay: number) {
    this.#delay = delay
  }

  /** A later write of a key replaces an earlier one, because it makes the cache forget the key too. */
  add(id: string, now: number): boolean {
    if (!this.#dueAt.delete(id)) {
      if (this.#size > maxSize) return false
      this.#size += id.length + keyCost
    }
    this.#dueAt.set(id, now + this.#delay)
    return true
  }

  *takeDue(now: number): Generator<string> {
    for (const [id, dueAt] of this.#dueAt) {
      if (dueAt > now) return
      this.#dueAt.delete(id)
      this.#size -= id.length + keyCost
      yield id
    }
  }
}

export class Rechecks {
  readonly #queues = delays.map((delay) => new Queue(delay))

  /** Returns `false` if there is no room for the key. */
  add({ isPrefix, key }: Invalidation, now: number): boolean {
    const id = (isPrefix ? "p" : "k") + key
    return this.#queues.every((queue) => queue.add(id, now))
  }

  /** Removes and returns what the cache has to forget now. */
  *takeDue(now: number): Generator<Invalidation> {
    for (const queue of this.#queues) {
      for (const id of queue.takeDue(now))
        yield { key: id.slice(1), isPrefix: id.startsWith("p"), isInDoubt: false, needsRecheck: false }
    }
  }
}
