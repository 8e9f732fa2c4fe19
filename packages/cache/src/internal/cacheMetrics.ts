/** The metrics of one cache. Updating them costs more than a hit, so the cache only counts, and reports about once a second. */
import { counter, gauge } from "@gc/core/NodeMetric"
import type { CacheExtension } from "./cacheNode.ts"

const reads = counter({
  name: "gc_cache_reads_total",
  description: 'Reads of a cache, by the attributes "name" and "outcome": hit, or miss if the read waited for a lookup',
  values: { outcome: ["hit", "miss"] }
})
const lookups = counter({
  name: "gc_cache_lookups_total",
  description:
    'Lookups that have ended, by the attributes "name" and "outcome": ok, failed, or cancelled if no reader was waiting for one any more',
  values: { outcome: ["ok", "failed", "cancelled"] }
})
const lookupSeconds = counter({
  name: "gc_cache_lookup_seconds_total",
  description: 'The time that those lookups have taken, by the attribute "name"'
})
const writes = counter({
  name: "gc_cache_writes_total",
  description: 'Changes and invalidations that this node has made, by the attribute "name"'
})
const waitSeconds = counter({
  name: "gc_cache_write_wait_seconds_total",
  description: 'The time that those writes have waited for the other nodes, by the attribute "name"'
})
const waitingWrites = gauge({
  name: "gc_cache_waiting_writes",
  description: 'The writes that are waiting for the other nodes at present, by the attribute "name"'
})

/** The times are in milliseconds. */
export type Counts = Record<
  | "hits"
  | "misses"
  | "lookups"
  | "failedLookups"
  | "cancelledLookups"
  | "lookupTime"
  | "writes"
  | "waitingWrites"
  | "waitTime",
  number
>

/** What observers learn of a cache. */
type Row = { readonly name: string } & Pick<Counts, "failedLookups" | "hits" | "lookups" | "misses" | "waitingWrites">

const rowsByNode = new WeakMap<CacheExtension, Map<string, Row>>()

/** Returns the rows of a node's caches, by name. */
const rowsOf = (extension: CacheExtension): Map<string, Row> =>
  rowsByNode.getOrInsertComputed(extension, () => {
    const rows = new Map<string, Row>()
    extension.tools.addRows("caches", () => [...rows.values()])
    return rows
  })

export class CacheMetrics {
  readonly counts: Counts = {
    hits: 0,
    misses: 0,
    lookups: 0,
    failedLookups: 0,
    cancelledLookups: 0,
    lookupTime: 0,
    writes: 0,
    waitingWrites: 0,
    waitTime: 0
  }
  readonly #extension: CacheExtension
  readonly #name: string
  #reported: Counts | undefined

  constructor(extension: CacheExtension, name: string) {
    this.#extension = extension
    this.#name = name
    this.report()
  }

  close(): void {
    this.report()
    rowsOf(this.#extension).delete(this.#name)
  }

  report(): void {
    const { context } = this.#extension
    const rows = rowsOf(this.#extension)
    const [name, before, now] = [this.#name, this.#reported, this.counts]
    const since = (key: keyof Counts): number => now[key] - (before?.[key] ?? 0)
    if (before !== undefined && (Object.keys(now) as Array<keyof Counts>).every((key) => since(key) === 0)) return
    this.#reported = { ...now }
    reads.add(context, since("hits"), { name, outcome: "hit" })
    reads.add(context, since("misses"), { name, outcome: "miss" })
    lookups.add(context, since("lookups"), { name, outcome: "ok" })
    lookups.add(context, since("failedLookups"), { name, outcome: "failed" })
    lookups.add(context, since("cancelledLookups"), { name, outcome: "cancelled" })
    lookupSeconds.add(context, since("lookupTime") / 1_000, { name })
    writes.add(context, since("writes"), { name })
    waitSeconds.add(context, since("waitTime") / 1_000, { name })
    // A node can open a cache several times under one name, and observers get the sum.
    const row = rows.get(name)
    const total = (key: Exclude<keyof Row, "name">): number => Math.max(0, (row?.[key] ?? 0) + since(key))
    waitingWrites.set(context, total("waitingWrites"), { name })
    rows.set(name, {
      name,
      hits: total("hits"),
      misses: total("misses"),
      lookups: total("lookups"),
      failedLookups: total("failedLookups"),
      waitingWrites: total("waitingWrites")
    })
  }
}
