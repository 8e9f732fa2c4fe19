/** The holders of all keys. A presence keeps its entries by member, so a lookup there would take longer with each further node. */
import type { Change, Entry } from "@gc/core/Presence"

/** Puts the highest rank first. The node's name breaks a tie. */
const byRank = (a: Entry<number>, b: Entry<number>): number => b.value - a.value || (a.node < b.node ? -1 : 1)

/** Returns the holder among the entries of one key. */
export const holderAmong = (entries: ReadonlyArray<Entry<number>>): Entry<number> | undefined =>
  entries.toSorted(byRank)[0]

export class Holders {
  /** The entries of each key, in the order of their ranks. A key only has several while it is moving. */
  readonly #entries = new Map<string, ReadonlyArray<Entry<number>>>()

  apply(change: Change<number>): void {
    const others = this.#entries.get(change.key)?.filter(({ node }) => node !== change.node) ?? []
    const entries = change._tag === "Set" ? others.concat(change).sort(byRank) : others
    if (entries.length === 0) this.#entries.delete(change.key)
    else this.#entries.set(change.key, entries)
  }

  get(key: string): Entry<number> | undefined {
    return this.#entries.get(key)?.[0]
  }
}
