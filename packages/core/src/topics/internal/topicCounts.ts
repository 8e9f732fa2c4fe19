/**
 * The messages of one set of topics on one node, as the `gc_topic_*` metrics count them.
 *
 * @category models
 * @since 0.2.0
 */
export interface TopicCounts {
  readonly name: string
  readonly published: number
  readonly received: number
  readonly dropped: number
  readonly overflowed: number
  /** Messages that failed the schema of a subscription. */
  readonly invalid: number
  readonly gaps: number
  readonly subscriptions: number
  readonly queuedBytes: number
}
