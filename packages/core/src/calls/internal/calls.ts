/**
 * The low-level engine for calls between members, which works with bytes and callbacks. In an app, use `@gc/rpc` or the
 * calls of `@gc/node` instead. Both add types on top of this module.
 *
 * The engine chooses a server for each call, limits the number of calls in progress, and detects calls that were lost
 * with a broken link. When a server leaves, the engine lets it finish its calls first.
 *
 * **A backlog of calls**
 *
 * Handlers start as soon as their requests arrive. Once the calls of other members have blocked the event loop for over 3
 * seconds, or for `suspectAfter` if that is longer, further requests wait until timers have run, so that the node stays a
 * member. It can still be suspected, and usually warns about the pause. During such a break, timers, messages and events
 * overtake the waiting calls. This applies to the servers of both APIs and to entities, with these limits:
 *
 * - Work that follows a wait for a timer or for I/O isn't counted.
 * - After a break, the waiting requests start in a row, and their answers leave together. If each takes seconds, the
 *   node can still be declared down. The same goes for 16 handlers that arrive together, and take seconds in all after an `await`.
 * - A caller whose requests wait behind the backlog for about 7 seconds or more can get the error `silent`.
 *
 * [The reference](https://github.com/gc-cluster/gc/blob/main/docs/reference/limits.md#a-backlog-of-handlers) tells users what to do.
 */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import type { ChannelError } from "../../cluster/ChannelError.ts"
import type { Service } from "../../cluster/Cluster.ts"
import { makeCalls } from "./makeCalls.ts"
import type { Served } from "./served.ts"
import type { FeatureNode, OwnExtension } from "../../cluster/internal/extension/privateParts.ts"
import { perNode } from "../../cluster/internal/perNode.ts"
import type { NodeName } from "../../nodes/NodeName.ts"
import type { Call } from "../protocol/call.ts"
import type { Body } from "../protocol/frames.ts"

/**
 * A function that is called whenever a member, or the names that it serves, change. `isGone` is `true` if the member is down or has left.
 */
export type Listener = (node: string, isGone: boolean) => void

/** A handle for a name that this node is serving. */
interface Serving {
  /**
   * Stops serving the name. New calls are refused, and calls in progress get up to `drainTimeout` to finish before
   * they are stopped. The same happens when the scope closes or the node leaves.
   */
  readonly close: Effect.Effect<void>
}

/** Makes and serves calls between this node and the other members. A node can also call itself. */
export interface Calls {
  /** The node that this engine belongs to. */
  readonly node: FeatureNode & Pick<OwnExtension, "isOpen" | "links">
  /** The size of the largest frame that this node sends, in bytes. */
  readonly maxMessageSize: number
  /** Starts a call. If the call fails immediately, its `onFailure` runs before `start` returns. */
  readonly start: (call: Call) => void
  /** Sends an additional payload to the handler of a call that is in progress. */
  readonly sendMore: (call: Call, body: Body) => void
  /**
   * Abandons a call and cancels its handler. Neither `onAnswer` nor `onFailure` is called afterwards. Set `isOverdue`
   * if the call has timed out, so that it counts as a failure of its server.
   */
  readonly cancel: (call: Call, isOverdue?: boolean) => void
  /**
   * Serves a name until the scope closes. The name is published as a key in this node's metadata, so that callers can
   * find it, or in a list that they request if the metadata is full. A node can serve 16,000 names. The body that the handler receives is only valid until the handler returns.
   *
   * Set `awaitsStreams` to `false` if closing shouldn't wait for calls that have already sent a part of their answer. A
   * leaving node keeps serving the name until `beforeLeaving` has ended, which needs a time limit of its own.
   */
  readonly serve: (
    name: string,
    handler: (call: Served, body: Uint8Array) => void,
    options?: { readonly awaitsStreams?: boolean; readonly beforeLeaving?: Effect.Effect<void> }
  ) => Effect.Effect<Serving, ChannelError, Scope.Scope>
  /** Counts a call to a key that nobody holds. That is no failure, because the holder may simply be offline. */
  readonly countNotHeld: (name: string) => void
  /** Starts the requests that are waiting during a break. Servers do that as they stop. */
  readonly startWaiting: () => void
  /** Returns the names of all members that are neither down nor have left, including this node. */
  readonly members: () => ReadonlyArray<string>
  /**
   * Returns the members that currently serve a name, in sorted order. `alive` leaves out those that are suspected or unreachable, and
   * `staying` also those that are stopping.
   */
  readonly serversOf: (name: string, which?: "all" | "alive" | "staying") => ReadonlyArray<NodeName>
  /** Returns some of the names with a prefix that members serve, for the hints in error messages. */
  readonly samplesOf: (prefix: string) => ReadonlyArray<{ readonly name: string; readonly node: string }>
  /**
   * Returns the members whose lists of names are on their way. Until the list of a member arrives, `serversOf` may be
   * wrong about that member.
   */
  readonly awaitedLists: () => ReadonlyArray<NodeName>
  /** Waits until the list of a member has arrived, or the request for it has failed. */
  readonly awaitList: (node: string) => Effect.Effect<void>
  /** Returns the instance ID of a member, or `undefined` if there is no live member with that name. */
  readonly instanceOf: (node: string) => string | undefined
  /** Registers a listener for changes to members, until the scope closes. */
  readonly listen: (listener: Listener) => Effect.Effect<void, never, Scope.Scope>
}

const stateOf = perNode<{ calls?: Calls }>(() => ({}))

/**
 * Returns the call engine of a cluster. Each node has a single engine, which starts when it is first used and stops
 * with the node.
 */
export const callsOf = (cluster: Service): Effect.Effect<Calls> =>
  Effect.sync(() => (stateOf(cluster).calls ??= makeCalls(cluster)))

/** Starts the requests that are waiting during a break. Only handlers that stop before their server need this. */
export const startWaitingCalls = (cluster: Service): void => stateOf(cluster).calls?.startWaiting()
