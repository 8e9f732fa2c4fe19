/**
 * Describes a member of the cluster, as your node sees it.
 *
 * @since 0.1.0
 */
import type { Address } from "./Address.ts"
import type { NodeName } from "./NodeName.ts"

/**
 * How well your node can reach a member. Section 5.1 of the GC/1 protocol has the exact rules.
 *
 * **Details**
 *
 * - `alive`: the member is responding.
 * - `suspect`: the member has been silent for `suspectAfter`, or its link has just broken.
 * - `unreachable`: your node has lost its link to the member, but other members can still reach it.
 *
 * @category models
 * @since 0.1.0
 */
export type MemberState = "alive" | "suspect" | "unreachable"

/**
 * A snapshot of a node that has joined the cluster, and has neither left nor been declared down. Your own node is a
 * member too, and is always `alive`.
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
