/**
 * The errors that you get when an entry can't be published. You can also import them from `Presence`.
 *
 * @since 0.1.0
 */
import * as Schema from "effect/Schema"
import { NotConnected } from "../cluster/ChannelError.ts"
import { maxKeyLength } from "./protocol/entries.ts"
import { TaggedError } from "../errors/internal/taggedError.ts"
import { printable } from "../safeguards/internal/printable.ts"

const quoted = (text: string): string =>
  printable(JSON.stringify(text.length > maxKeyLength ? `${text.slice(0, 40)}…` : text))

/**
 * The key is invalid, the value is too long, or the value doesn't match the schema.
 *
 * @category errors
 * @since 0.1.0
 */
export class EntryInvalid extends TaggedError<EntryInvalid>("@gc/core/Presence/EntryInvalid")("EntryInvalid", {
  detail: Schema.String
}) {
  override get message(): string {
    return this.detail
  }
}

/**
 * The value would take this node's entries over the limit of 16 MiB. It appears once there is room, unless its scope has closed.
 *
 * @category errors
 * @since 0.1.0
 */
export class PresenceFull extends TaggedError<PresenceFull>("@gc/core/PresenceFull")("PresenceFull", {
  bytes: Schema.Finite,
  limit: Schema.Finite
}) {
  override get message(): string {
    return `this node's entries would take up ${this.bytes} bytes, but the limit is ${this.limit}; publish fewer keys or shorter values`
  }
}

/**
 * Publishing or updating an entry failed. `presence`, `key` and, for an entry in a group, `group` identify the
 * entry, and `reason` says why.
 *
 * @category errors
 * @since 0.1.0
 */
export class PresenceError extends TaggedError<PresenceError>("@gc/core/PresenceError")("PresenceError", {
  presence: Schema.String,
  group: Schema.optionalKey(Schema.String),
  key: Schema.String,
  reason: Schema.Union([EntryInvalid, PresenceFull, NotConnected])
}) {
  override get message(): string {
    const group = this.group === undefined ? "" : `, group ${quoted(this.group)}`
    return `presence ${this.presence}${group}, key ${quoted(this.key)}: ${this.reason.message}`
  }
}
