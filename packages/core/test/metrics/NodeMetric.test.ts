import * as Context from "effect/Context"
import * as Metric from "effect/Metric"
import { describe, expect, it } from "vitest"
import { MetricNode, nameNode } from "../../src/metrics/internal/metricNode.ts"
import * as NodeMetric from "../../src/metrics/NodeMetric.ts"

const drops = NodeMetric.counter({
  name: "drops_total",
  description: "Drops",
  values: { reason: ["full", "late"] }
})

const outside = () => Context.make(Metric.MetricRegistry, new Map())
const joining = () => Context.add(outside(), MetricNode, { waiting: [], series: new Map() })

const seriesOf = (context: Context.Context<never>) =>
  Metric.snapshotUnsafe(context).map(({ attributes, id, state }) =>
    [id, ...Object.values(attributes ?? {}), "count" in state ? state.count : "value" in state && state.value].join(" ")
  )

describe("a NodeMetric", () => {
  it("starts each known series at 0 outside of a node, and keeps its count when started again", () => {
    const context = outside()
    drops.start(context, { server: "s" })
    expect(seriesOf(context)).toEqual(["drops_total s full 0", "drops_total s late 0"])
    drops.add(context, 2, { server: "s", reason: "late" })
    drops.start(context, { server: "s" })
    expect(seriesOf(context)).toEqual(["drops_total s full 0", "drops_total s late 2"])
  })

  it("holds its updates back until the node is named, and then labels them", () => {
    const context = joining()
    drops.add(context, 1, { reason: "full" })
    expect(seriesOf(context)).toEqual([])
    nameNode(context, { cluster: "orders", node: "a@rosa" })
    drops.add(context, 1, { reason: "full" })
    expect(seriesOf(context)).toEqual(["drops_total orders a@rosa full 2"])
  })

  it("buffers at most 1,000 updates until the node has a name", () => {
    const context = joining()
    for (let count = 0; count < 1_100; count++) drops.add(context, 1)
    nameNode(context, { cluster: "orders", node: "a@rosa" })
    expect(seriesOf(context)).toEqual(["drops_total orders a@rosa 1000"])
  })

  it("sets a gauge and adds to it", () => {
    const context = outside()
    const names = NodeMetric.gauge({ name: "names", description: "Names" })
    names.set(context, 7)
    names.set(context, 5)
    names.add(context, -1)
    names.start(context)
    expect(seriesOf(context)).toEqual(["names 4"])
  })
})
