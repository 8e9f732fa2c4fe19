import * as Context from "effect/Context"
import * as Metric from "effect/Metric"

/** The attributes that all metrics of a node have. */
export type NodeAttributes = { readonly cluster: string; readonly node: string }

export type Series = Metric.Metric<number, unknown>

/** A counter or gauge that a node may come to have. */
export interface Declared {
  readonly name: string
  readonly help: string
  readonly type: "counter" | "gauge"
}

/** The metrics of all modules that have been loaded, by name. */
export const declared: Map<string, Declared> = new Map()

/**
 * The node that a fiber's metrics belong to. A node starts listening before it knows its name, so earlier updates are
 * queued in `waiting`.
 */
export interface MetricNode {
  attributes?: NodeAttributes
  readonly waiting: Array<() => void>
  /**
   * A cache of each metric's series, keyed by their attributes as JSON. Creating a series takes much longer than
   * updating it.
   */
  readonly series: Map<Series, Map<string, Series>>
}

/** The node of the current fiber; `undefined` in fibers that no node has started. */
export const MetricNode = Context.Reference<MetricNode | undefined>("@gc/core/MetricNode", {
  defaultValue: () => undefined
})

/** Sets the cluster and node names for a context's metrics, and applies the updates that were waiting for them. */
export const nameNode = (context: Context.Context<never>, attributes: NodeAttributes): void => {
  const node = Context.get(context, MetricNode)
  if (node === undefined) return
  node.attributes = attributes
  for (const update of node.waiting.splice(0)) update()
}

/** Removes the node's series that have these attributes, from the metrics that `isOf` selects by their names. */
export const removeSeries = (
  context: Context.Context<never>,
  isOf: (metric: string) => boolean,
  having: Readonly<Record<string, string>>
): void => {
  const node = Context.get(context, MetricNode)
  if (node?.attributes === undefined) return
  const matches = (key: string): boolean => {
    const attributes = JSON.parse(key) as Readonly<Record<string, string>>
    return Object.entries(having).every(([attribute, value]) => attributes[attribute] === value)
  }
  for (const [metric, known] of node.series) {
    if (!isOf(metric.id)) continue
    for (const key of known.keys()) if (matches(key)) known.delete(key)
  }
  // Delete the series from the registry directly, because the functions that remove a metric are still unstable.
  const registry = Context.get(context, Metric.MetricRegistry)
  const wanted = Object.entries({ ...node.attributes, ...having })
  for (const [key, { attributes, id }] of registry) {
    if (isOf(id) && wanted.every(([attribute, value]) => attributes?.[attribute] === value)) registry.delete(key)
  }
}

/** Returns the counters and gauges of all modules that have been loaded, for exporters that need to know them in advance. */
export const declaredMetrics = (): ReadonlyArray<Declared> => [...declared.values()]
