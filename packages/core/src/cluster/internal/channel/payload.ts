import type * as Effect from "effect/Effect"
import type { ByteSender } from "../types/channel.ts"
import { type ChannelError, EncodeFailed, MessageTooLarge, NotConnected } from "../../ChannelError.ts"
import type { NodeName } from "../../../nodes/NodeName.ts"
import type { Link } from "../link/link.ts"

/** The reason why a node that has left can't send or publish. */
export const leftCluster = (): NotConnected => new NotConnected({ detail: "this node has left the cluster" })

/** Why a message couldn't be encoded. */
export type Refusal = EncodeFailed | MessageTooLarge

export const isRefusal = (given: unknown): given is Refusal =>
  given instanceof EncodeFailed || given instanceof MessageTooLarge

/**
 * Encodes messages in the format that a link's peer understands, or returns why it can't. `link` is `undefined` if the
 * messages are for this node, or if there is no link to the receiver.
 */
export type Payload = (link: Link | undefined) => ReadonlyArray<Uint8Array> | Refusal

/** Sends messages whose format depends on the link, in addition to the methods of a channel for bytes. */
export interface PayloadSender {
  readonly send: (node: string, payload: Payload) => Effect.Effect<void, ChannelError>
  readonly broadcast: (payload: Payload) => Effect.Effect<ReadonlyArray<NodeName>, ChannelError>
  /**
   * Broadcasts a message to those of `nodes` whose links have room, without waiting. Returns the nodes that didn't get
   * it.
   */
  readonly offer: (nodes: Iterable<string>, bytes: Uint8Array) => ReadonlyArray<string>
  /** Tells all members which binary layout this node can decode on the channel. `noLayout` means only JSON. */
  readonly announceLayout: (layout: number) => void
}

/**
 * The fast sender for each channel, keyed by its `send`. If the app wraps `send`, the lookup misses, and the wrapper is
 * used.
 */
const senders = new WeakMap<ByteSender["send"], PayloadSender>()

export const setPayloadSender = (send: ByteSender["send"], sender: PayloadSender): void =>
  void senders.set(send, sender)

export const payloadSenderOf = ({ send }: Pick<ByteSender, "send">): PayloadSender | undefined => senders.get(send)
