/**
 * An in-memory network for testing code that uses a `Transport`. Your test can pause or kill hosts, cut connections,
 * and drop or delay packets.
 *
 * The network takes its time from Effect's `Clock` and its random numbers from a seed. With `TestClock`, the same seed
 * therefore always produces the same events at the same times.
 *
 * @since 0.1.0
 */
import type * as Clock from "effect/Clock"
import * as Context from "effect/Context"
import type * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import type * as Scope from "effect/Scope"
import { Transport } from "@gc/core/Transport"
import { makeNetwork } from "./internal/network.ts"
import type { NetworkEvent } from "./internal/simulation.ts"

export type {
  /**
   * Something that happened in a simulated network.
   *
   * @category models
   * @since 0.1.0
   */
  NetworkEvent
} from "./internal/simulation.ts"

/**
 * The path that a fault applies to. Use a pair of hosts for both directions, or `{ from, to }` for just one.
 *
 * @category models
 * @since 0.1.0
 */
export type Route = readonly [a: string, b: string] | { readonly from: string; readonly to: string }

/**
 * The options for a simulated network.
 *
 * @category models
 * @since 0.1.0
 */
export interface Options {
  /** How long a packet takes to travel one way between two hosts. Default: no delay. */
  readonly latency?: Duration.Input | undefined
  /** The maximum random delay that is added to the latency. It is uniformly distributed. Default: none. */
  readonly jitter?: Duration.Input | undefined
  /** The fraction of packets between two hosts that are lost, from 0 to 1. Default: 0. */
  readonly loss?: number | undefined
  /** The seed for all the network's random numbers. Default: 0. */
  readonly seed?: string | number | undefined
  /** How many unread bytes a connection can hold before `send` suspends. Default: 262,144. */
  readonly window?: number | undefined
  /** A function that is called synchronously for every event. It must not throw. */
  readonly onEvent?: ((event: NetworkEvent) => void) | undefined
}

/**
 * An in-memory network whose faults your test controls.
 *
 * **Details**
 *
 * - Connections behave like TCP, so data arrives complete and in order. A lost packet (1,448 bytes) is sent again after
 *   200 ms plus the round-trip time, and that delay doubles with each retry, up to 120 s. Later packets wait for the
 *   lost one. This means that after `heal`, data only arrives with the next retry.
 * - After 15 failed retries, the connection is reset (`Reset`, `ETIMEDOUT`).
 * - A connection attempt is retried after 1 s, 2 s, 4 s and so on, and fails with `ConnectTimeout` after 127 s. It
 *   fails with `HostUnknown` if the host doesn't exist, and with `Refused` if nothing is listening on the port.
 * - `send` suspends while the connection holds `window` unread bytes. There is no TLS, so `Connection.proof` is
 *   always `Plain`.
 * - Connections within one host are never affected by delays, loss or partitions.
 *
 * Every method takes effect immediately, but packets that are already in flight still arrive. Passing an unknown host
 * to a method is a defect, whose message lists the network's hosts.
 *
 * @category services
 * @since 0.1.0
 */
