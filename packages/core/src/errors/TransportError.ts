/**
 * The errors that transports and their connections fail with. You can also import them from `Transport`.
 *
 * @since 0.1.0
 */
import * as Schema from "effect/Schema"
import * as Reason from "./internal/reasons.ts"
import { TaggedError } from "./internal/taggedError.ts"

/**
 * Another socket is already listening on the port. If `anyPort` is set, you asked for port 0 and the machine has no
 * free port left.
 *
 * @category errors
 * @since 0.1.0
 */
export class AddressInUse extends TaggedError<AddressInUse>("@gc/core/AddressInUse")("AddressInUse", {
  anyPort: Schema.optionalKey(Schema.Boolean)
}) {
  override get message(): string {
    return Reason.sentence(this.anyPort === true ? "no_free_port" : "port_taken")
  }
}

/**
 * None of this machine's network interfaces has the address. If `dialed` is set, the error is about an outgoing
 * connection, and the machine has no address or port to connect from.
 *
 * @category errors
 * @since 0.1.0
 */
export class AddressUnavailable extends TaggedError<AddressUnavailable>("@gc/core/AddressUnavailable")(
  "AddressUnavailable",
  { dialed: Schema.optionalKey(Schema.Boolean) }
) {
  override get message(): string {
    return Reason.sentence(this.dialed === true ? "no_way_out" : "no_such_address")
  }
}

/**
 * The connection was refused (ECONNREFUSED), because nothing is listening on the port.
 *
 * @category errors
 * @since 0.1.0
 */
export class Refused extends TaggedError<Refused>("@gc/core/Refused")("Refused", {}) {
  override get message(): string {
    return Reason.sentence("refused")
  }
}

/**
 * The host can't be reached, because there is no route to it or the network is down.
 *
 * @category errors
 * @since 0.1.0
 */
export class Unreachable extends TaggedError<Unreachable>("@gc/core/TransportUnreachable")("Unreachable", {
  code: Schema.String
}) {
  override get message(): string {
    return Reason.sentence("no_connection", this.code)
  }
}

/**
 * The host name can't be resolved to an address.
 *
 * @category errors
 * @since 0.1.0
 */
export class HostUnknown extends TaggedError<HostUnknown>("@gc/core/HostUnknown")("HostUnknown", {
  code: Schema.String
}) {
  override get message(): string {
    return Reason.sentence("host_unknown", this.code)
  }
}

/**
 * Opening the connection, including its TLS handshake, took too long. If `taken` is set, the peer accepted the
 * connection but never answered.
 *
 * @category errors
 * @since 0.1.0
 */
export class ConnectTimeout extends TaggedError<ConnectTimeout>("@gc/core/ConnectTimeout")("ConnectTimeout", {
  millis: Schema.Finite,
  taken: Schema.optionalKey(Schema.Boolean)
}) {
  override get message(): string {
    const seen = `no response within ${this.millis} ms`
    return Reason.sentence(this.taken === true ? "hangs" : "no_answer", seen)
  }
}

/**
 * The connection was closed, either by the peer or because its scope closed on this node.
 *
 * @category errors
 * @since 0.1.0
 */
export class Closed extends TaggedError<Closed>("@gc/core/Closed")("Closed", {
  /** What the other end gave as its reason, such as the close code of a WebSocket. */
  detail: Schema.optionalKey(Schema.String)
}) {
  override get message(): string {
    if (this.detail !== undefined) return `the connection was closed by the peer or a proxy, with ${this.detail}`
    return "the connection was closed by this node or the peer; check the logs of both for the reason"
  }
}

/**
 * The connection was reset, by the peer or by something on the way to it.
 *
 * @category errors
 * @since 0.1.0
 */
export class Reset extends TaggedError<Reset>("@gc/core/Reset")("Reset", { code: Schema.String }) {
  override get message(): string {
    return `the connection was reset (${this.code}), because the peer's process exited or a firewall or proxy closed the connection`
  }
}

/**
 * The peer announced a frame that is longer than the limit. The frame was discarded.
 *
 * @category errors
 * @since 0.1.0
 */
export class FrameTooLarge extends TaggedError<FrameTooLarge>("@gc/core/FrameTooLarge")("FrameTooLarge", {
  declared: Schema.Finite,
  limit: Schema.Finite
}) {
  override get message(): string {
    return `the peer announced a frame of ${this.declared} bytes, but the limit is ${this.limit}; check that it is a gc node with a compatible version`
  }
}

/**
 * The peer sent bytes that don't form a valid frame.
 *
 * @category errors
 * @since 0.1.0
 */
export class FrameMalformed extends TaggedError<FrameMalformed>("@gc/core/FrameMalformed")("FrameMalformed", {
  detail: Schema.String
}) {
  override get message(): string {
    return `the peer sent a malformed frame (${this.detail}); check that it is a gc node with a compatible version`
  }
}

/**
 * You called `receive` while another call to it was still waiting.
 *
 * @category errors
 * @since 0.1.0
 */
export class ConcurrentReceive extends TaggedError<ConcurrentReceive>("@gc/core/ConcurrentReceive")(
  "ConcurrentReceive",
  {}
) {
  override get message(): string {
    return "another call to receive is already waiting on this connection; use only one reader at a time"
  }
}

/**
 * The connection would send unencrypted data to another machine, and `allowPlaintext` isn't set.
 *
 * @category errors
 * @since 0.1.0
 */
export class PlaintextRefused extends TaggedError<PlaintextRefused>("@gc/core/PlaintextRefused")(
  "PlaintextRefused",
  {}
) {
  override get message(): string {
    return Reason.sentence("plaintext_refused")
  }
}

