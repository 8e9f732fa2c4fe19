/**
 * The types with which you describe your discovery to the conformance suite.
 *
 * @since 0.1.0
 */
import type { Discovery, RegistryClient } from "@gc/core/Discovery"
import type * as Peer from "@gc/core/Peer"
import type { NonEmptyReadonlyArray } from "effect/Array"
import type * as Duration from "effect/Duration"
import type * as Effect from "effect/Effect"
import type * as Layer from "effect/Layer"

/**
 * A fixture for testing your discovery. It consists of the server or file that the discovery reads, and the effects
 * with which a test can change it. Each test creates its own fixture.
 *
 * **Details**
 *
 * To begin with, `layer` must find all the `peers` that you list in the capabilities. Each optional effect is needed by
 * one section of the suite. If you provide it, do so in every fixture.
 *
 * @category models
 * @since 0.1.0
 */
export interface DiscoveryWorld {
  readonly layer: Layer.Layer<Discovery, unknown>
  /**
   * Replaces the list of peers. The new list contains some of the `peers` from the capabilities, and may contain one
   * twice.
   */
  readonly set?: ((peers: ReadonlyArray<Peer.Peer>) => Effect.Effect<void, unknown>) | undefined
  /** Makes every lookup fail, until `set` is called. */
  readonly fail?: Effect.Effect<void, unknown> | undefined
  /** Makes the server stop responding, until `set` is called. */
  readonly hang?: Effect.Effect<void, unknown> | undefined
  /** Returns the number of nodes that the source is currently announcing. */
  readonly announced?: Effect.Effect<number, unknown> | undefined
  /**
   * Opens a client of your registry with this lease in milliseconds, as the `open` function of your plugin does.
   *
   * @since 0.4.0
   */
  readonly open?: ((lease: number) => RegistryClient) | undefined
}

/**
 * Describes what your discovery can do. The suite uses this to decide which of its sections to run.
 *
 * @category models
 * @since 0.1.0
 */
export interface DiscoveryCapabilities {
  /** The peers that a new fixture contains. With three or more, the suite can run stricter tests. */
  readonly peers: NonEmptyReadonlyArray<Peer.Peer>
  /** Whether the stream of lookups ends once it has emitted a final list. */
  readonly ends: boolean
  /**
   * Whether the discovery picks up changes to the list. If so, your fixture must provide `set`, and every node must receive each
   * change as a whole list, even an empty one.
   */
  readonly changes: boolean
  /**
   * Whether a lookup can fail. If so, your fixture must provide `fail`. A failed lookup must then produce an error with your
   * discovery's name instead of an empty list, and the discovery must keep running.
   */
  readonly fails: boolean
  /**
   * Whether the discovery's server can stop responding. If so, your fixture must provide `hang`, and a lookup must then
   * fail within `patience`, and be interruptible. Default: `false`.
   */
  readonly hangs?: boolean | undefined
  /**
   * Whether the discovery announces the node that runs it, unless `announce` is `false`. If so, your fixture must
   * provide `announced`.
   */
  readonly announces: boolean
  /**
   * Whether this discovery alone is enough for the announced nodes of a cluster to find each other at their current
   * addresses. They must find no nodes of other clusters. Default: `false`.
   */
  readonly meets?: boolean | undefined
  /**
   * Whether the discovery polls at the interval from `Discovery.RefreshInterval`. If that interval is infinite, the
   * source must end after one successful lookup. The exception is a source that announces, which keeps running so that
   * its node stays announced.
   */
  readonly polls: boolean
  /**
   * The lease with which the suite checks that your registry's entries expire. A check waits for it, so choose a few
   * seconds. Your fixture must then provide `open`. By default, leases aren't checked.
   *
   * The suite announces a node once, and checks that the entry stays for at least half of this lease, and is gone after two leases
   * plus `patience`. It also checks that two instances with the same name have separate entries. Choose more than twice your server's
   * shortest lease. A server rounds a shorter lease up, which would hide the mistake if your code asked for too short a one.
   *
   * @since 0.4.0
   */
  readonly lease?: Duration.Input | undefined
  /** How long the suite waits for a lookup, given an interval of 50 milliseconds. Default: 5 seconds. */
  readonly patience?: Duration.Input | undefined
}