export class SimulatedNetwork extends Context.Service<
  SimulatedNetwork,
  {
    /**
     * Returns a transport that runs on the given host, and adds that host to the network. The transport uses the
     * `memory` protocol, with addresses such as `memory://host:port`. Several transports on one host behave like
     * several processes on one machine.
     *
     * If you don't name a host, the network uses `host-1`, `host-2` and so on. The port defaults to 0, which picks a
     * free one.
     */
    readonly transport: (host?: string, options?: { readonly port?: number | undefined }) => Transport["Service"]
    /** Provides the result of `transport` as a layer. */
    readonly layer: (host?: string, options?: { readonly port?: number | undefined }) => Layer.Layer<Transport>
    /**
     * Returns a host's clock. Provide it as Effect's `Clock` to the code that runs on that host, so that its timers
     * stop while the host is paused. After `resume`, overdue timers fire before anything is received.
     */
    readonly clock: (host: string) => Clock.Clock
    /**
     * Splits the network into groups of hosts, and drops all packets between the groups. Connections stay open. Any
     * hosts that you don't list form one more group. Each call replaces the previous partition.
     */
    readonly partition: (groups: ReadonlyArray<ReadonlyArray<string>>) => Effect.Effect<void>
    /** Removes the partition and all blackholes. The loss and latency settings stay as they are. */
    readonly heal: Effect.Effect<void>
    /** Drops every packet on a route, until you call `reopen` or `heal`. */
    readonly blackhole: (route: Route) => Effect.Effect<void>
    /** Removes the blackhole from a route. */
    readonly reopen: (route: Route) => Effect.Effect<void>
    /**
     * Sets the fraction of packets that are lost on a route, from 0 to 1. Without a route, it applies to all routes
     * that don't have their own setting.
     */
    readonly loss: (rate: number, route?: Route) => Effect.Effect<void>
    /**
     * Sets the delay for packets on a route. Without a route, it applies to all routes that don't have their own
     * setting. Values that you leave out stay as they are.
     */
    readonly latency: (
      delay: { readonly latency?: Duration.Input | undefined; readonly jitter?: Duration.Input | undefined },
      route?: Route
    ) => Effect.Effect<void>
    /**
     * Resets every connection between two hosts, at both ends (`Reset`, `ECONNRESET`). New connections still succeed.
     */
    readonly cut: (a: string, b: string) => Effect.Effect<void>
    /**
     * Pauses the processes on a host, as SIGSTOP would. The host's kernel still accepts connections into the backlog,
     * and accepts bytes until the window is full. Calls to the host's transports suspend. Other fibers and timers keep
     * running, unless they use the host's `clock`.
     */
    readonly pause: (host: string) => Effect.Effect<void>
    /** Resumes the processes on a paused host, as SIGCONT would. */
    readonly resume: (host: string) => Effect.Effect<void>
    /**
     * Kills the processes on a host, as SIGKILL would. The host's connections and listeners close, attempts to connect
     * to it fail with `Refused`, and calls to its transports fail.
     *
     * Its peers see `Closed`, or `Reset` if the host had unread data. During a partition, they only find out once the
     * partition ends.
     */
    readonly kill: (host: string) => Effect.Effect<void>
    /** Restarts a host that you have killed, so that its transports can `listen` and `dial` again. */
    readonly restart: (host: string) => Effect.Effect<void>
    /**
     * Makes a route flap. It repeatedly drops all packets for the `down` duration, then lets them through for the `up`
     * duration. The effect completes when the flapping is over.
     */
    readonly flap: (
      route: Route,
      options: { readonly down: Duration.Input; readonly up: Duration.Input; readonly times: number }
    ) => Effect.Effect<void>
    /** Returns the 10,000 most recent events. */
    readonly events: Effect.Effect<ReadonlyArray<NetworkEvent>>
  }
>()("@gc/testkit/SimulatedNetwork") {}

/**
 * Creates a network that has no hosts yet. All its connections close when the scope does.
 *
 * **Example** (Two hosts that cannot reach each other)
 *
 * ```ts
 * const network = yield* SimulatedNetwork.make({ latency: "1 millis", seed: 7 })
 * const a = network.transport("a")
 * const b = network.transport("b")
 * yield* network.partition([["a"], ["b"]])
 * ```
 *
 * @category constructors
 * @since 0.1.0
 */
export const make = (options: Options = {}): Effect.Effect<SimulatedNetwork["Service"], never, Scope.Scope> =>
  Effect.map(makeNetwork(options), (network) => SimulatedNetwork.of(network))

/**
 * Provides the network from `make` as a layer.
 *
 * @category layers
 * @since 0.1.0
 */
export const layer = (options: Options = {}): Layer.Layer<SimulatedNetwork> =>
  Layer.effect(SimulatedNetwork, make(options))

/**
 * Provides the transport of one host in the simulated network.
 *
 * @category layers
 * @since 0.1.0
 */
export const layerTransport = (
  host?: string,
  options?: { readonly port?: number | undefined }
): Layer.Layer<Transport, never, SimulatedNetwork> =>
  Layer.effect(
    Transport,
    SimulatedNetwork.useSync((network) => network.transport(host, options))
  )
