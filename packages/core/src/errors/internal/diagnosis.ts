/**
 * The result of `diagnose`, which lists the steps of connecting to a peer and explains the one that failed. You can
 * also import these types from `Cluster`.
 *
 * @since 0.1.0
 */
import type * as Address from "../../nodes/Address.ts"
import type { NodeName } from "../../nodes/NodeName.ts"

/**
 * A code that says why a step failed. The reference of errors lists the meaning and the fix of each.
 *
 * **Details**
 *
 * Each step has its own set of codes:
 *
 * - `resolve`: `name_unknown`.
 * - `connect`: `host_unknown`, `refused`, `no_answer`, `no_transport`, or `no_connection` for any other cause.
 * - `secure` and `hello`: `mode_mismatch`, `wrong_cookie`, `other_cluster`, `certificate_expired`,
 *   `certificate_not_yet_valid`, `certificate_refused`, `plaintext_refused`, `upgrade_refused`, `hangs`,
 *   `version_unsupported`, `busy` or `no_gc_node`.
 * - `authenticate`: `wrong_cookie`, `hangs` or `no_gc_node`.
 * - `admit`: `another_node`, `self_connect`, `name_conflict`, `not_admitted`, `certificate_name`, `shutting_down`,
 *   `too_many_peers` or `malformed`.
 *
 * @category models
 * @since 0.1.0
 */
export type DiagnosisReason =
  | "name_unknown"
  | "host_unknown"
  | "refused"
  | "no_answer"
  | "no_connection"
  | "no_transport"
  | "mode_mismatch"
  | "wrong_cookie"
  | "other_cluster"
  | "certificate_expired"
  | "certificate_not_yet_valid"
  | "certificate_refused"
  | "certificate_name"
  | "plaintext_refused"
  | "upgrade_refused"
  | "hangs"
  | "version_unsupported"
  | "busy"
  | "no_gc_node"
  | "another_node"
  | "self_connect"
  | "name_conflict"
  | "not_admitted"
  | "shutting_down"
  | "too_many_peers"
  | "malformed"

/**
 * The outcome of one step of connecting to a peer.
 *
 * **Details**
 *
 * The steps run in this order:
 *
 * - `resolve` finds an address for the peer's name.
 * - `connect` opens a connection to that address.
 * - `secure` encrypts the connection, unless the security mode is `plain`.
 * - `hello` checks that the peer is a gc node in the same cluster.
 * - `authenticate` checks that the peer has the same cookie, or a valid certificate.
 * - `admit` checks that the peer has the expected name, and that it lets your node join.
 *
 * @category models
 * @since 0.1.0
 */
export interface DiagnosisStep {
  readonly step: "resolve" | "connect" | "secure" | "hello" | "authenticate" | "admit"
  readonly ok: boolean
  /** What the step found, or what went wrong. */
  readonly detail: string
  /** A code for the failure. It is only set if the step failed. */
  readonly reason?: DiagnosisReason
  /** How to fix the problem. It is only set if the step failed. */
  readonly remedy?: string
}

/**
 * The node that answered a diagnosis and authenticated successfully.
 *
 * @category models
 * @since 0.1.0
 */
export interface DiagnosedNode {
  readonly name: NodeName
  /** A random ID of 32 hexadecimal digits that changes every time the node starts. */
  readonly instance: string
  /** When the node started, in milliseconds since 1970. */
  readonly generation: number
  /** The addresses that the node advertises to its peers. */
  readonly addresses: ReadonlyArray<Address.Address>
  readonly appVersion: string | undefined
}

/**
 * The result of diagnosing a peer. `steps` ends with the step that failed, if there is one. `address` is `undefined` if
 * several addresses were tried and all of them failed. `node` is only set if a node answered and authenticated.
 *
 * @category models
 * @since 0.1.0
 */
export interface Diagnosis {
  readonly peer: string
  readonly address: string | undefined
  readonly ok: boolean
  readonly steps: ReadonlyArray<DiagnosisStep>
  readonly node?: DiagnosedNode | undefined
}
