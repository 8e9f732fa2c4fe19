/** The values of one cache on one node. This file knows nothing about the other nodes. */
import * as AppValues from "@gc/core/unstable/AppValues"
import { withoutContext } from "@gc/core/unstable/Safeguards"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Tracer from "effect/Tracer"
import { LRUCache } from "lru-cache"
import type { CacheExtension } from "./cacheNode.ts"
import type { Counts } from "./cacheMetrics.ts"
import { CopyTimes } from "./copyTimes.ts"
import { Doubts } from "./doubts.ts"
import { all, type Invalidation } from "./keys.ts"
import { type Host, Lookups } from "./lookups.ts"
import { type Checked, Prefixes } from "./prefixes.ts"
import { Rechecks } from "./rechecks.ts"

/** The shortest time after which a lookup counts as hanging, in milliseconds. */
const minPatience = 30_000

interface Parts<A, E, R> {
  readonly name: string
  readonly extension: Pick<CacheExtension, "fork" | "log" | "now" | "timing">
  readonly capacity: number
  /** In milliseconds. */
  readonly maxAge: number
  readonly lookup: (key: string) => Effect.Effect<A, E, R>
  /** The services of the lookup. With those of its first reader, it would cache uncommitted rows inside a transaction. */
  readonly services: Context.Context<R>
  /** Whether a read at this time of the wall clock may use what the node has. */
  readonly isTrusted: (wall: number) => boolean
  readonly resumedAt: Host<AppValues.Snapshot<A>, E>["resumedAt"]
  readonly counts: Counts
}

interface Entry<A> extends Checked {
  readonly value: AppValues.Snapshot<A>
  readonly expiresAt: number
  /** Only the copies of a large value are timed. */
  readonly copyTimes: CopyTimes | undefined
}

/** A key that is being looked up. */
interface Pending<A, E> extends Checked {
  readonly lookups: Lookups<AppValues.Snapshot<A>, E>
  /** The services of its last reader. A lookup only takes its span, to continue its trace. */
  context: Context.Context<never>
}

export class LocalCache<A, E, R> {
  readonly #parts: Parts<A, E, R>
  readonly #values: LRUCache<string, Entry<A>>
  readonly #pending = new Map<string, Pending<A, E>>()
  readonly #doubts = new Doubts()
  readonly #prefixes = new Prefixes()
  readonly #rechecks = new Rechecks()
  #isStopped = false
  #hasWarned = false

  constructor(parts: Parts<A, E, R>) {
    this.#parts = parts
    // With `max`, the library would allocate the whole capacity in advance.
    this.#values = new LRUCache({ maxSize: parts.capacity, sizeCalculation: () => 1 })
  }

