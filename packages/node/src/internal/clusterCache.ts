import * as ClusterCache from "@gc/cache"
import { Cluster, type Service } from "@gc/core/Cluster"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Scope from "effect/Scope"
import type { Cache, CacheOptions } from "../Cache.ts"
import { GcError } from "../GcError.ts"
import { expectFunction } from "./options.ts"
import { errorOf, left, type Runner } from "./runner.ts"
import { rejectUnlessEnding } from "./signals.ts"

/** Carries what the app's function has thrown, which has to reach the app unchanged. */
class Thrown {
  readonly error: unknown

  constructor(error: unknown) {
    this.error = error
  }
}

const attempt = <A>(run: () => A | PromiseLike<A>): Effect.Effect<A, Thrown> =>
  Effect.tryPromise({ try: async () => run(), catch: (error) => new Thrown(error) })

/** Runs the app's lookup. Creating a signal costs as much as the rest of a miss, so that only happens if the lookup reads it. */
const lookUp = <A>(lookup: CacheOptions<A>["lookup"], key: string): Effect.Effect<A, Thrown> => {
  const controller = new AbortController()
  const context = {
    get signal() {
      return controller.signal
    }
  }
  return Effect.onInterrupt(
    attempt(() => lookup(key, context)),
    () => Effect.sync(() => controller.abort())
  )
}

const settle = <A>(exit: Exit.Exit<A, unknown>): Promise<A> => {
  if (Exit.isSuccess(exit)) return Promise.resolve(exit.value)
  const thrown = Cause.squash(exit.cause)
  if (thrown instanceof Thrown) return Promise.reject(thrown.error)
  const error = errorOf(exit.cause)
  const hasLeft = error instanceof GcError && error.code === "NotConnected"
  return hasLeft ? rejectUnlessEnding(left()) : Promise.reject(error)
}

/** Opens a cache of `@gc/cache` for as long as the cluster object lasts, and translates it to promises. */
export const openCache = async <T>(
  name: string,
  options: CacheOptions<T>,
  cluster: Service,
  runner: Runner
): Promise<Cache<T>> => {
  // Unlike `runner.run`, this lets a lookup or a write finish after the node has left.
  const run = <A>(effect: Effect.Effect<A, unknown>): Promise<A> => {
    const fiber = runner.fork(effect)
    const exit = fiber.pollUnsafe()
    if (exit !== undefined) return settle(exit)
    return new Promise((resolve) => fiber.addObserver((ended) => resolve(settle(ended))))
  }

  // Invalid options are passed on as they are, so that `make` can say what is wrong with them.
  const lookup = (options as Partial<CacheOptions<T>> | undefined)?.lookup
  const translated =
    typeof lookup === "function" ? { ...options, lookup: (key: string) => lookUp(lookup, key) } : options
  const making = ClusterCache.make(name, translated as ClusterCache.Options<string, T, Thrown, never>)
  const scope = Scope.makeUnsafe()
  const cache = await run(Scope.provide(Effect.provideService(making, Cluster, cluster), scope))
  runner.lifetime.onEnd(() => runner.fork(Scope.close(scope, Exit.void)))

  return {
    name,
    get: (key) => run(cache.get(key)),
    change: async (keys, write) => {
      expectFunction("the write", write, "a function that starts the write, such as () => database.update(row)")
      return run(cache.change(keys, attempt(write)))
    },
    invalidate: (keys) => run(cache.invalidate(keys)),
    invalidateAll: () => run(cache.invalidateAll)
  }
}
