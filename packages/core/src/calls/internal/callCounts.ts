/**
 * The calls of one name on one node, counted since the node started.
 *
 * @category models
 * @since 0.2.0
 */
export interface CallCounts {
  /** `call.NAME` for `@gc/node`, `rpc.NAME` for `@gc/rpc`, or `other` for all names beyond the first 128. */
  readonly name: string
  /** Whether the node serves the name at present. */
  readonly isServed: boolean
  readonly answered: number
  /** Calls whose handler threw or died, or whose answer couldn't be sent. */
  readonly failed: number
  /** Calls that the caller stopped waiting for, usually because of a timeout. */
  readonly cancelled: number
  /** Calls that this node made, and that reached no handler. */
  readonly unserved: number
  /**
   * Calls that this node made to a key of a registry that nobody held. It is missing if there were none.
   *
   * @since 0.7.0
   */
  readonly notHeld?: number
  /** The number of calls in progress. */
  readonly running: number
  /** The milliseconds that handlers took until their answer, or until the first item of a stream. Beyond 1,000 calls a second, it is estimated from a sample. */
  readonly time: number
}
