/** Checks what subscriptions have received against what was published, by the guarantees of GC/1 section 13. */

/** One run of a node. */
interface Publisher {
  readonly name: string
}

/** What one subscription has received. */
export interface Received {
  readonly topic: string
  readonly entries: Array<{ id: number } | { gap: string; at: number }>
  readyAt?: number
}

export class TopicLedger {
  readonly published: Array<{ publisher: Publisher; topic: string; at: number }> = []
  #now = 0

  /** Notes a message, and returns the number that it has to carry. */
  publish(publisher: Publisher, topic: string): number {
    return this.published.push({ publisher, topic, at: ++this.#now }) - 1
  }

  /** Returns the record of a new subscription, and the functions that fill it. */
  subscribe(topic: string): {
    readonly record: Received
    readonly onReady: () => void
    readonly onMessage: (id: number) => void
    readonly onGap: (from: string) => void
  } {
    const record: Received = { topic, entries: [] }
    return {
      record,
      onReady: () => void (record.readyAt = ++this.#now),
      onMessage: (id: number) => void record.entries.push({ id }),
      onGap: (from: string) => void record.entries.push({ gap: from, at: ++this.#now })
    }
  }

  /**
   * Returns the guarantees that a subscription shows to be broken. `isComplete` says whether everything from a publisher
   * has had time to arrive, or to be reported. The messages from `calmFrom` on were published without faults.
   */
  check(
    { entries, readyAt, topic }: Received,
    isComplete: (publisher: Publisher) => boolean,
    calmFrom: number
  ): ReadonlyArray<string> {
    const problems = new Set<string>()
    for (const publisher of new Set(this.published.map((each) => each.publisher))) {
      const due = this.published.flatMap((each, id) =>
        each.publisher === publisher && each.topic === topic ? [{ id, at: each.at }] : []
      )
      let last: number | undefined
      let gapAt = 0
      const hasSilentLoss = (before: number) =>
        due.some(
          ({ at, id }) => (last === undefined ? at > (readyAt ?? Infinity) : id > last) && id < before && gapAt < at
        )
      for (const entry of entries) {
        if ("gap" in entry) {
          if (entry.gap === publisher.name) gapAt = entry.at
          continue
        }
        const message = this.published[entry.id]
        if (message?.publisher !== publisher) continue
        if (message.topic !== topic) problems.add("a message of another topic arrived")
        if (entry.id <= (last ?? -1)) problems.add("a message was repeated or out of order")
        if (hasSilentLoss(entry.id)) problems.add("a message followed a loss without a gap in between")
        last = entry.id
      }
      if (!isComplete(publisher)) continue
      if (hasSilentLoss(Infinity)) problems.add("the last messages were lost without a gap")
      const newest = due.at(-1)?.id ?? -1
      if (newest >= calmFrom && last !== newest) problems.add("messages did not arrive after the faults had ended")
    }
    return [...problems]
  }
}
