/** The metrics of one cache. Updating them costs more than a hit, so the cache only counts, and reports about once a second. */
import { counter } from "@gc/core/NodeMetric"
import type { NodeHandle } from "@gc/core/unstable/Features"

const reads = counter({
  name: "gc_cache_reads_total",
  description: 'Reads of a cache, by the attributes "name" and "outcome": hit, or miss if the read waited for a lookup',
  values: { outcome: ["hit", "miss"] }
})
const lookups = counter({
  name: "gc_cache_lookups_total",
  description:
    'Lookups that have ended, by the attributes "name" and "outcome": ok, or failed if one has failed or was cancelled',
  values: { outcome: ["ok", "failed"] }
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

/** The times are in milliseconds. */
export type Counts = Record<
  "hits" | "misses" | "lookups" | "failedLookups" | "lookupTime" | "writes" | "waitTime",
  number
>

export class CacheMetrics {
  readonly counts: Counts = { hits: 0, misses: 0, lookups: 0, failedLookups: 0, lookupTime: 0, writes: 0, waitTime: 0 }
  readonly #handle: NodeHandle
  readonly #name: string
  #reported: Counts | undefined

  constructor(handle: NodeHandle, name: string) {
    this.#handle = handle
    this.#name = name
    this.report()
  }

  close(): void {
    this.report()
    this.#handle.counters.caches.delete(this.#name)
  }

  report(): void {
    const { context, counters } = this.#handle
    const [name, before, now] = [this.#name, this.#reported, this.counts]
    const since = (key: keyof Counts): number => now[key] - (before?.[key] ?? 0)
    if (before !== undefined && (Object.keys(now) as Array<keyof Counts>).every((key) => since(key) === 0)) return
    this.#reported = { ...now }
    reads.add(context, since("hits"), { name, outcome: "hit" })
    reads.add(context, since("misses"), { name, outcome: "miss" })
    lookups.add(context, since("lookups"), { name, outcome: "ok" })
    lookups.add(context, since("failedLookups"), { name, outcome: "failed" })
    lookupSeconds.add(context, since("lookupTime") / 1_000, { name })
    writes.add(context, since("writes"), { name })
    waitSeconds.add(context, since("waitTime") / 1_000, { name })
    const { hits = 0, misses = 0 } = counters.caches.get(name) ?? {}
    counters.caches.set(name, { name, hits: hits + since("hits"), misses: misses + since("misses") })
  }
}
