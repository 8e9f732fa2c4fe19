/**
 * The errors of a registry.
 *
 * @since 0.6.0
 */
import { TaggedError } from "@gc/core/unstable/Errors"
import * as Schema from "effect/Schema"

/**
 * The key isn't a string of 1 to 256 characters.
 *
 * @category errors
 * @since 0.6.0
 */
export class KeyInvalid extends TaggedError<KeyInvalid>("@gc/registry/KeyInvalid")("KeyInvalid", {
  detail: Schema.String
}) {
  override get message(): string {
    return this.detail
  }
}

/**
 * The keys that your node holds in this registry have reached the limit of 16 MiB.
 *
 * @category errors
 * @since 0.6.0
 */
export class RegistryFull extends TaggedError<RegistryFull>("@gc/registry/RegistryFull")("RegistryFull", {
  detail: Schema.String
}) {
  override get message(): string {
    return this.detail
  }
}

/**
 * Nobody held the key when the call timed out, or when a call with `wait: false` asked the members.
 *
 * @category errors
 * @since 0.6.0
 */
export class NotHeld extends TaggedError<NotHeld>("@gc/registry/NotHeld")("NotHeld", {
  key: Schema.String,
  detail: Schema.String
}) {
  override get message(): string {
    return this.detail
  }
}

/**
 * A call got no answer for another reason. `code` is that of other calls, and `stopped` means that the hold ended during the
 * call. `node` is the holder's node, or an empty string if there was none.
 *
 * @category errors
 * @since 0.6.0
 */
export class NoAnswer extends TaggedError<NoAnswer>("@gc/registry/NoAnswer")("NoAnswer", {
  key: Schema.String,
  code: Schema.Literals([
    "timeout",
    "notSent",
    "notServed",
    "busy",
    "down",
    "left",
    "stopped",
    "lost",
    "silent",
    "unsendable",
    "unreadable"
  ]),
  node: Schema.String,
  detail: Schema.String
}) {
  override get message(): string {
    return this.detail
  }
}

/**
 * Holding, finding or calling a key failed. `reason` says why, and `mayHaveRun` whether a handler may have received the call.
 *
 * @category errors
 * @since 0.6.0
 */
export class RegistryError extends TaggedError<RegistryError>("@gc/registry/RegistryError")("RegistryError", {
  registry: Schema.String,
  mayHaveRun: Schema.Boolean,
  reason: Schema.Union([KeyInvalid, RegistryFull, NotHeld, NoAnswer])
}) {
  override get message(): string {
    return this.reason.message
  }
}