  get(key: string): Effect.Effect<A, E> {
    return Effect.suspend(() => {
      const wall = this.#parts.extension.timing.clock.currentTimeMillisUnsafe()
      const entry = this.#isTrusted(wall) ? this.#values.get(key) : undefined
      if (entry === undefined || wall >= entry.expiresAt || this.#dropIfAffected(key, entry)) return this.#miss(key)
      this.#parts.counts.hits++
      return Exit.succeed(
        entry.copyTimes === undefined ? AppValues.copyOf(entry.value) : this.#timedCopy(entry.value, entry.copyTimes)
      )
    })
  }

  #timedCopy(value: AppValues.Snapshot<A>, times: CopyTimes): A {
    const startedAt = performance.now()
    const copy = AppValues.copyOf(value)
    const endedAt = performance.now()
    if (!times.add(startedAt, endedAt) || this.#hasWarned) return copy
    this.#hasWarned = true
    const { extension, name } = this.#parts
    const text = `the reads of the cache ${name} are slow, because each gets its own copy of a value with ${AppValues.sizeOfLargeCopy(value)} fields, which takes ${(endedAt - startedAt).toFixed(2)} ms; if no reader changes that value, let the lookup freeze it and all objects in it with Object.freeze, and it will be shared`
    extension.log("Warn", `cache copies ${name}`, text, { cache: name })
    return copy
  }

  /** Forgets values, including those that are still being looked up. */
  forget(invalidation: Invalidation): void {
    const { isInDoubt, isPrefix, key, needsRecheck } = invalidation
    const {
      now,
      timing: { clock }
    } = this.#parts.extension
    const isUnchecked = needsRecheck && !this.#rechecks.add(invalidation, now())
    if (isInDoubt || isUnchecked) this.#doubts.cast(isPrefix ? null : key, clock.currentTimeMillisUnsafe())
    if (!isPrefix) {
      this.#values.delete(key)
      return this.#pending.get(key)?.lookups.invalidate()
    }
    if (key === "") this.#values.clear()
    this.#prefixes.add(key)
    if (this.#prefixes.size > this.#values.size + this.#pending.size) this.#sweep()
  }

  /** Forgets the keys again whose writes may have committed by now. */
  recheck(): void {
    for (const invalidation of this.#rechecks.takeDue(this.#parts.extension.now())) this.forget(invalidation)
  }

  #dropIfAffected(key: string, entry: Entry<A>): boolean {
    return this.#prefixes.affect(key, entry) && this.#values.delete(key)
  }

  /** Applies the prefixes to the lookups of a key. That has to happen before a reader joins them, or one of them ends. */
  #catchUp(key: string): void {
    const pending = this.#pending.get(key)
    if (pending !== undefined && this.#prefixes.affect(key, pending)) pending.lookups.invalidate()
  }

  /** Applies all prefixes. There are more of them than keys by then, so each has cost at most one visit. */
  #sweep(): void {
    for (const [key, entry] of Array.from(this.#values)) this.#dropIfAffected(key, entry)
    for (const key of this.#pending.keys()) this.#catchUp(key)
    this.#prefixes.clear()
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
        const isTrusted = this.#isTrusted(this.#parts.extension.timing.clock.currentTimeMillisUnsafe())
        this.#catchUp(key)
        const pending = this.#pending.getOrInsertComputed(key, () => ({
          lookups: new Lookups(key, this.#host),
          checked: this.#prefixes.last,
          context
        }))
        pending.context = context
        return Effect.sync(pending.lookups.read(isTrusted, (exit) => resume(Exit.map(exit, AppValues.copyOf<A>))))
      })
    )
  }

  /** The timers end with the node, or a lookup that never answers would keep the process alive. */
  readonly #after = (millis: number, action: () => void): (() => void) => {
    let isOver = false
    const timer = this.#parts.extension.fork(
      Effect.map(Effect.sleep(millis), () => {
        isOver = true
        action()
      })
    )
    return () => void (isOver || timer.interruptUnsafe())
  }

  readonly #start: Host<AppValues.Snapshot<A>, E>["start"] = (key, onExit) => {
    const { counts, extension, lookup, maxAge, name, services } = this.#parts
    const startedAt = extension.now()
    const span = Context.getOrUndefined(this.#pending.get(key)?.context ?? Context.empty(), Tracer.ParentSpan)
    const run = Effect.runForkWith(span === undefined ? services : Context.add(services, Tracer.ParentSpan, span))
    const value = Effect.map(Effect.scoped(Effect.suspend(() => lookup(key))), AppValues.snapshotOf<A>)
    const fiber = withoutContext(() => run(value))
    const patience = Math.max(maxAge, minPatience)
    let isCancelled = false
    const giveUp = (): void => {
      const text = `a lookup of the cache ${name} has not finished after ${patience / 1_000} s; check that it doesn't wait for this cache, or for a database connection that its reader holds, and raise maxAge if it needs that long`
      onExit(Exit.die(new Error(text)))
      fiber.interruptUnsafe()
    }
    const cancelTimer = fiber.pollUnsafe() === undefined ? this.#after(patience, giveUp) : undefined
    fiber.addObserver((exit) => {
      cancelTimer?.()
      counts[Exit.isSuccess(exit) ? "lookups" : isCancelled ? "cancelledLookups" : "failedLookups"]++
      counts.lookupTime += extension.now() - startedAt
      this.#catchUp(key)
      onExit(exit)
    })
    // The readers may hold what the lookup is waiting for, so they never wait for its interruption to finish.
    return () => {
      isCancelled = true
      fiber.interruptUnsafe()
    }
  }

  readonly #host: Host<AppValues.Snapshot<A>, E> = {
    now: () => this.#parts.extension.now(),
    resumedAt: () => this.#parts.resumedAt(),
    after: this.#after,
    start: this.#start,
    keep: (key, value) => {
      if (this.#isStopped) return
      const wall = this.#parts.extension.timing.clock.currentTimeMillisUnsafe()
      const maxAge = Math.min(this.#parts.maxAge, this.#doubts.maxAgeOf(key, wall))
      const copyTimes = AppValues.sizeOfLargeCopy(value) > 0 ? new CopyTimes() : undefined
      this.#values.set(key, { value, expiresAt: wall + maxAge, checked: this.#prefixes.last, copyTimes })
    },
    onIdle: (key) => void this.#pending.delete(key),
    onStuck: () => {
      const { extension, name } = this.#parts
      const text = `a lookup of the cache ${name} is slow or stuck, so a later reader has started another one for its key`
      extension.log("Info", `cache stuck ${name}`, text, { cache: name })
    }
  }
}
