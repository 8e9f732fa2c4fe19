/**
 * Calls whichever node holds a key, such as the server at which the connection of a device ends.
 *
 * **Details**
 *
 * These rules also apply to the registries of `@gc/node`.
 *
 * - A key has one holder, and the newest hold wins, even if its node's clock is behind. The older hold ends as soon as its node
 *   sees the newer one. During a partition, each side can have a holder, and the older one ends when the partition heals.
 * - A hold that ends cancels the calls that are running on it, which fail with the code `stopped` unless they are repeatable.
 * - A call waits for a holder until its timeout. It runs at most once, unless it is repeatable.
 * - The calls of one node to one key start in the order in which you have made them, also when the key moves. A call doesn't wait
 *   for the answers to the earlier ones, unless 32 of them are running, or they are still on a previous holder.
 * - A node that is stopping keeps its holds. When it leaves, each of them refuses new calls, which wait for the next holder, and
 *   ends once its running calls have finished. The node also waits for its own open calls. All this has to fit into `drainTimeout`.
 * - The tools show the keys as the presence `registry.NAME`, and the calls as a procedure with that name.
 *
 * **Gotchas**
 *
 * - If two nodes hold a key within the delay of one message, either can win. The wall clocks only decide between nodes that have
 *   never heard of each other's time, such as one that has started during a partition.
 * - If the newer hold ends before the older one's node has seen it, the older one stays.
 * - The order doesn't cover a call that has been cancelled or has failed with `mayHaveRun`, nor an attempt that was repeated. A
 *   previous holder that was paused or cut off can still start those later.
 *
 * @since 0.6.0
 */
import type { ChannelError } from "@gc/core/ChannelError"
import type { Cluster, OptionInvalid } from "@gc/core/Cluster"
import type { NodeName } from "@gc/core/NodeName"
import { expectUnwrapped } from "@gc/core/unstable/Errors"
import { serviceClass } from "@gc/core/unstable/Node"
import type * as Context from "effect/Context"
import type * as Duration from "effect/Duration"
import type * as Effect from "effect/Effect"
import type * as Layer from "effect/Layer"
import type * as Option from "effect/Option"
import type * as Schema from "effect/Schema"
import type * as Scope from "effect/Scope"
import { makeRegistry } from "./internal/makeRegistry.ts"
import type { RegistryError } from "./RegistryError.ts"

export * from "./RegistryError.ts"

/**
 * What a handler knows about its call.
 *
 * @category models
 * @since 0.6.0
 */
export interface CallContext {
  /** The unique ID of the call, which stays the same if the call is repeated. It consists of letters, digits and `-`. */
  readonly id: string
  /** The name of the member that made the call. */
  readonly from: string
}

/**
 * A key that your node holds.
 *
 * @category models
 * @since 0.6.0
 */
export interface Hold {
  /**
   * Waits until the hold has ended, and says why. It is `"replaced"` if a newer hold has taken over, `"closed"` if the registry
   * has closed or your node is leaving, and `"released"` if the hold's own scope has closed.
   */
  readonly ended: Effect.Effect<"released" | "replaced" | "closed">
}

/**
 * The options of a call.
 *
 * @category models
 * @since 0.6.0
 */
export interface CallOptions {
  // callOptions of "./internal/options.ts", written by "npm run generate"
  /**
   * How long to wait for a holder and its answer. When the time is up, the handler is interrupted. Default: 30 seconds.
   */
  readonly timeout?: Duration.Input | undefined
  /**
   * Whether it is safe for the call to run more than once. If so, and its hold ends or its answer is lost, gc repeats
   * it up to twice with the same ID, but only once after a holder has gone down. Default: `false`.
   */
  readonly repeatable?: boolean | undefined
}

/**
 * The keys of all members that have opened a registry with this name. A key is a string of 1 to 256 characters, and any other
 * fails with `KeyInvalid`.
 *
 * @category models
 * @since 0.6.0
 */
