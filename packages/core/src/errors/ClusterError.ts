/**
 * The errors that you get when a node can't start, or when one of the cluster's methods fails. You can also import them
 * from `Cluster`.
 *
 * @since 0.1.0
 */
import * as Schema from "effect/Schema"
import { optionSentence } from "../options/internal/optionSentence.ts"
import * as Reason from "./internal/reasons.ts"
import { TaggedError } from "./internal/taggedError.ts"
import { TransportError } from "./TransportError.ts"
import { shellPath } from "../options/internal/shellPath.ts"

/**
 * An option has an invalid value.
 *
 * @category errors
 * @since 0.1.0
 */
export class OptionInvalid extends TaggedError<OptionInvalid>("@gc/core/OptionInvalid")("OptionInvalid", {
  key: Schema.String,
  value: Schema.String,
  expected: Schema.String
}) {
  override get message(): string {
    return optionSentence(this)
  }
}

/**
 * The cookie file can't be read, or doesn't exist and can't be created.
 *
 * @category errors
 * @since 0.1.0
 */
export class CookieUnreadable extends TaggedError<CookieUnreadable>("@gc/core/CookieUnreadable")("CookieUnreadable", {
  path: Schema.String,
  detail: Schema.String
}) {
  override get message(): string {
    return Reason.sentence("cookie_unreadable", `${this.path}: ${this.detail}`)
  }
}

/**
 * The permissions of the cookie file let other users of the machine read it.
 *
 * @category errors
 * @since 0.1.0
 */
export class CookieExposed extends TaggedError<CookieExposed>("@gc/core/CookieExposed")("CookieExposed", {
  path: Schema.String,
  mode: Schema.String
}) {
  override get message(): string {
    return Reason.sentence("cookie_exposed", `mode ${this.mode}`).replace("FILE", () => shellPath(this.path))
  }
}

/**
 * The node can't listen on its address, usually because the port is in use. `error` contains the details.
 *
 * @category errors
 * @since 0.1.0
 */
export class ListenFailed extends TaggedError<ListenFailed>("@gc/core/ListenFailed")("ListenFailed", {
  error: TransportError,
  /**
   * The cause, if gc knows more about it than the transport does.
   *
   * @since 0.2.0
   */
  detail: Schema.optionalKey(Schema.String)
}) {
  override get message(): string {
    const { address, reason, transport } = this.error
    return `cannot listen for connections: ${transport} ${address}: ${this.detail ?? reason.message}`
  }
}

/**
 * The schema of all the reasons that a `ClusterError` can have.
 *
 * @category errors
 * @since 0.1.0
 */
export const ClusterReason = Schema.Union([OptionInvalid, CookieUnreadable, CookieExposed, ListenFailed])

/**
 * Any of the reasons that a `ClusterError` can have.
 *
 * @category errors
 * @since 0.1.0
 */
export type ClusterReason = typeof ClusterReason.Type

/**
 * The node couldn't start. Check `reason` to find out why.
 *
 * @category errors
 * @since 0.1.0
 */
export class ClusterError extends TaggedError<ClusterError>("@gc/core/ClusterError")("ClusterError", {
  reason: ClusterReason
}) {
  override get message(): string {
    return this.reason.message
  }
}

/**
 * Connecting to a peer failed. `reason` is a code for your app to check, and `message` explains how to fix the problem.
 *
 * **Details**
 *
 * - `refused`: nothing is listening at the address.
 * - `failed`: the connection failed before or during the handshake.
 * - `self`: the peer turned out to be your own node.
 * - `leaving`: your node is leaving the cluster.
 * - Every other reason is one of the refusals in section 2.6 of the GC/1 protocol. You also get `auth_failed` if the
 *   TLS handshake fails.
 *
 * @category errors
 * @since 0.1.0
 */
export class ConnectError extends TaggedError<ConnectError>("@gc/core/ConnectError")("ConnectError", {
  peer: Schema.String,
  reason: Schema.Literals([
    "refused",
    "failed",
    "self",
    "leaving",
    "unknown",
    "version_unsupported",
    "busy",
    "malformed",
    "auth_failed",
    "cluster_mismatch",
    "name_mismatch",
    "name_conflict",
    "stale_incarnation",
    "already_connected",
    "self_connect",
    "not_admitted",
    "shutting_down",
    "capability_missing",
    "too_many_peers"
  ]),
  detail: Schema.String
}) {
  override get message(): string {
    return `cannot connect to ${this.peer}: ${this.detail}`
  }
}

/**
 * `awaitMembers` gave up, because the members didn't join in time or because your node left while it was waiting.
 *
 * @category errors
 * @since 0.1.0
 */
export class AwaitTimeout extends TaggedError<AwaitTimeout>("@gc/core/AwaitTimeout")("AwaitTimeout", {
  millis: Schema.Finite,
  wanted: Schema.String,
  present: Schema.Array(Schema.String),
  /** `true` if your node left the cluster before the members joined. */
  left: Schema.Boolean
}) {
  override get message(): string {
    return this.left
      ? `this node left the cluster while it was waiting for ${this.wanted}; finish waiting before you leave, or join again`
      : `${this.wanted} did not join within ${this.millis} ms (current members: ${this.present.join(", ")}); check that the nodes are running and that discovery lists them, run "gcluster doctor" to find the step that fails, or raise the timeout if they are slow to start`
  }
}
