import * as api from "@opentelemetry/api"
import { AsyncLocalStorageContextManager } from "@opentelemetry/context-async-hooks"
import { W3CTraceContextPropagator } from "@opentelemetry/core"
import { MeterProvider, MetricReader } from "@opentelemetry/sdk-metrics"
import { InMemorySpanExporter, SimpleSpanProcessor, TracerProvider } from "@opentelemetry/sdk-trace"
import { describe, expect, it, onTestFinished } from "vitest"
import { hang, simulate } from "./support/simulated.ts"

class Reader extends MetricReader {
  protected async onForceFlush(): Promise<void> {}
  protected async onShutdown(): Promise<void> {}
}

const start = async () => {
  const exporter = new InMemorySpanExporter()
  const reader = new Reader()
  api.trace.setGlobalTracerProvider(new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] }))
  api.context.setGlobalContextManager(new AsyncLocalStorageContextManager())
  api.propagation.setGlobalPropagator(new W3CTraceContextPropagator())
  api.metrics.setGlobalMeterProvider(new MeterProvider({ readers: [reader] }))
  onTestFinished(() => [api.trace, api.context, api.propagation, api.metrics].forEach((each) => each.disable()))
  const net = await simulate(["a", "b"], { openTelemetry: api })
  const spans = (kind: api.SpanKind) => exporter.getFinishedSpans().filter((span) => span.kind === kind)
  return {
    ...net.nodes,
    net,
    reader,
    clients: () => spans(api.SpanKind.CLIENT),
    servers: () => spans(api.SpanKind.SERVER)
  }
}

const currentTrace = () => api.trace.getActiveSpan()?.spanContext().traceId

describe("with OpenTelemetry", () => {
  it("each handler is in the trace of its caller, and each server span has its client span as parent", async () => {
    const { a, b, clients, net, servers } = await start()
    a.serve("trace", () => Promise.resolve().then(currentTrace))
    b.serve("hop", () => b.call("trace"))
    a.serve("items", async function* () {
      for (let item = 0; item < 600; item++) yield currentTrace()
    })
    await net.advance("1 second")
    const ways = [
      () => a.call("trace"),
      () => b.call("trace", null, { headers: { tenant: "7" } }),
      () => a.call("hop"),
      async () => {
        let count = 0
        for await (const item of b.stream("items")) if (++count === 590) return item
        return undefined
      }
    ]
    const requests = [...ways, ...ways, ...ways].map((way) =>
      api.trace
        .getTracer("test")
        .startActiveSpan("request", async (span) => (await way()) === span.spanContext().traceId)
    )
    expect(await Promise.all(requests)).toEqual(requests.map(() => true))
    await net.advance(10)
    expect(clients()).toHaveLength(15)
    expect(
      servers()
        .map(({ parentSpanContext }) => String(parentSpanContext?.spanId))
        .toSorted()
    ).toEqual(
      clients()
        .map((span) => span.spanContext().spanId)
        .toSorted()
    )
  })

  it("a failure marks both spans, and a timeout ends both", async () => {
    const { a, b, clients, net, servers } = await start()
    b.serve("fail", () => Promise.reject(Object.assign(new Error("no"), { code: "E_NO" })))
    b.serve("hang", hang)
    await expect(a.call("fail")).rejects.toThrow("no")
    await expect(net.run(a.call("hang", null, { timeout: "2s" }))).rejects.toThrow("timed out")
    await net.advance(10)
    const outcomes = [...clients(), ...servers()].map(({ attributes, name, status }) => [
      name,
      status.code,
      attributes["error.type"]
    ])
    expect(outcomes).toEqual([
      ["fail", api.SpanStatusCode.ERROR, "E_NO"],
      ["hang", api.SpanStatusCode.ERROR, "timeout"],
      ["fail", api.SpanStatusCode.ERROR, "E_NO"],
      ["hang", api.SpanStatusCode.UNSET, undefined]
    ])
  })

  it("the meter provider gets the same metrics as Prometheus, also one that appears later", async () => {
    const { a, reader } = await start()
    a.channel("news")
    await reader.collect()
    const exported = (await reader.collect()).resourceMetrics.scopeMetrics.flatMap(({ metrics }) => metrics)
    expect(new Set(exported.map(({ descriptor }) => descriptor.name))).toEqual(
      new Set(a.metrics("json").map(({ name }) => name))
    )
    expect(exported.find(({ descriptor }) => descriptor.name === "gc_members")?.dataPoints).toMatchObject([
      { attributes: { node: "node@a" }, value: 2 },
      { attributes: { node: "node@b" }, value: 2 }
    ])
  })
})
