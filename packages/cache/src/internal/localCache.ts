/** The values of one cache on one node. This file knows nothing about the other nodes. */
import type { NodeHandle } from "@gc/core/unstable/Features"
import { frozenCopy, withoutContext } from "@gc/core/unstable/Safeguards"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Tracer from "effect/Tracer"
import { LRUCache } from "lru-cache"
import type { Counts } from "./cacheMetrics.ts"
import { Doubts } from "./doubts.ts"
import { all, type Invalidation } from "./keys.ts"
import { type Host, Lookups } from "./lookups.ts"

/** The shortest time after which a lookup counts as hanging, in milliseconds. */
const minPatience = 30_000

interface Parts<A, E, R> {
  readonly name: string
  readonly handle: Pick<NodeHandle, "clock" | "fork" | "log" | "now">
  readonly capacity: number
  /** In milliseconds. */
  readonly maxAge: number
  readonly lookup: (key: string) => Effect.Effect<A, E, R>
  /** The services of the lookup. With those of its first reader, it would cache uncommitted rows inside a transaction. */
  readonly services: Context.Context<R>
  /** Whether a read at this time of the wall clock may use what the node has. */
  readonly isTrusted: (wall: number) => boolean
  readonly resumedAt: Host<A, E>["resumedAt"]
  readonly counts: Counts
}

interface Entry<A> {
  readonly value: Exit.Exit<A>
  readonly expiresAt: number
}

export class LocalCache<A, E, R> {
  readonly #parts: Parts<A, E, R>
  readonly #values: LRUCache<string, Entry<A>>
  readonly #lookups = new Map<string, Lookups<A, E>>()
  readonly #doubts = new Doubts()
  /** The services of the last reader that is waiting for each key. A lookup only takes its span, to continue its trace. */
  readonly #readerContexts = new Map<string, Context.Context<never>>()
  #isStopped = false

  constructor(parts: Parts<A, E, R>) {
    this.#parts = parts
    // With `max`, the library would allocate the whole capacity in advance.
    this.#values = new LRUCache({ maxSize: parts.capacity, sizeCalculation: () => 1 })
  }

  get(key: string): Effect.Effect<A, E> {
    return Effect.suspend(() => {
      const wall = this.#parts.handle.clock.currentTimeMillisUnsafe()
      const entry = this.#isTrusted(wall) ? this.#values.get(key) : undefined
      if (entry === undefined || wall >= entry.expiresAt) return this.#miss(key)
      this.#parts.counts.hits++
      return entry.value
    })
  }

  /** Forgets values, including those that are still being looked up. */
  forget({ isInDoubt, isPrefix, key }: Invalidation): void {
    if (isInDoubt) this.#doubts.cast(isPrefix ? null : key, this.#parts.handle.clock.currentTimeMillisUnsafe())
    if (!isPrefix) {
      this.#values.delete(key)
      return this.#lookups.get(key)?.invalidate()
    }
    if (key === "") this.#values.clear()
    for (const each of Array.from(this.#values.keys())) if (each.startsWith(key)) this.#values.delete(each)
    for (const [each, lookups] of this.#lookups) if (each.startsWith(key)) lookups.invalidate()
  }

  /** Forgets all values, and keeps no more. */
  stop(): void {
    this.#isStopped = true
    this.forget(all)
  }

  #isTrusted(wall: number): boolean {
    return !this.#isStopped && this.#parts.isTrusted(wall)
  }

  #miss(key: string): Effect.Effect<A, E> {
    this.#parts.counts.misses++
    return Effect.withFiber(({ context }) =>
      Effect.callback<A, E>((resume) => {
        const isTrusted = this.#isTrusted(this.#parts.handle.clock.currentTimeMillisUnsafe())
        const lookups = this.#lookups.get(key) ?? new Lookups(key, this.#host)
        this.#lookups.set(key, lookups)
        this.#readerContexts.set(key, context)
        return Effect.sync(lookups.read(isTrusted, resume))
      })
    )
  }

  /** The timers end with the node, or a lookup that never answers would keep the process alive. */
  readonly #after = (millis: number, action: () => void): (() => void) => {
    let isOver = false
    const timer = this.#parts.handle.fork(
      Effect.map(Effect.sleep(millis), () => {
        isOver = true
        action()
      })
    )
    return () => void (isOver || timer.interruptUnsafe())
  }

  readonly #start: Host<A, E>["start"] = (key, onExit) => {
    const { counts, handle, lookup, maxAge, name, services } = this.#parts
    const startedAt = handle.now()
    const span = Context.getOrUndefined(this.#readerContexts.get(key) ?? Context.empty(), Tracer.ParentSpan)
    const run = Effect.runForkWith(span === undefined ? services : Context.add(services, Tracer.ParentSpan, span))
    const value = Effect.map(Effect.scoped(Effect.suspend(() => lookup(key))), frozenCopy)
    const fiber = withoutContext(() => run(value))
    const patience = Math.max(maxAge, minPatience)
    const giveUp = (): void => {
      const text = `a lookup of the cache ${name} has not finished after ${patience / 1_000} s; check that it doesn't wait for this cache, or for a database connection that its reader holds, and raise maxAge if it needs that long`
      onExit(Exit.die(new Error(text)))
      fiber.interruptUnsafe()
    }
    const cancelTimer = fiber.pollUnsafe() === undefined ? this.#after(patience, giveUp) : undefined
    fiber.addObserver((exit) => {
      cancelTimer?.()
      counts[Exit.isSuccess(exit) ? "lookups" : "failedLookups"]++
      counts.lookupTime += handle.now() - startedAt
      onExit(exit)
    })
    // The readers may hold what the lookup is waiting for, so they never wait for its interruption to finish.
    return () => fiber.interruptUnsafe()
  }

  readonly #host: Host<A, E> = {
    now: () => this.#parts.handle.now(),
    resumedAt: () => this.#parts.resumedAt(),
    after: this.#after,
    start: this.#start,
    keep: (key, value) => {
      if (this.#isStopped) return
      const wall = this.#parts.handle.clock.currentTimeMillisUnsafe()
      const maxAge = Math.min(this.#parts.maxAge, this.#doubts.maxAgeOf(key, wall))
      this.#values.set(key, { value: Exit.succeed(value), expiresAt: wall + maxAge })
    },
    onIdle: (key) => {
      this.#lookups.delete(key)
      this.#readerContexts.delete(key)
    },
    onStuck: () => {
      const { handle, name } = this.#parts
      const text = `a lookup of the cache ${name} is slow or stuck, so a later reader has started another one for its key`
      handle.log.writeLimited("Info", `cache stuck ${name}`, text, { cache: name })
    }
  }
}
