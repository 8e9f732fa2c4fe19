/**
 * Describes a member of the cluster, as your node sees it.
 *
 * @since 0.1.0
 */
import type { Address } from "./Address.ts"
import type { NodeName } from "./NodeName.ts"

/**
 * Whether your node can reach a member, and can give it new work. Section 5.1 of the GC/1 protocol has the exact rules.
 *
 * **Details**
 *
 * - `alive`: the member is responding.
 * - `stopping`: the member is responding, but has had a signal to stop or has begun to leave. Give new work to another member.
 *   This one keeps working until it leaves, and still needs the replies to its own requests.
 * - `suspect`: the member has been silent for `suspectAfter`, or its link has just broken.
 * - `unreachable`: your node has lost its link to the member, but other members can still reach it.
 *
 * @category models
 * @since 0.1.0
 */
export type MemberState = "alive" | "stopping" | "suspect" | "unreachable"

/**
 * A snapshot of a node that has joined the cluster, and has neither left nor been declared down. Your own node is a
 * member too, and is `alive` until it is `stopping`.
 *
 * @category models
 * @since 0.1.0
 */
export interface Member {
  readonly name: NodeName
  /** A random ID of 32 hexadecimal digits that changes every time the node starts. */
  readonly instance: string
  /** When the node started, in milliseconds since 1970. */
  readonly generation: number
  readonly addresses: ReadonlyArray<Address>
  readonly metadata: Readonly<Record<string, string>>
  readonly state: MemberState
  /** Whether this member is your own node. */
  readonly self: boolean
  /** The version of the member's app, if it has set the `appVersion` option. */
  readonly appVersion?: string | undefined
}