export interface Registry<In = unknown, Out = unknown, E = never> {
  /** The name of the registry. */
  readonly name: string
  /**
   * Holds a key until the scope closes or a newer hold takes over, and answers its calls with the handler. The handler is
   * interrupted when its caller gives up or the hold ends. If the scope closes while your node is stopping, it first waits for
   * the running calls. Fails with `RegistryFull` if your node has no room for the key.
   */
  readonly hold: <R = never>(
    key: string,
    handler: (input: In, context: CallContext) => Effect.Effect<Out, E, R>
  ) => Effect.Effect<Hold, RegistryError, Scope.Scope | R>
  /**
   * Calls the holder of a key, and waits for one if there is none. Fails with `NotHeld` if nobody holds the key when the time is
   * up, and with `NoAnswer` if the call got no answer for another reason. A defect of the handler, or an input that doesn't match
   * the schema, is a defect.
   */
  readonly call: (key: string, input: In, options?: CallOptions) => Effect.Effect<Out, E | RegistryError>
  /** Returns the node that holds a key, as far as your node knows. It never waits. */
  readonly holderOf: (key: string) => Effect.Effect<Option.Option<NodeName>, RegistryError>
}

/**
 * The schemas of a registry. They work like those of a procedure of `@gc/rpc`.
 *
 * @category models
 * @since 0.6.0
 */
export interface Options<In, Out, E> {
  /** The schema of a call's input. Default: any JSON value. */
  readonly input?: Schema.Codec<In, unknown> | undefined
  /** The schema of an answer. Default: any JSON value. */
  readonly output?: Schema.Codec<Out, unknown> | undefined
  /** The schema of the errors with which a handler can fail. Default: none. */
  readonly error?: Schema.Codec<E, unknown> | undefined
}

/**
 * Opens a registry until the scope closes. Members that open the same name can call each other's keys, whether they use Effect or
 * `@gc/node`.
 *
 * **When to use**
 *
 * Use `make` if you only know the name at run time. Otherwise, use {@link Service}, whose layer also waits for the nodes from the
 * first lookups of your discovery.
 *
 * **Details**
 *
 * The name consists of 1 to 46 letters, digits, `_`, `.` or `-`, and can only be open once on each node. Opening waits until the
 * keys of the current members have arrived.
 *
 * @category constructors
 * @since 0.6.0
 */
export const make = <In = unknown, Out = unknown, E = never>(
  name: string,
  options?: Options<In, Out, E>
): Effect.Effect<Registry<In, Out, E>, ChannelError | OptionInvalid, Cluster | Scope.Scope> =>
  makeRegistry(name, options) as Effect.Effect<
    Registry<In, Out, E>,
    ChannelError | OptionInvalid,
    Cluster | Scope.Scope
  >

/**
 * The class that {@link Service} returns.
 *
 * @category models
 * @since 0.6.0
 */
export interface ServiceClass<Self, Id extends string, In, Out, E> extends Context.ServiceClass<
  Self,
  Id,
  Registry<In, Out, E>
> {
  /** Opens the registry, after waiting up to 3 seconds for the other nodes, and waits for their keys. */
  readonly layer: Layer.Layer<Self, ChannelError | OptionInvalid, Cluster>
}

/**
 * Defines a service for the registry with a name.
 *
 * **Example** (The connections of devices)
 *
 * ```ts
 * import * as Registry from "@gc/registry"
 * import { Schema } from "effect"
 *
 * export class Devices extends Registry.Service<Devices>()("app/Devices", {
 *   name: "devices",
 *   input: Schema.String,
 *   output: Schema.String
 * }) {}
 * ```
 *
 * @category services
 * @since 0.6.0
 */
export const Service =
  <Self>() =>
  <const Id extends string, In = unknown, Out = unknown, E = never>(
    id: Id,
    options: { readonly name: string } & Options<In, Out, E>
  ): ServiceClass<Self, Id, In, Out, E> => {
    expectUnwrapped(options, "options")
    const { name, ...schemas } = options
    return serviceClass<Self, Id, Registry<In, Out, E>, ChannelError | OptionInvalid, Cluster | Scope.Scope>(
      id,
      make(name, schemas)
    )
  }
