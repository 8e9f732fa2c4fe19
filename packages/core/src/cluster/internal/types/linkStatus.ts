/**
 * Describes the link to a member, including its round-trip time and the messages that are waiting to be sent.
 *
 * @since 0.1.0
 */
import type { NodeName } from "../../../nodes/NodeName.ts"

/**
 * The state of the link that carries your messages to a member.
 *
 * @category models
 * @since 0.1.0
 */
export interface LinkStatus {
  readonly name: NodeName
  /** When the link came into use, in milliseconds since 1970. */
  readonly since: number
  /**
   * The round-trip time in milliseconds, including any delay in the event loops of both nodes. gc only measures it on
   * demand: once a second, for 10 seconds after you read the links. It is therefore missing the first time. While a
   * reply is overdue, the value keeps growing.
   */
  readonly rtt?: number | undefined
  /** The messages that haven't been sent yet, because the member is still reading earlier ones. */
  readonly waiting: { readonly messages: number; readonly bytes: number }
}
