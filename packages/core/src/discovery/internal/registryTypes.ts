/** The types of a registry that is written with Effect, which `Discovery` exports. */
import type * as Duration from "effect/Duration"
import type * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import type { DiscoveryContext } from "./service.ts"

/**
 * A node as it is listed in a registry. gc checks the name and the addresses, so you can return them as you find them.
 *
 * @category models
 * @since 0.1.0
 */
export interface RegistryEntry {
  /** Identifies one run of the node's process. */
  readonly instance: string
  readonly name?: string | undefined
  /** Up to 8 addresses, such as `"tls://10.0.0.7:4370"`. */
  readonly addresses: ReadonlyArray<string>
}

/**
 * The entry of your own node. Store it under a key that contains both `cluster` and `instance`.
 *
 * @category models
 * @since 0.1.0
 */
export interface OwnEntry extends RegistryEntry {
  readonly cluster: string
  readonly name: string
}

/**
 * The operations on a server in which nodes list themselves. See `registry`.
 *
 * @category models
 * @since 0.1.0
 */
export interface Registry<E> {
  /**
   * Writes the entry so that it expires after one lease. If the entry was missing, succeed with `"created"`, which tells
   * gc that the registry may have lost other entries too.
   */
  readonly announce: (self: OwnEntry) => Effect.Effect<unknown, E>
  /** Deletes the entry. */
  readonly withdraw: (self: OwnEntry) => Effect.Effect<unknown, E>
  /**
   * Returns all entries of the cluster that haven't expired, including that of your own node. You may stop reading after
   * `limit` entries, because gc rejects a list of that length.
   */
  readonly list: (cluster: string, limit: number) => Effect.Effect<ReadonlyArray<RegistryEntry>, E>
}

/**
 * The options of `registry`.
 *
 * @category models
 * @since 0.1.0
 */
export interface RegistryOptions<E> {
  readonly name: string
  /** What the log calls the registry, as in "cannot list this node in Redis". Default: `name`. */
  readonly place?: string | undefined
  /**
   * Runs once for each node, in a scope that closes after the node has been withdrawn. It must not wait for the server,
   * so let the operations connect when they need to.
   */
  readonly open: (context: DiscoveryContext) => Effect.Effect<Registry<E>, never, Scope.Scope>
  /** How long an entry lasts after `announce` has written it, from 1 second to 1 day. Default: 15 seconds. */
  readonly lease?: Duration.Input | undefined
  /** How long to wait between lookups. Default: `RefreshInterval`. */
  readonly interval?: Duration.Input | undefined
  /** How long a single lookup or announcement may take. Default: 5 seconds. */
  readonly timeout?: Duration.Input | undefined
}
