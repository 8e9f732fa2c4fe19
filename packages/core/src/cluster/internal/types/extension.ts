import type * as Context from "effect/Context"
import type * as Effect from "effect/Effect"
import type * as Fiber from "effect/Fiber"
import type * as LogLevel from "effect/LogLevel"
import type { OptionInvalid } from "../../../errors/ClusterError.ts"
import type { ClusterEvent } from "../../../nodes/ClusterEvent.ts"
import type { LocalNode } from "../../../nodes/LocalNode.ts"
import type { NodeName } from "../../../nodes/NodeName.ts"
import type { ChannelError } from "../../ChannelError.ts"

/**
 * An event about a member, without the events `NameConflict` and `Removed`, which change no member.
 *
 * @category models
 * @since 0.7.0
 */
export type MemberChange = Exclude<ClusterEvent, { readonly _tag: "NameConflict" | "Removed" }>

/**
 * The callbacks through which an extension hears of members and frames. They run synchronously, and one at a time. Keep them
 * short, and pass anything that has to wait to `fork`.
 *
 * @category models
 * @since 0.7.0
 */
export interface Listener {
  /**
   * Receives an `Up` for each current member, including your own node, and then every change. That is before your app sees it,
   * unless earlier frames are still waiting. `announced` is the value that the member has passed to `announce`. It is `undefined` if
   * there is none, or the member is gone. A new value comes with an `Updated`. After a `Down`, the same run of a member can come back
   * with another `Up`.
   */
  readonly onMember?: (event: MemberChange, announced: string | undefined) => void
  /** Receives a frame. The frames of a member arrive at most once, after its `Up`, and before its `Down` or `Left`. */
  readonly onFrame?: (from: NodeName, frame: Uint8Array) => void
  /** Tells you that frames to or from a member may have been lost with a link. Send that member your state again. */
  readonly onLinkBreak?: (node: NodeName) => void
  /** Runs once, when the extension closes or the node has left. No callback runs after it. */
  readonly onEnd?: () => void
}

/**
 * What an extension does when it has to stop. `finish` and `goodbye` run once, when the node leaves or the extension's scope
 * closes, whichever comes first. Both can still send.
 *
 * @category models
 * @since 0.7.0
 */
export interface ShutdownSteps {
  /**
   * Runs at the first sign that the node has to stop, such as SIGTERM. Your app may go on running for a while. It doesn't run if the
   * extension closes first, as it does when the testkit stops a node.
   */
  readonly onStopping?: () => void
  /** Finishes the work in progress, alongside the node's calls and readers. It gets what is left of `drainTimeout`. */
  readonly finish?: Effect.Effect<void>
  /** Sends the last frames, after that work has ended. It gets one second. */
  readonly goodbye?: Effect.Effect<void>
}

/**
 * One feature's view of a running node, with a channel and a metadata entry of its own.
 *
 * @category models
 * @since 0.7.0
 */
export interface Extension {
  /** Your own node. */
  readonly self: LocalNode
  /** The size of the largest frame that you can send, in bytes. */
  readonly maxMessageSize: number
  /** The services with which the node was built, such as its clock. Pass them to the metrics of `NodeMetric`. */
  readonly context: Context.Context<never>
  /**
   * Returns the node's time in milliseconds. It never goes back, and follows the virtual time of a test. It starts from the wall
   * clock but ignores later corrections, so the times of two nodes can differ.
   */
  readonly now: () => number
  /** Returns whether the extension is open, and its node hasn't left. */
  readonly isOpen: () => boolean
  /** Starts an effect in the background, until the extension closes or the node has left. A defect is logged. */
  readonly fork: (effect: Effect.Effect<void>) => Fiber.Fiber<void>
  /** Logs a line with the node's name, at most once a minute for the same `key`. */
  readonly log: (
    level: LogLevel.Severity,
    key: string,
    text: string,
    fields?: Readonly<Record<string, string | number>>
  ) => void
  /**
   * Starts to pass members and frames to your callbacks. Call it once. The current members, and the frames that have already
   * arrived, are passed on before it returns. Extensions hear of an event one after the other, so if the callback of another one can
   * read your state, call the returned function before each read to get the waiting events first.
   */
  readonly listen: (listener: Listener) => () => void
  /**
   * Sends a frame if the link to a member has room for it now, and returns whether it did. Otherwise, `send` waits or tells you
   * the reason. It always returns `false` for your own node, and for a frame of about 256 KiB or more.
   */
  readonly trySend: (node: string, frame: Uint8Array) => boolean
  /**
   * Sends a frame to a member or to your own node, and waits for a link and for room on it. It fails if the frame is too large,
   * the member is gone, or the link breaks during the wait. Frames arrive in the order in which you run these effects and
   * call `trySend`.
   */
  readonly send: (node: string, frame: Uint8Array) => Effect.Effect<void, ChannelError>
  /**
   * Publishes a short value in the node's metadata, in place of the previous one, until the extension closes. Members get it
   * before any frame that you send afterwards, and after your earlier ones, unless those are waiting for a slow receiver. `undefined` withdraws it. It fails if the metadata has no room.
   */
  readonly announce: (value: string | undefined) => Effect.Effect<void, OptionInvalid>
  /** Adds steps to the node's shutdown. */
  readonly onShutdown: (steps: ShutdownSteps) => void
  /**
   * Shows figures in `gcluster stats`, which adds up those of all nodes. `read` is only called when a tool asks, and returns up to 16
   * finite numbers with names of up to 32 characters. If it throws or exceeds these limits, the node logs an error and reports none.
   */
  readonly report: (read: () => Readonly<Record<string, number>>) => void
}
