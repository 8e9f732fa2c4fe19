/**
 * The topics that a node remembers for one peer and name, because either side doesn't want them. A large cluster has
 * many such tables, so those of a node share a `TopicBudget`. Forgetting a topic never loses a message. The topic is only
 * sent again until it is muted again.
 */

/** An upper bound on the memory of an entry, in bytes: two for each character, the string's header, and room in a `Map`. */
const costOf = (topic: string): number => 2 * topic.length + 144

/** What a budget needs of a `TopicTable`, or of a peer's `Filters`. */
interface Table {
  readonly bytes: number
  readonly forget: () => void
}

/** Bounds the memory of several tables together. */
export class TopicBudget {
  readonly #maxBytes: number
  /** The tables that aren't empty. */
  readonly #tables = new Set<Table>()
  #bytes = 0

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes
  }

  hasRoomFor(bytes: number): boolean {
    return this.#bytes + bytes <= this.#maxBytes
  }

  /** If an entry of this size doesn't fit, frees at least half of the budget. Small tables keep their topics. */
  makeRoom(bytes: number): void {
    if (this.hasRoomFor(bytes)) return
    const small = this.#bytes / this.#tables.size / 2
    for (const table of this.#tables) if (table.bytes > small) table.forget()
  }

  /** Records that a table has grown by these bytes, or shrunk if they are negative. */
  onChange(table: Table, bytes: number): void {
    this.#bytes += bytes
    if (table.bytes > 0) this.#tables.add(table)
    else this.#tables.delete(table)
  }
}

/** The budgets of a node, for the mutes and filters of its peers, and for the topics that it has no subscriber for. */
export type TopicBudgets = Readonly<Record<"muted" | "unwanted", TopicBudget>>

export const makeBudgets = (bytes: number): TopicBudgets => ({
  muted: new TopicBudget(bytes / 2),
  unwanted: new TopicBudget(bytes / 2)
})

/** A count for each of some topics. */
export class TopicTable {
  readonly #budget: TopicBudget
  readonly #onForgotten: (() => void) | undefined
  readonly #counts = new Map<string, number>()
  bytes = 0

  constructor(budget: TopicBudget, onForgotten?: () => void) {
    this.#budget = budget
    this.#onForgotten = onForgotten
  }

  get size(): number {
    return this.#counts.size
  }

  countOf(topic: string): number {
    return this.#counts.get(topic) ?? 0
  }

  /** Counts a topic once more, and returns its count. A new topic can make any table of the budget forget its own. */
  add(topic: string): number {
    const count = this.countOf(topic) + 1
    if (count === 1) {
      this.#budget.makeRoom(costOf(topic))
      this.#charge(costOf(topic))
    }
    this.#counts.set(topic, count)
    return count
  }

  delete(topic: string): void {
    if (this.#counts.delete(topic)) this.#charge(-costOf(topic))
  }

  clear(): void {
    this.#counts.clear()
    this.#charge(-this.bytes)
  }

  /** Clears the table to make room, and tells its owner. */
  forget(): void {
    this.clear()
    this.#onForgotten?.()
  }

  #charge(bytes: number): void {
    this.bytes += bytes
    this.#budget.onChange(this, bytes)
  }
}
