/** The interface between this package and `@gc/socket.io-adapter`, which therefore requires the same version. */
import type { Channel, Member } from "./Cluster.ts"

/**
 * What the socket.io adapter needs beyond the public API, for one byte channel. It can change in any release, so apps must not use it.
 *
 * @hidden
 * @since 0.5.0
 */
export interface UnstableAdapterAccess {
  readonly channel: Channel<Uint8Array>
  /** Stands for the node, whichever cluster object has opened the channel. */
  readonly node: object
  readonly maxMessageSize: number
  /** The silence after which a member is declared down, in milliseconds. */
  readonly downAfter: number
  /** Returns all members. Unlike reading `cluster.members`, it includes those whose `up` is pending, and doesn't cancel that event. */
  readonly members: () => ReadonlyArray<Member>
  /** Returns the instance of the node that a link leads to, if there is one. A link exists a moment before its member is `up`. */
  readonly linkedInstanceOf: (node: string) => string | undefined
  /** Sends bytes without waiting to those nodes whose links have room, which lets gc combine writes. Returns the other nodes. */
  readonly offer: (nodes: Iterable<string>, bytes: Uint8Array) => Iterable<string>
  /** Promises never to change the bytes that are passed to `channel.send`, so that it doesn't have to copy them. */
  readonly sendWithoutCopies: () => void
  /** Lets waiting sends carry on after the wrapper from `@gc/node/effect` has closed, so that the node sends them before it leaves. */
  readonly keepSending: () => void
  /** Counts a discarded message, so that gc's metrics and tools show it. */
  readonly countDiscarded: (cause: "invalid" | "unsent") => void
  /** Writes a warning to the node's log, at most once a minute for each kind. */
  readonly warn: (kind: string, text: string) => void
  /** Says what JSON would lose from a value itself, as in "would turn NaN into null", without looking at its fields. */
  readonly lossOf: (value: unknown, hasToJson: boolean) => string | undefined
  /** Marks a listener, so that it stays when the app calls `removeAllListeners` on the cluster or a channel. */
  readonly asOwn: <L extends object>(listener: L) => L
}

/**
 * The method with which every cluster object of this package opens a byte channel for the socket.io adapter.
 *
 * @hidden
 * @since 0.5.0
 */
export interface UnstableAdapterHost {
  unstableAdapterAccess(channel: string): UnstableAdapterAccess
}
