import type { Service } from "@gc/core/Cluster"
import { withoutContext } from "@gc/core/unstable/Safeguards"
import * as Context from "effect/Context"
import type { Cache, CacheOptions } from "../Cache.ts"
import { GcError } from "../GcError.ts"
import type { openCache } from "./clusterCache.ts"
import { left, type Runner } from "./runner.ts"
import { rejectUnlessEnding } from "./signals.ts"

let loaded: typeof openCache | undefined

/** Loads the code of caches, which apps without one therefore never pay for. */
export const loadCaches = async (): Promise<typeof openCache> =>
  (loaded ??= (await import("./clusterCache.ts")).openCache)

type AwaitOpening = <A>(opening: Promise<A>) => Promise<A>

/** Waits for a cache to open, which takes a moment. A test cluster replaces this, so that its virtual time passes meanwhile. */
export const AwaitOpening: Context.Reference<AwaitOpening> = Context.Reference<AwaitOpening>("@gc/node/AwaitOpening", {
  defaultValue: () => (opening) => opening
})

interface Opened {
  readonly options: CacheOptions<unknown>
  readonly cache: Promise<Cache<unknown>>
}

const optionKeys = ["lookup", "capacity", "maxAge"] as const

/** The caches of one cluster object, by name. */
export class ClusterCaches {
  readonly #opened = new Map<string, Opened>()
  readonly #cluster: Service
  readonly #runner: Runner

  constructor(cluster: Service, runner: Runner) {
    this.#cluster = cluster
    this.#runner = runner
  }

  async open(name: string, options: CacheOptions<unknown>): Promise<Cache<unknown>> {
    const open = await loadCaches()
    if (this.#runner.ended) return rejectUnlessEnding(left())
    const opened = this.#opened.get(name)
    if (opened === undefined) {
      const awaitOpening = Context.get(this.#runner.context, AwaitOpening)
      const cache = awaitOpening(withoutContext(open<unknown>, name, options, this.#cluster, this.#runner))
      this.#opened.set(name, { options, cache })
      cache.catch(() => this.#opened.delete(name))
      return cache
    }
    if (optionKeys.every((key) => opened.options?.[key] === options?.[key])) return opened.cache
    await opened.cache
    const text = `the cache ${name} is already open with a different lookup or other limits; open it once and keep the object, or use another name`
    throw new GcError("ChannelUnavailable", text)
  }
}
