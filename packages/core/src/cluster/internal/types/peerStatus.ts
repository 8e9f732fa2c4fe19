/**
 * Describes whether a node is connected to one of its peers. If it isn't, the status says why, and when the node will
 * try again.
 *
 * @since 0.1.0
 */
import type { Address } from "../../../nodes/Address.ts"
import type { DiagnosisReason } from "../../../errors/internal/diagnosis.ts"
import type { LinkStatus } from "./linkStatus.ts"
import type { NodeName } from "../../../nodes/NodeName.ts"

/**
 * Describes why the last attempt to connect to a peer failed.
 *
 * @category models
 * @since 0.1.0
 */
export interface PeerFailure {
  /** When the attempt failed, in milliseconds since 1970. */
  readonly at: number
  /** The address that was tried. It is missing if the peer's name couldn't be resolved to an address. */
  readonly address?: Address | undefined
  /** A code for your app to check. */
  readonly reason: DiagnosisReason
  /** A description of what went wrong. */
  readonly detail: string
  /** How to fix the problem. */
  readonly remedy: string
}

/**
 * The peers and links that a node reports to an observer. Peers without a link come first, followed by the connected
 * ones, and then by the lost members that the node is searching for.
 *
 * @category models
 * @since 0.1.0
 */
export interface Peers {
  readonly peers: ReadonlyArray<PeerStatus>
  /** How many peers were left out to keep the reply within 64 KiB. */
  readonly omitted: number
  /**
   * The node's links, as `Cluster.links` returns them. The list is limited to 32 KiB, which is enough for about 300
   * links.
   */
  readonly links: ReadonlyArray<LinkStatus>
}

/**
 * The status of a peer that was found by discovery, reported by a member, or passed to `connect`, or of a lost member
 * that the node is searching for.
 *
 * **Details**
 *
 * `state` is one of the following:
 *
 * - `connected`: there is a link to the peer.
 * - `dialing`: a connection attempt or a handshake is in progress.
 * - `waiting`: the node will try to connect again at `nextTryAt`.
 * - `held`: the node isn't trying to connect, for the reason in `heldBecause`.
 *
 * If a member goes down and discovery doesn't list it, the node searches for it for 24 hours, in case the network has
 * split. An observer sees such a peer with `search` among its `sources`, as `waiting` or `dialing` and without a
 * `nextTryAt`. The node's own `peers` leave it out unless your app has called `connect` for it, because most lost
 * members have crashed and been replaced.
 *
 * @category models
 * @since 0.1.0
 */
export interface PeerStatus {
  /** The peer's name. It is missing as long as only the address is known. */
  readonly name?: NodeName | undefined
  /** The peer's addresses, in the order in which they are tried. */
  readonly addresses: ReadonlyArray<Address>
  /**
   * The discovery sources that list the peer. The entry `neighbours` means that other members reported it, and
   * `program` means that your app called `connect`. The entry `search` means that the peer is a lost member, which
   * the node is searching for.
   */
  readonly sources: ReadonlyArray<string>
  readonly state: "connected" | "dialing" | "waiting" | "held"
  /**
   * When the peer became connected or, if it isn't connected, since when it hasn't been. The time is in milliseconds
   * since 1970.
   */
  readonly since: number
  /** The most recent failed attempt since the peer was last connected. */
  readonly failure?: PeerFailure | undefined
  /**
   * When the next attempt is due, in milliseconds since 1970. It is only set in the `waiting` state, and not for a lost
   * member, because all lost members take turns.
   */
  readonly nextTryAt?: number | undefined
  /** Why the node isn't trying to connect, and what would make it try again. It is only set in the `held` state. */
  readonly heldBecause?: string | undefined
  /** Set for a member that is down if a new node has joined in its place. An observer sees it for 10 minutes, even if discovery has dropped it. */
  readonly isReplaced?: boolean | undefined
  /**
   * Set if the peer has gone down in the last 10 minutes without being disconnected, and no new node has joined in its place. Only an
   * observer gets it, and also sees such a peer if discovery has dropped it.
   *
   * @since 0.7.0
   */
  readonly isMissed?: boolean | undefined
  /** Set if the peer was a member until `since`, when it went down or left. Only an observer gets it. */
  readonly ended?: "down" | "left" | undefined
}
