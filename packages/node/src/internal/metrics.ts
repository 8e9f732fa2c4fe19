import type { LocalNode } from "@gc/core/LocalNode"
import { declaredMetrics } from "@gc/core/unstable/Node"
import type * as Context from "effect/Context"
import * as Metric from "effect/Metric"
import type { OpenTelemetry, Sample } from "../Insight.ts"

/** Returns the counters and gauges of one node, sorted by name. */
export const samplesOf = (context: Context.Context<never>, self: LocalNode): ReadonlyArray<Sample> =>
  Metric.snapshotUnsafe(context)
    .flatMap((metric): ReadonlyArray<Sample> => {
      const { attributes, description: help = "", id: name } = metric
      if (attributes?.["node"] !== self.name || attributes["cluster"] !== self.cluster) return []
      const labels = { ...attributes }
      if (metric.type === "Counter") return [{ name, help, type: "counter", labels, value: Number(metric.state.count) }]
      return metric.type === "Gauge" ? [{ name, help, type: "gauge", labels, value: Number(metric.state.value) }] : []
    })
    .toSorted((a, b) => (a.name < b.name ? -1 : Number(a.name > b.name)))

const escaped = (text: string): string => text.replaceAll("\\", "\\\\").replaceAll("\n", "\\n")

/** Writes sorted samples in the text format of Prometheus. */
export const toPrometheusText = (samples: ReadonlyArray<Sample>): string =>
  samples
    .map(({ help, labels, name, type, value }, index) => {
      const head = samples[index - 1]?.name === name ? "" : `# HELP ${name} ${escaped(help)}\n# TYPE ${name} ${type}\n`
      const pairs = Object.entries(labels).map(([key, text]) => `${key}="${escaped(text).replaceAll('"', '\\"')}"`)
      return `${head}${name}{${pairs.join(",")}} ${value}\n`
    })
    .join("")

type Report = (result: { observe(value: number, labels: object): void }) => void

type Create = (
  name: string,
  options: object
) => { addCallback(report: Report): void; removeCallback(report: Report): void }

/** The part of `@opentelemetry/api` that metrics use. */
interface Meters {
  getMeter(name: string): { readonly createObservableCounter: Create; readonly createObservableGauge: Create }
}

/**
 * Reports the samples to OpenTelemetry, until the returned function is called. An export only includes the instruments that existed before
 * it began, so they are created before their metrics have samples. Exporters repeat the last value that they have seen, so each instrument
 * reports once more after the end, and a gauge reports 0 for a series that has been removed.
 */
export const observe = ({ metrics }: OpenTelemetry, read: () => ReadonlyArray<Sample>): (() => void) => {
  const meter = (metrics as Meters).getMeter("@gc/node")
  const names = new Set<string>()
  let isOver = false
  const register = ({ help, name, type }: Pick<Sample, "help" | "name" | "type">): void => {
    if (isOver || names.has(name)) return
    names.add(name)
    const create = type === "counter" ? "createObservableCounter" : "createObservableGauge"
    const instrument = meter[create](name, { description: help })
    /** The labels of the series in the last report, keyed by their JSON. */
    let reported = new Map<string, object>()
    const report: Report = (result) => {
      const before = reported
      reported = new Map()
      for (const sample of read()) {
        register(sample)
        if (sample.name !== name) continue
        result.observe(sample.value, sample.labels)
        if (type === "gauge") reported.set(JSON.stringify(sample.labels), sample.labels)
      }
      for (const [key, labels] of before) if (!reported.has(key)) result.observe(0, labels)
      // Remove the callback later, because the SDK is iterating over its callbacks right now.
      if (isOver) void Promise.resolve().then(() => instrument.removeCallback(report))
    }
    instrument.addCallback(report)
  }
  for (const metric of [...read(), ...declaredMetrics()]) register(metric)
  return () => void (isOver = true)
}
