/**
 * The types with which you describe your transport to the conformance suite.
 *
 * @since 0.1.0
 */
import type { Address } from "@gc/core/Address"
import type { SecurityMode, Transport } from "@gc/core/Transport"
import type { NonEmptyReadonlyArray } from "effect/Array"
import type * as Duration from "effect/Duration"
import type * as Effect from "effect/Effect"
import type * as Layer from "effect/Layer"
import type * as Scope from "effect/Scope"

/**
 * A connection to a listener that bypasses the transport. The suite uses it to imitate a broken peer or an unrelated
 * program.
 *
 * @category models
 * @since 0.1.0
 */
export interface RawStream {
  readonly write: (bytes: Uint8Array) => Effect.Effect<void>
  /** Waits until the listener closes or resets the connection. */
  readonly ended: Effect.Effect<void>
}

/**
 * Describes what your transport can do. The suite uses this to decide which of its sections to run.
 *
 * @category models
 * @since 0.1.0
 */
export interface TransportCapabilities {
  /**
   * The protocols that `dial` accepts in an address, and that your listeners advertise. For every transport, the suite
   * checks listening on port 0, advertised addresses, frame sizes, ordering, backpressure, interruption and closing.
   */
  readonly protocols: NonEmptyReadonlyArray<string>
  /**
   * The `LinkSecurity` modes that your transport supports. The suite runs once for each. It checks the keys and the
   * channel binding of each mode, and that two different modes can't connect.
   */
  readonly modes: NonEmptyReadonlyArray<SecurityMode>
  /**
   * Whether connecting to a closed port on this machine fails with `Refused`. If so, the suite also checks that an
   * interrupted `listen` leaves no server behind.
   */
  readonly refusal: boolean
  /**
   * The `remoteHost` that your transport reports for a connection from this machine, or `false` if it doesn't report
   * one.
   */
  readonly remoteHost: string | false
  /** How many bytes a connection may buffer while the peer isn't reading. Default: 16 MiB. */
  readonly buffered?: number | undefined
  /** How long the suite waits for things that should happen immediately. Default: 5 seconds. */
  readonly patience?: Duration.Input | undefined
  /**
   * Provides an address on this machine that accepts connections but never sends anything. The suite checks that an
   * interrupted `dial` to it ends immediately, and leaves no socket behind.
   */
  readonly silent?: Effect.Effect<Address, unknown, Scope.Scope> | undefined
  /** The same transport, but with credentials that no other node accepts. It must fail to connect in `mtls` mode. */
  readonly stranger?: Layer.Layer<Transport, unknown> | undefined
  /**
   * Opens a connection that bypasses the transport. The suite checks that your listener copes with a hundred half-open
   * connections, and with invalid bytes.
   */
  readonly raw?: ((address: Address) => Effect.Effect<RawStream, unknown, Scope.Scope>) | undefined
}
