/**
 * Keeps the results of a lookup in the memory of each process. When one node changes a value, all nodes forget it. Only keys
 * travel between the nodes, so a value can be anything.
 *
 * **Details**
 *
 * These rules also apply to the caches of `@gc/node`.
 *
 * - Once `change`, `invalidate` or `invalidateAll` has returned, no member answers a later read with the old value. The writer
 *   waits until the members with a cache have forgotten the keys. A read that began earlier may still get the old value.
 * - A member that doesn't answer delays a write until all members have declared it down, and for less than 11 seconds with the
 *   default detector. It never fails the write.
 * - A node that can't be sure that it has heard of every write looks up every read. That happens while it can't reach a member that
 *   others still reach, until its discovery has answered, and for a round trip after a long pause or a minute without reads. It also
 *   happens while two nodes with a cache are connected to a third that has one, but not to each other.
 * - A node runs one lookup at a time for a key. If that takes more than 3 seconds, a later reader starts another.
 * - Each reader gets its own copy of the plain objects, arrays and dates in a value, including the results of `pg` and postgres.js.
 *   Other instances of classes are shared, and so is any part that the lookup has frozen at every depth. If the copies take milliseconds,
 *   the node logs a warning.
 * - A node clears its caches when a member goes down, when the next one joins, and after a lost message or a long pause. It also does
 *   so when a member leaves that has ever used `invalidate` or `invalidateAll`, has cut off work, or is exiting without a shutdown.
 * - A write may be part of a transaction that commits later, as in the hook of an ORM. Unless that transaction is one of `effect/sql`,
 *   all nodes forget its keys again after about 1 and 5 seconds. `invalidateAll` only takes effect once.
 * - A write that has failed or was cancelled can still commit later, and so can that of a member which has gone. The values that
 *   may be affected are therefore only kept for a second at first, and for twice as long after each further lookup.
 * - A node that leaves waits up to `drainTimeout` for the changes in progress. Once it has left, it looks up every read.
 * - If a lookup hasn't finished after `maxAge`, or after 30 seconds if that is longer, its readers fail with an error, which is a
 *   defect in Effect.
 * - Invalidating a key of more than about 32 KiB clears the whole cache of the other nodes.
 *
 * **Gotchas**
 *
 * In these cases, a node can serve an old value for up to `maxAge`:
 *
 * - Something has written to your database without telling the cache.
 * - A write commits more than 5 seconds after `change` has returned, or after all the nodes that knew of it have stopped.
 * - A node stops between a write and its very first `invalidate`. To prevent that, use `change`, or let the shutdown wait for your
 *   requests.
 * - The network splits, and the node keeps running while neither the writer nor any member on the writer's side can reach it. The node
 *   catches up when it hears from the writer again, or when the next member joins it.
 * - The writer has had no link to the node since it started or was declared down, and no third node with a cache is connected to both.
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
