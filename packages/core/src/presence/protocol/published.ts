import { Entries, type OnChange, type Value } from "./entries.ts"
import { encodeUpdate, maxParts } from "./messages.ts"

/** The log of changes keeps at least this many changes, plus one for each entry in the map. */
const spareChanges = 1_024

/**
 * Returns the minimum delay between two updates, in milliseconds. It keeps the total for all readers at 500 a second.
 */
export const sendInterval = (readers: number): number => Math.max(20, 2 * readers)

/**
 * This node's entries, and a log of the IDs that changed. `state` is the map's version, which starts at 1 and grows by
 * one with each change.
 */
export class Published<A> {
  readonly entries: Entries<A>
  readonly session: number
  #log: Array<string> = []
  /** The version that the map had before the oldest change in the log. */
  #first = 1
  /** A cache of encoded updates, keyed by the version that they start from. Most readers need the same one. */
  readonly #messages = new Map<number, ReadonlyArray<Uint8Array>>()

  constructor(session: number, onChange: OnChange<A>) {
    this.session = session
    this.entries = new Entries((id, before) => {
      this.#record(id)
      onChange(id, before)
    })
  }

  get state(): number {
    return this.#first + this.#log.length
  }

  /**
   * Returns the messages for a reader that has this version of the map: the changed keys, or the whole map if the log
   * doesn't go back that far.
   */
  since(state: number): ReadonlyArray<Uint8Array> {
    const from = state < this.#first ? 0 : state
    const known = this.#messages.get(from)
    if (known !== undefined) return known
    const changes = from === 0 ? this.entries.values : this.#changesSince(from)
    const encoded = encodeUpdate({ session: this.session, from, to: this.state, changes })
    // Removed keys can make changes larger than the whole map.
    const messages = encoded.length > maxParts ? this.since(0) : encoded
    this.#messages.set(from, messages)
    return messages
  }

  #changesSince(state: number): ReadonlyMap<string, Value<A> | undefined> {
    return new Map(this.#log.slice(state - this.#first).map((id) => [id, this.entries.values.get(id)]))
  }

  #record(id: string): void {
    if (this.#messages.size > 0) this.#messages.clear()
    this.#log.push(id)
    const kept = spareChanges + this.entries.values.size
    if (this.#log.length <= 2 * kept) return
    this.#first += this.#log.length - kept
    this.#log = this.#log.slice(-kept)
  }
}
