/**
 * Describes a period in which messages between your node and a member may have been lost.
 *
 * @since 0.1.0
 */
import type { NodeName } from "../../../nodes/NodeName.ts"

/**
 * A notice that messages to or from a member may have been lost.
 *
 * @category models
 * @since 0.1.0
 */
export interface MessageGap {
  readonly member: NodeName
  /**
   * Roughly when the link was interrupted, in milliseconds since 1970. The value can be up to a second too early. It goes by
   * the time at which the last bytes arrived, so if the network had held those up, it can be too late by their delay.
   *
   * Messages that were waiting for a slow reader are lost with the link, and can be much older than this time. Reload all your
   * data, and not only what has changed since then.
   */
  readonly since: number
}
