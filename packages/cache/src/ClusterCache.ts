/**
 * Keeps the results of a lookup in the memory of each process. When one node changes a value, all nodes forget it. Only keys
 * travel between the nodes, so a value can be anything.
 *
 * **Details**
 *
 * These rules also apply to the caches of `@gc/node`.
 *
 * - The writer's next read is fresh. The other nodes forget the key as soon as its message arrives.
 * - A lookup that was under way during a change still answers the readers that were waiting for it, but its result isn't kept.
 * - A node clears its cache after a gap, and whenever a member joins, leaves or goes down. A process can stop between a write and
 *   its message, and the one that replaces it may be the only sign of that.
 * - A write that has failed or was cancelled can still commit later, and so can that of a member which has gone. The values that
 *   may be affected are therefore only kept for a second at first, and for twice as long after each further lookup.
 * - A node that leaves stops caching, and waits up to `drainTimeout` for the changes in progress. If one takes longer, the node
 *   logs a warning, because it can no longer tell the others.
 * - If a lookup hasn't finished after `maxAge`, or after 30 seconds if that is longer, its readers fail with an error, which is a
 *   defect in Effect.
 * - If a key doesn't fit into `maxMessageSize`, invalidating it clears the whole cache of the other nodes.
 * - All caches share the set of topics `gc.cache`, in which each has the topic of its name.
 *
 * **Gotchas**
 *
 * In these cases, a node can serve an old value for up to `maxAge`:
 *
 * - Something has written to your database without telling the cache.
 * - The writer can't reach the node, as during a partition or a pause. That ends when they are connected again, or when the node
 *   sees the writer's replacement join.
 * - A write was given up before the node opened the cache, but commits after the node has looked up its key.
 *
 * @since 0.5.0
 */
import type { ChannelError } from "@gc/core/ChannelError"
import type { Cluster, OptionInvalid } from "@gc/core/Cluster"
import { expectUnwrapped } from "@gc/core/unstable/Errors"
import { serviceClass } from "@gc/core/unstable/Node"
import type * as Context from "effect/Context"
import type * as Duration from "effect/Duration"
import type * as Effect from "effect/Effect"
import type * as Layer from "effect/Layer"
import type * as Scope from "effect/Scope"
import { makeCache } from "./internal/makeCache.ts"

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
   * of them are. An interrupted read doesn't wait for the lookup's finalizers. A failure isn't cached. All readers get the
   * same value, so don't modify it.
   */
  readonly get: (key: Key) => Effect.Effect<A, E>
  /**
   * Runs a write, and then invalidates the key on every node, even if the write fails or is interrupted. If you use a
   * transaction, pass all of it as the write. After your node has left, this fails with `NotConnected` instead of writing.
   */
  readonly change: <X, E2, R>(key: Key, write: Effect.Effect<X, E2, R>) => Effect.Effect<X, E2 | ChannelError, R>
  /**
   * Makes every node forget a key, after a write that has already committed. It doesn't wait for the other nodes. After your node
   * has left, this fails with `NotConnected`.
   */
  readonly invalidate: (key: Key) => Effect.Effect<void, ChannelError>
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
   * How long a value is kept after its lookup. This limits the damage of a change that your node doesn't hear of.
   * Default: 1 minute.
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
 * - If you open a name twice on one node, the two caches keep their own values, and hear of each other's changes as two nodes would.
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
    expectUnwrapped(options, "options")
    const { name, ...rest } = options
    return serviceClass<Self, Id, ClusterCache<Key, A, E>, ChannelError | OptionInvalid, Cluster | Scope.Scope | R>(
      id,
      make(name, rest)
    )
  }
