/**
 * The events that tell you when a member joins, changes or goes away.
 *
 * **Details**
 *
 * For each run of a node's process, the events arrive in this order:
 *
 * `Up (Suspected (Recovered | Unreachable Reachable))* [Suspected [Unreachable]] (Down | Left)`
 *
 * If the member reconnects after `Down`, the sequence starts again with `Up`. The final event is `Removed`, which means
 * that gc has forgotten the member, and no other event can follow `Left`. You can get `Updated` at any point between
 * `Up` and the end of the sequence, and `NameConflict` at any time. `Updated` also tells you that a member's `state` has become
 * `stopping`, which happens before that member refuses any message.
 *
 * A member's last messages can follow its `Down` or `Left`, so check that a sender is still a member before you store
 * anything about it.
 *
 * @since 0.1.0
 */
import type { Member } from "./Member.ts"

/**
 * The reason why a member was declared down.
 *
 * **Details**
 *
 * - `closed`: its link closed and its addresses refuse connections, which usually means that the process has crashed.
 * - `timeout`: no member has heard from it for `downAfter`.
 * - `restarted`: a new process has joined under the same name.
 * - `disconnected`: one of the two nodes called `disconnect`, or discovery dropped the member and the `onRemoved`
 *   option disconnected it.
 *
 * If a load balancer or a port mapping refuses a connection, a node tries the addresses that the member advertises before
 * it declares the member down. A crash can then take `downAfter` to notice if another program answers at such an address.
 * It can take as long if one of them never answers, and is a host name or belongs to a custom transport without TCP probes.
 *
 * @category models
 * @since 0.1.0
 */
export type DownReason = "closed" | "timeout" | "restarted" | "disconnected"

/**
 * An event about a member. `member` is a snapshot taken after the change. In a `Down` or `Left` event, its `state` is
 * still `"alive"`, because there is no state for a member that is gone.
 *
 * @category models
 * @since 0.1.0
 */
export type ClusterEvent =
  | { readonly _tag: "Up"; readonly member: Member }
  | { readonly _tag: "Updated"; readonly member: Member }
  | { readonly _tag: "Suspected"; readonly member: Member }
  | { readonly _tag: "Recovered"; readonly member: Member }
  | { readonly _tag: "Unreachable"; readonly member: Member }
  | { readonly _tag: "Reachable"; readonly member: Member }
  | { readonly _tag: "Down"; readonly member: Member; readonly reason: DownReason }
  | { readonly _tag: "Left"; readonly member: Member }
  | { readonly _tag: "Removed"; readonly member: Member }
  /**
   * Two running nodes have the same name. `member` is the one that stays in the cluster, and `instance` identifies the
   * one that was refused.
   */
  | { readonly _tag: "NameConflict"; readonly member: Member; readonly instance: string }
