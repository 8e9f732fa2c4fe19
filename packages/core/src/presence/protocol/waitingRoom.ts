import type { Entries, Value } from "./entries.ts"

/** Keeps a map within a size limit. A value that doesn't fit waits here, and its key keeps its previous value meanwhile. */
export class WaitingRoom<A> {
  readonly #entries: Entries<A>
  readonly #limit: number
  /** The latest value of each key that is waiting, in the order in which the keys began to wait. */
  readonly #waiting = new Map<string, Value<A>>()

  constructor(entries: Entries<A>, limit: number) {
    this.#entries = entries
    this.#limit = limit
  }

  get isEmpty(): boolean {
    return this.#waiting.size === 0
  }

  /** Sets or removes an entry. Returns `false` if the value has to wait. */
  set(id: string, value: Value<A> | undefined): boolean {
    if (value !== undefined && this.#bytesWith(id, value) > this.#limit) {
      this.#waiting.set(id, value)
      return false
    }
    this.#waiting.delete(id)
    this.#entries.set(id, value)
    return true
  }

  /** Sets the values that have waited longest, up to the first one that still doesn't fit. */
  admit(): void {
    for (const [id, value] of this.#waiting) if (!this.set(id, value)) return
  }

  /** Returns the size that the map would have with the waiting value of this key, or `undefined` if none is waiting. */
  bytesWanted(id: string): number | undefined {
    const value = this.#waiting.get(id)
    return value && this.#bytesWith(id, value)
  }

  #bytesWith(id: string, value: Value<A>): number {
    return this.#entries.bytes + this.#entries.growth(id, value)
  }
}
