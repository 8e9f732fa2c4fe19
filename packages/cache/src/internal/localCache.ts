/** The values on one node, in Effect's `Cache`. This file knows nothing about the cluster. */
import { isolated } from "@gc/core/unstable/Safeguards"
import * as Cache from "effect/Cache"
import * as Clock from "effect/Clock"
import * as Context from "effect/Context"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Latch from "effect/Latch"
import * as Tracer from "effect/Tracer"
import { Doubts } from "./doubts.ts"

/** The shortest time after which a lookup counts as hanging, in milliseconds. */
const minPatience = 30_000

/** What a node has to forget. */
export interface Invalidation {
  /** It is `null` for all keys. */
  readonly key: string | null
  /** Whether a write may still commit. See `doubts.ts`. */
  readonly isInDoubt: boolean
}

export interface LocalCache<Key, A, E> {
  readonly get: (key: Key) => Effect.Effect<A, E>
  /** Forgets values, including those that are still being looked up. */
  readonly forget: (invalidation: Invalidation) => Effect.Effect<void>
  /** Forgets all values, and keeps no more. */
  readonly stop: Effect.Effect<void>
}

export const makeLocalCache = Effect.fnUntraced(function* <Key extends string, A, E, R>(
  name: string,
  lookup: (key: Key) => Effect.Effect<A, E, R>,
  capacity: number,
  maxAge: Duration.Duration
): Effect.fn.Return<LocalCache<Key, A, E>, never, R> {
  const services = yield* Effect.context<R>()
  const clock = yield* Clock.Clock
  const doubts = new Doubts()
  const maxMillis = Duration.toMillis(maxAge)
  const patience = Math.max(maxMillis, minPatience)
  const stopped = Latch.makeUnsafe()
  const hanging = `a lookup of the cache ${name} has not finished after ${patience / 1_000} s; check that it doesn't wait for this cache, or for a database connection that its reader holds, and raise maxAge if it needs that long`

  // The timer ends with the cache, or a lookup that never answers would keep the process alive.
  const giveUp = Effect.timeoutOrElse(stopped.await, {
    duration: patience,
    orElse: () => Effect.die(new Error(hanging))
  }).pipe(Effect.andThen(Effect.never))

  // Effect would give a lookup the services of its first reader. Inside a transaction, it would then cache uncommitted rows.
  const ownServices = (reader: Context.Context<never>): Context.Context<R> =>
    Context.merge(services, Context.pick(Tracer.ParentSpan)(reader))

  const load = (key: Key): Effect.Effect<A, E> => {
    const value: Effect.Effect<A, E, R> = isolated(Effect.scoped(Effect.suspend(() => lookup(key))))
    // The readers may hold what the lookup is waiting for, so they never wait for its interruption to finish.
    return Effect.acquireUseRelease(
      Effect.forkDetach(Effect.updateContext(value, ownServices), { startImmediately: true }),
      (fiber) => Effect.raceFirst(Fiber.join(fiber), giveUp),
      (fiber) => Effect.sync(() => fiber.interruptUnsafe())
    )
  }

  const cache: Cache.Cache<Key, A, E> = yield* Cache.makeWith(load, {
    capacity,
    timeToLive: (exit, key) =>
      stopped.isOpen() || Exit.isFailure(exit)
        ? 0
        : Math.min(maxMillis, doubts.maxAgeOf(key, clock.currentTimeMillisUnsafe()))
  })

  return {
    get: (key) => Cache.get(cache, key),
    forget: ({ isInDoubt, key }) =>
      Effect.suspend(() => {
        if (isInDoubt) doubts.cast(key, clock.currentTimeMillisUnsafe())
        return key === null ? Cache.invalidateAll(cache) : Cache.invalidate(cache, key as Key)
      }),
    stop: Effect.andThen(stopped.open, Cache.invalidateAll(cache))
  }
})
