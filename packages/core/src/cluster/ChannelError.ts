/**
 * The errors that channels fail with. You can also import them from `Channel`.
 *
 * @since 0.1.0
 */
import * as Schema from "effect/Schema"
import { maxChannelNameBytes } from "../protocol/wire/linkFrames.ts"
import { TaggedError } from "../errors/internal/taggedError.ts"
import { hideCredentials } from "../protocol/wire/credentials.ts"
import { clip } from "../safeguards/internal/foreign.ts"
import { printable } from "../safeguards/internal/printable.ts"

/**
 * There is currently no link to the node. `detail` explains any other cause: the name is invalid, that node is stopping, or your
 * own has left.
 *
 * @category errors
 * @since 0.1.0
 */
export class NotConnected extends TaggedError<NotConnected>("@gc/core/NotConnected")("NotConnected", {
  detail: Schema.optionalKey(Schema.String)
}) {
  override get message(): string {
    if (this.detail !== undefined) return this.detail
    return "there is no link to that node, because it has left, is down or was never a member; if it has stopped, as in a deploy, use another node; otherwise, wait for it with awaitMembers, and check that discovery lists it"
  }
}

/**
 * The link broke while the message was waiting to be sent, so the message wasn't delivered.
 *
 * @category errors
 * @since 0.1.0
 */
export class LinkLost extends TaggedError<LinkLost>("@gc/core/LinkLost")("LinkLost", {}) {
  override get message(): string {
    return "the link broke before the message was sent; send the message again once the node is back"
  }
}

/**
 * After encoding, the message is larger than the `maxMessageSize` option allows, or than a topic can carry.
 *
 * @category errors
 * @since 0.1.0
 */
export class MessageTooLarge extends TaggedError<MessageTooLarge>("@gc/core/MessageTooLarge")("MessageTooLarge", {
  bytes: Schema.Finite,
  limit: Schema.Finite,
  detail: Schema.optionalKey(Schema.String)
}) {
  override get message(): string {
    if (this.detail !== undefined) return this.detail
    return `cannot send a message of ${this.bytes} bytes, because maxMessageSize is ${this.limit}; split the message, or raise the option on every node`
  }
}

/**
 * The message doesn't match the channel's schema. On a byte channel, this means that it isn't a `Uint8Array`.
 *
 * @category errors
 * @since 0.1.0
 */
export class EncodeFailed extends TaggedError<EncodeFailed>("@gc/core/EncodeFailed")("EncodeFailed", {
  detail: Schema.String
}) {
  override get message(): string {
    return `cannot send the message: ${this.detail}`
  }
}

/**
 * The channel can't be opened, because its name is invalid or it is already open on this node.
 *
 * @category errors
 * @since 0.1.0
 */
export class ChannelUnavailable extends TaggedError<ChannelUnavailable>("@gc/core/ChannelUnavailable")(
  "ChannelUnavailable",
  { detail: Schema.String }
) {
  override get message(): string {
    return this.detail
  }
}

/**
 * The schema of all the reasons that a `ChannelError` can have.
 *
 * @category errors
 * @since 0.1.0
 */
export const ChannelReason = Schema.Union([NotConnected, LinkLost, MessageTooLarge, EncodeFailed, ChannelUnavailable])

/**
 * Any of the reasons that a `ChannelError` can have.
 *
 * @category errors
 * @since 0.1.0
 */
export type ChannelReason = typeof ChannelReason.Type

/**
 * Sending a message or opening a channel failed. Check `reason` to find out why. `node` is the intended receiver, and
 * is empty if the problem is with the channel itself.
 *
 * @category errors
 * @since 0.1.0
 */
export class ChannelError extends TaggedError<ChannelError>("@gc/core/ChannelError")("ChannelError", {
  channel: Schema.String,
  node: Schema.String,
  reason: ChannelReason
}) {
  override get message(): string {
    const channel =
      Buffer.byteLength(this.channel) > maxChannelNameBytes ? `${this.channel.slice(0, 40)}…` : this.channel
    const to = this.node === "" ? "" : ` to ${clip(hideCredentials(this.node), 300)}`
    return `channel ${printable(channel + to)}: ${this.reason.message}`
  }
}
