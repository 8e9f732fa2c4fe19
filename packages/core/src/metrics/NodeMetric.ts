/**
 * Creates metrics that automatically carry the `cluster` and `node` attributes. Use it if you are writing a discovery
 * or transport package.
 *
 * The attributes come from the context in which a node runs your `looks`, `listen`, `dial` or `resolve`. If you update
 * a metric anywhere else, they are missing.
 *
 * @since 0.1.0
 */
import * as Context from "effect/Context"
import * as Metric from "effect/Metric"
import { type Declared, declared, MetricNode, type Series } from "./internal/metricNode.ts"

/**
 * The attributes that identify one series of a metric.
 *
 * @category models
 * @since 0.1.0
 */
export type Attributes = Readonly<Record<string, string>>

/**
 * Describes a metric. Pass it to `counter` or `gauge`.
 *
 * @category models
 * @since 0.1.0
 */
export interface Row<Name extends string = string> {
  readonly name: Name
  /**
   * Don't change the description once you have released it, because `Metric.value` looks a series up by its name,
   * description and attributes.
   */
  readonly description: string
  /** The values that each attribute is known to take. `start` creates a series for every combination of them. */
  readonly values?: Readonly<Record<string, ReadonlyArray<string>>>
}

/**
 * A counter or gauge that belongs to a node.
 *
 * @category models
 * @since 0.1.0
 */
export interface NodeMetric {
  /**
   * Creates all the known series with a value of 0. Call it early, because Prometheus doesn't count the first value of
   * a series as an increase.
   */
  readonly start: (context: Context.Context<never>, attributes?: Attributes) => void
  readonly add: (context: Context.Context<never>, amount: number, attributes?: Attributes) => void
}

/**
 * A metric whose value can go down as well as up.
 *
 * @category models
 * @since 0.1.0
 */
export interface Gauge extends NodeMetric {
  readonly set: (context: Context.Context<never>, value: number, attributes?: Attributes) => void
}

/** The maximum number of metric updates that are queued until the node knows its name. Further ones are dropped. */
const maxWaiting = 1_000

/** Returns the series of a metric by attributes. */
const seriesOf = (metric: Series, node: MetricNode | undefined, attributes: Attributes): Series => {
  if (node === undefined) return Metric.withAttributes(metric, attributes)
  const known = node.series.getOrInsertComputed(metric, () => new Map())
  return known.getOrInsertComputed(JSON.stringify(attributes), () =>
    Metric.withAttributes(metric, { ...node.attributes, ...attributes })
  )
}

const make = (row: Row, type: Declared["type"], metric: Series): Gauge => {
  declared.set(row.name, { name: row.name, help: row.description, type })
  const writer =
    (method: "modifyUnsafe" | "updateUnsafe"): Gauge["set"] =>
    (context, value, attributes = {}) => {
      const node = Context.get(context, MetricNode)
      const update = () => seriesOf(metric, node, attributes)[method](value, context)
      if (node === undefined || node.attributes !== undefined) update()
      else if (node.waiting.length < maxWaiting) node.waiting.push(update)
    }
  const add = writer("modifyUnsafe")
  const start: Gauge["start"] = (context, attributes = {}) => {
    let series = [attributes]
    for (const [key, values] of Object.entries(row.values ?? {})) {
      series = series.flatMap((others) => values.map((value) => ({ ...others, [key]: value })))
    }
    for (const each of series) add(context, 0, each)
  }
  return { start, add, set: writer("updateUnsafe") }
}

/**
 * Creates a counter, whose value only goes up. Its name must end in `_total`.
 *
 * @category constructors
 * @since 0.1.0
 */
export const counter = (row: Row<`${string}_total`>): NodeMetric =>
  make(row, "counter", Metric.counter(row.name, { description: row.description, incremental: true }))

/**
 * Creates a gauge, whose value you can set freely.
 *
 * @category constructors
 * @since 0.1.0
 */
export const gauge = (row: Row): Gauge => make(row, "gauge", Metric.gauge(row.name, { description: row.description }))
