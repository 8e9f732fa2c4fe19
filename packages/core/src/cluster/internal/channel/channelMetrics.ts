import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as NodeMetric from "../../../metrics/NodeMetric.ts"
import { MetricNode } from "../../../metrics/internal/metricNode.ts"
import type { FeatureNode } from "../extension/privateParts.ts"
import { perNode } from "../perNode.ts"

const undecodable = NodeMetric.counter({
  name: "gc_messages_undecodable_total",
  description: "Messages that did not match the schema of the channel, by channel"
})

/**
 * For how many channels of a node the metric is initialised to 0. There is a limit, because an app may open a channel
 * per job.
 */
const maxStarted = 64

const startedChannels = perNode(() => new Set<string>())

/** Starts the count of undecodable messages of a channel, and returns the effect that counts one. */
export const undecodableCounter = (node: FeatureNode, channel: string): Effect.Effect<Effect.Effect<void>> => {
  const { self } = node
  const metricNode = { attributes: { cluster: self.cluster, node: self.name }, waiting: [], series: new Map() }
  const atNode = (update: (context: Context.Context<never>) => void) =>
    Effect.map(Effect.context<never>(), (context) => update(Context.add(context, MetricNode, metricNode)))
  const start = atNode((context) => {
    const started = startedChannels(node)
    if (started.size >= maxStarted) return
    started.add(channel)
    undecodable.start(context, { channel })
  })
  return Effect.as(
    start,
    atNode((context) => {
      undecodable.add(context, 1, { channel })
      node.tools.countDiscarded(channel, "invalid")
    })
  )
}