/**
 * The schema of the codes that say why a TLS handshake failed.
 *
 * **Details**
 *
 * - `no_tls`: the peer doesn't use TLS.
 * - `other_protocol`: the peer uses TLS, but for a different protocol.
 * - `nothing_in_common`: the peer has no key for this cluster, or has no certificate.
 * - `wrong_key`: the peer has a different cookie.
 * - `certificate_required`: the peer requires a certificate, and this node doesn't have one.
 * - `certificate_shown`: the peer presented a certificate instead of using the pre-shared key.
 * - `certificate_untrusted`: the peer's certificate was issued by a different authority.
 * - `certificate_name`: the peer's certificate is for a different host.
 * - `certificate_expired` and `certificate_not_yet_valid`: the peer's certificate isn't valid on the current date.
 * - `certificate_invalid`: the peer's certificate is invalid for some other reason.
 * - `own_certificate_expired` and `own_certificate_refused`: the peer rejected this node's certificate.
 * - `no_fallback`: this node runs on Bun or Deno, and the peer accepts nothing but pre-shared keys.
 *
 * @category errors
 * @since 0.1.0
 */
export const SecurityProblem = Schema.Literals([
  "no_tls",
  "other_protocol",
  "nothing_in_common",
  "wrong_key",
  "certificate_required",
  "certificate_shown",
  "certificate_expired",
  "certificate_not_yet_valid",
  "certificate_untrusted",
  "certificate_name",
  "certificate_invalid",
  "own_certificate_expired",
  "own_certificate_refused",
  "no_fallback"
])

/**
 * A code that says why a TLS handshake failed.
 *
 * @category errors
 * @since 0.1.0
 */
export type SecurityProblem = typeof SecurityProblem.Type

/**
 * The TLS handshake failed, or didn't authenticate the peer. `detail` describes what happened, and `problem` is a code
 * for it if the cause is known.
 *
 * @category errors
 * @since 0.1.0
 */
export class SecurityFailed extends TaggedError<SecurityFailed>("@gc/core/SecurityFailed")("SecurityFailed", {
  detail: Schema.String,
  problem: Schema.optionalKey(SecurityProblem)
}) {
  override get message(): string {
    return Reason.inOneLine({ ...Reason.explain(this.problem ?? "tls_failed"), detail: this.detail })
  }
}

/** The reason behind each HTTP status other than 101. The first match counts. */
const answers: ReadonlyArray<readonly [statuses: (status: number) => boolean, reason: Reason.Reason]> = [
  [(status) => status < 300, "http_success"],
  [(status) => status < 400, "http_redirect"],
  [(status) => status === 404, "http_not_found"],
  [(status) => status === 401 || status === 403 || status === 407, "http_forbidden"],
  [(status) => status === 502 || status === 503 || status === 504, "http_gateway"]
]

/**
 * The server answered the WebSocket request with an HTTP status other than 101.
 *
 * @category errors
 * @since 0.1.0
 */
export class UpgradeRefused extends TaggedError<UpgradeRefused>("@gc/core/UpgradeRefused")("UpgradeRefused", {
  status: Schema.Int
}) {
  /** What the status probably means, and how to fix the problem. */
  get explanation(): Reason.Explanation {
    const [, reason = "upgrade_refused"] = answers.find(([fits]) => fits(this.status)) ?? []
    return Reason.explain(reason, `HTTP ${this.status}`)
  }
  /** How to fix the problem. */
  get remedy(): string {
    return this.explanation.remedy
  }
  override get message(): string {
    return Reason.inOneLine(this.explanation)
  }
}

/**
 * None of this node's transports supports the protocol of the address.
 *
 * @category errors
 * @since 0.1.0
 */
export class ProtocolUnsupported extends TaggedError<ProtocolUnsupported>("@gc/core/ProtocolUnsupported")(
  "ProtocolUnsupported",
  {
    supported: Schema.Array(Schema.String)
  }
) {
  override get message(): string {
    return Reason.sentence("no_transport", `supported protocols: ${this.supported.join(", ") || "none"}`)
  }
}

/**
 * A failure that none of the other reasons covers. `cause` holds the original error. If `taken` is set, the connection
 * was accepted, but by a different service.
 *
 * @category errors
 * @since 0.1.0
 */
export class TransportFailed extends TaggedError<TransportFailed>("@gc/core/TransportFailed")("TransportFailed", {
  detail: Schema.String,
  taken: Schema.optionalKey(Schema.Boolean),
  cause: Schema.optionalKey(Schema.Defect())
}) {
  override get message(): string {
    return this.detail
  }
}

/**
 * The schema of all the reasons that a `TransportError` can have.
 *
 * @category errors
 * @since 0.1.0
 */
export const TransportReason = Schema.Union([
  AddressInUse,
  AddressUnavailable,
  Refused,
  Unreachable,
  HostUnknown,
  ConnectTimeout,
  Closed,
  Reset,
  FrameTooLarge,
  FrameMalformed,
  ConcurrentReceive,
  PlaintextRefused,
  SecurityFailed,
  ProtocolUnsupported,
  UpgradeRefused,
  TransportFailed
])

/**
 * Any of the reasons that a `TransportError` can have.
 *
 * @category errors
 * @since 0.1.0
 */
export type TransportReason = typeof TransportReason.Type

/**
 * A transport or one of its connections failed. `transport` and `address` say where, and `reason` says why.
 *
 * @category errors
 * @since 0.1.0
 */
export class TransportError extends TaggedError<TransportError>("@gc/core/TransportError")("TransportError", {
  transport: Schema.String,
  address: Schema.String,
  reason: TransportReason
}) {
  override get message(): string {
    return `${this.transport} ${this.address}: ${this.reason.message}`
  }
}
