/**
 * The prefixes that a cache has been told to forget. Visiting all keys for each of them would block the event loop, so they are only
 * numbered. Whatever the cache has for a key is checked against the newer ones when it is used.
 */

/** Something that a cache has for a key. */
export interface Checked {
  /** The number of the last prefix that it has been checked against. */
  checked: number
}

export class Prefixes {
  /** The number of the last prefix. */
  last = 0
  readonly #numbers = new Map<string, number>()
  readonly #lengths = new Set<number>()

  get size(): number {
    return this.#numbers.size
  }

  add(prefix: string): void {
    this.#numbers.set(prefix, ++this.last)
    this.#lengths.add(prefix.length)
  }

  /** Whether a prefix of the key has been added since the last check of this part. */
  affect(key: string, part: Checked): boolean {
    const { checked } = part
    if (checked === this.last) return false
    part.checked = this.last
    for (const length of this.#lengths)
      if (length <= key.length && (this.#numbers.get(key.slice(0, length)) ?? 0) > checked) return true
    return false
  }

  /** Frees the memory. Check everything that the cache has first. */
  clear(): void {
    this.#numbers.clear()
    this.#lengths.clear()
  }
}
