/**
 * Keeps the results of a lookup in the memory of each process. When one node changes a value, all nodes forget it. Only keys
 * travel between the nodes, so a value can be anything.
 *
 * Once a write has returned, no member answers a later read with the old value. The reference has
 * [the exact guarantee and its exceptions](https://github.com/gc-cluster/gc/blob/main/docs/reference/caches.md).
 *
 * @since 0.5.0
 */
import type { ChannelError } from "@gc/core/ChannelError"
import type { Cluster, OptionInvalid } from "@gc/core/Cluster"
import { serviceClass } from "@gc/core/unstable/Node"
import * as OptionChecks from "@gc/core/unstable/OptionChecks"
import type * as Context from "effect/Context"
import type * as Duration from "effect/Duration"
import type * as Effect from "effect/Effect"
import type * as Layer from "effect/Layer"
import type * as Scope from "effect/Scope"
import { makeCache } from "./internal/makeCache.ts"

/**
 * The keys that a write affects: one key, all keys with a prefix such as `{ prefix: "tenant-7/" }`, or a list of keys and prefixes.
 *
 * @category models
 * @since 0.6.0
 */
export type Keys<Key extends string = string> =
  | Key
  | { readonly prefix: string }
  | ReadonlyArray<Key | { readonly prefix: string }>

/**
 * The part of a named cache that is on your node. Its keys are strings, and any other key is a defect.
 *
 * @category models
 * @since 0.5.0
 */
export interface ClusterCache<Key extends string, A, E = never> {
  /** The name of the cache. */
  readonly name: string
  /**
   * Returns the cached value of a key, or looks it up. Concurrent reads share one lookup, which is only interrupted once all
   * of them are. An interrupted read doesn't wait for the lookup's finalizers. A failure isn't cached. Each read returns its own
   * copy of the plain objects, arrays and dates in the value, unless the lookup has frozen them.
   */
  readonly get: (key: Key) => Effect.Effect<A, E>
  /**
   * Runs a write, and then waits until every node has forgotten the keys, even if the write fails. If it is interrupted, the
   * nodes still forget them, but this doesn't wait. Inside a transaction of `effect/sql`, the keys are forgotten after the commit, and
   * `withTransaction` waits for that. After your node has left, this fails with `NotConnected` instead of writing.
   */
  readonly change: <X, E2, R>(keys: Keys<Key>, write: Effect.Effect<X, E2, R>) => Effect.Effect<X, E2 | ChannelError, R>
  /**
   * Makes every node forget keys after a write that has already happened. Once you have used it, the others clear their caches when
   * your node leaves, because it might have stopped between a write and this call. `change` doesn't have that cost.
   */
  readonly invalidate: (keys: Keys<Key>) => Effect.Effect<void, ChannelError>
  /** Makes every node forget all keys of this cache. Otherwise, it behaves like `invalidate`. */
  readonly invalidateAll: Effect.Effect<void, ChannelError>
}

/**
 * The limits of a cache. They only apply to your own node.
 *
 * @category models
 * @since 0.5.0
 */
export interface Limits {
  // limits of "./internal/options.ts", written by "npm run generate"
  /**
   * The maximum number of values that your node keeps. Beyond that, it forgets those that it has gone longest without
   * reading. Default: 10000.
   */
  readonly capacity?: number | undefined
  /**
   * How long a value is kept after its lookup. This limits the damage of a write that doesn't tell the cache. Default:
   * 1 minute.
   */
  readonly maxAge?: Duration.Input | undefined
}

/**
 * The options of a cache.
 *
 * @category models
 * @since 0.5.0
 */
export interface Options<Key extends string, A, E, R> extends Limits {
  /**
   * Reads the value of a key from your primary database. Its result is shared, so it gets the services with which the cache was
   * built instead of the reader's, and runs outside the reader's transaction and `AsyncLocalStorage`.
   */
  readonly lookup: (key: Key) => Effect.Effect<A, E, R>
}

/**
 * Opens a cache until the scope closes. Members that open the same name invalidate each other's keys, whether they use Effect or
 * `@gc/node`.
 *
 * **When to use**
 *
 * Use `make` if you only know the name at run time. Otherwise, use {@link Service}, whose layer also waits for the nodes from the
 * first lookups of your discovery.
 *
 * **Details**
 *
 * - The name consists of 1 to 55 letters, digits, `_`, `.` or `-`.
 * - If you open a name twice on one node, the two caches keep their own values, and invalidate each other's.
 * - The first cache of a node waits until the other members have answered, for at most 4 seconds by default.
 * - Once the scope has closed, `get` looks up every key, and the other methods fail with `NotConnected`.
 *
 * @category constructors
 * @since 0.5.0
 */
export const make = <A, E = never, R = never, Key extends string = string>(
  name: string,
  options: Options<Key, A, E, R>
): Effect.Effect<ClusterCache<Key, A, E>, ChannelError | OptionInvalid, Cluster | Scope.Scope | R> =>
  makeCache(name, options)

/**
 * The class that {@link Service} returns.
 *
 * @category models
 * @since 0.5.0
 */
export interface ServiceClass<Self, Id extends string, Key extends string, A, E, R> extends Context.ServiceClass<
  Self,
  Id,
  ClusterCache<Key, A, E>
> {
  /** Opens the cache, after waiting up to 3 seconds for the other nodes. It requires the services of your lookup. */
  readonly layer: Layer.Layer<Self, ChannelError | OptionInvalid, Cluster | Exclude<R, Scope.Scope>>
}

/**
 * Defines a service for the cache with a name.
 *
 * **Example** (The prices of products)
 *
 * ```ts
 * import * as ClusterCache from "@gc/cache"
 * import { SqlClient } from "effect/sql/SqlClient"
 *
 * export class Prices extends ClusterCache.Service<Prices>()("app/Prices", {
 *   name: "prices",
 *   lookup: (product) => SqlClient.use((sql) => sql`SELECT cents FROM prices WHERE product = ${product}`)
 * }) {}
 * ```
 *
 * @category services
 * @since 0.5.0
 */
export const Service =
  <Self>() =>
  <const Id extends string, A, E = never, R = never, Key extends string = string>(
    id: Id,
    options: { readonly name: string } & Options<Key, A, E, R>
  ): ServiceClass<Self, Id, Key, A, E, R> => {
    OptionChecks.expectUnwrapped(options, "options")
    const { name, ...rest } = options
    return serviceClass<Self, Id, ClusterCache<Key, A, E>, ChannelError | OptionInvalid, Cluster | Scope.Scope | R>(
      id,
      make(name, rest)
    )
  }
