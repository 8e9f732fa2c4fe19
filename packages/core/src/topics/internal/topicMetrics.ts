import * as Effect from "effect/Effect"
import { counter, gauge } from "../../metrics/NodeMetric.ts"
import type { FeatureNode } from "../../cluster/internal/extension/privateParts.ts"
import type { TopicCounts } from "./topicCounts.ts"

const outcomes = ["published", "received", "unwanted", "dropped", "invalid"] as const

const messages = counter({
  name: "gc_topic_messages_total",
  description:
    'Messages of topics, by the attributes "name" and "outcome": published, received, unwanted, dropped or invalid',
  values: { outcome: outcomes }
})
const gaps = counter({
  name: "gc_topic_gaps_total",
  description: 'Gaps that subscriptions have read, by the attribute "name"'
})
const overflowed = counter({
  name: "gc_topic_overflowed_messages_total",
  description: 'Messages that were discarded because a subscription was not read in time, by the attribute "name"'
})
const subscriptions = gauge({
  name: "gc_topic_subscriptions",
  description: 'Open subscriptions, by the attribute "name"'
})
const queuedBytes = gauge({
  name: "gc_topic_queued_bytes",
  description: 'Bytes of topics that are waiting for slow members, by the attribute "name"'
})

/** Why messages were lost. The log lines about them aren't warnings, because the subscriptions report a gap. */
const losses = [
  ["dropped", "they were published faster than a member took them"],
  ["overflowed", "a subscription was not read in time"]
] as const

/** How long the metrics may lag behind, in milliseconds. Updating them costs more than publishing a message. */
const reportDelay = 1_000

/** The counters of one named set of topics since it was opened, and its current gauges. */
export type Figures = Readonly<
  Record<(typeof outcomes)[number] | "gaps" | "overflowed" | "subscriptions" | "queuedBytes", number>
>

/** Updates the metrics of one named set of topics, at most once per `reportDelay`. */
export class TopicMetrics {
  readonly #node: FeatureNode
  readonly #name: string
  readonly #read: () => Figures
  #reported: Figures | undefined
  #isScheduled = false

  constructor(node: FeatureNode, name: string, read: () => Figures) {
    this.#node = node
    this.#name = name
    this.#read = read
    node.tools.addRows("topics", (): ReadonlyArray<TopicCounts> => {
      const { dropped, gaps, invalid, overflowed, published, queuedBytes, received, subscriptions } = read()
      return [{ name, published, received, dropped, overflowed, invalid, gaps, subscriptions, queuedBytes }]
    })
  }

  /** Schedules an update of the metrics, because a figure may have changed. No timer runs while the topics are idle. */
  touch(): void {
    if (this.#isScheduled) return
    this.#isScheduled = true
    const reporting = Effect.map(Effect.sleep(reportDelay), () => {
      this.#isScheduled = false
      if (this.report().queuedBytes > 0) this.touch()
    })
    this.#node.fork(reporting)
  }

  report(): Figures {
    const { context } = this.#node
    const name = this.#name
    const before = this.#reported
    const now = this.#read()
    this.#reported = now
    for (const outcome of outcomes) messages.add(context, now[outcome] - (before?.[outcome] ?? 0), { name, outcome })
    gaps.add(context, now.gaps - (before?.gaps ?? 0), { name })
    overflowed.add(context, now.overflowed - (before?.overflowed ?? 0), { name })
    subscriptions.set(context, now.subscriptions, { name })
    queuedBytes.set(context, now.queuedBytes, { name })
    for (const [loss, why] of losses) {
      if (now[loss] === (before?.[loss] ?? 0)) continue
      const text = `dropped messages of the topics ${name}, because ${why}`
      this.#node.log("Info", `topics ${loss} ${name}`, text, { total: now[loss] })
    }
    return now
  }
}
