/**
 * Decides how long a value may be kept if a write to it could still commit.
 *
 * A database can finish a write after its client has given up or died. The invalidation then comes too early, and nobody
 * sends another. Such an event casts *doubt* on a key, or on all keys. A value is only kept for as long as the last doubt
 * about it lies in the past, so a key that is read all the time is looked up after 1, 2, 4 and 8 seconds, and so on. That costs a
 * handful of lookups, and a write that commits late is missed for no longer than it was late, or for a second.
 */
import * as Hash from "effect/Hash"

/** How long a value is kept right after a doubt, in milliseconds. It protects the database from a key whose writes keep failing. */
const minAge = 1_000

/** Keys share this many slots, which bounds the memory. A doubt about another key in the slot only costs a few lookups. */
const slots = 4_096

const slotOf = (key: string): number => Hash.string(key) & (slots - 1)

/** All times are in milliseconds. */
export class Doubts {
  readonly #slotAt = new Map<number, number>()
  #allAt = -Infinity

  /** Casts doubt on a key, or on all keys if it is `null`. */
  cast(key: string | null, now: number): void {
    if (key === null) this.#allAt = now
    else this.#slotAt.set(slotOf(key), now)
  }

  /** Returns how long a value that has just been looked up may be kept. */
  maxAgeOf(key: string, now: number): number {
    const doubtedAt = Math.max(this.#allAt, this.#slotAt.get(slotOf(key)) ?? -Infinity)
    return Math.max(minAge, now - doubtedAt)
  }
}
