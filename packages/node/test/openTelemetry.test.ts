import * as api from "@opentelemetry/api"
import { AsyncLocalStorageContextManager } from "@opentelemetry/context-async-hooks"
import { isTracingSuppressed, W3CTraceContextPropagator } from "@opentelemetry/core"
import { MeterProvider, MetricReader } from "@opentelemetry/sdk-metrics"
import { InMemorySpanExporter, SimpleSpanProcessor, TracerProvider } from "@opentelemetry/sdk-trace"
import { RedisClient } from "@redis/client"
import { once } from "node:events"
import { type AddressInfo, createServer } from "node:net"
import { describe, expect, it, onTestFinished, vi } from "vitest"
import { joinTest, settings } from "./support/nodes.ts"
import { hang, simulate } from "./support/simulated.ts"

class Reader extends MetricReader {
  protected async onForceFlush(): Promise<void> {}
  protected async onShutdown(): Promise<void> {}
}

const start = async (now?: Date) => {
  const exporter = new InMemorySpanExporter()
  const reader = new Reader()
  api.trace.setGlobalTracerProvider(new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] }))
  api.context.setGlobalContextManager(new AsyncLocalStorageContextManager())
  api.propagation.setGlobalPropagator(new W3CTraceContextPropagator())
  api.metrics.setGlobalMeterProvider(new MeterProvider({ readers: [reader] }))
  onTestFinished(() => [api.trace, api.context, api.propagation, api.metrics].forEach((each) => each.disable()))
  const net = await simulate(["a", "b"], { now, openTelemetry: api })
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

  it("the gauge of a failing job becomes 0 once it has recovered, because exporters would repeat its last value", async () => {
    // The runs are then due after 25 and 55 seconds.
    const { a, net, reader } = await start(new Date("2027-05-12T12:00:05Z"))
    const values = async () =>
      (await reader.collect()).resourceMetrics.scopeMetrics
        .flatMap(({ metrics }) => metrics)
        .filter(({ descriptor }) => descriptor.name === "gc_job_failed_timestamp_seconds")
        .flatMap(({ dataPoints }) => dataPoints.map(({ value }) => value))
    let runs = 0
    a.schedule("report", { cron: "*/30 * * * * *" }, () => {
      if (++runs === 1) throw new Error("no disk")
    })
    await net.advance("40 seconds")
    expect(await values()).toEqual([expect.toSatisfy((value: number) => value > 0)])
    await net.advance("30 seconds")
    expect(await values()).toEqual([0])
  })

  it("a failure or a timeout marks both the client span and the server span as failed", async () => {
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
      ["hang", api.SpanStatusCode.ERROR, "cancelled"]
    ])
  })

  it("the server's span of a stream fails if the server stops, but not if the caller has read enough", async () => {
    const { a, b, net, servers } = await start()
    const server = b.serve("items", async function* () {
      yield 1
      await hang()
    })
    const [left, stopped] = [a.stream("items"), a.stream("items")]
    await Promise.all([left.next(), stopped.next()])
    await left.return()
    await net.run(server.close())
    await expect(net.run(stopped.next())).rejects.toMatchObject({ code: "stopped" })
    expect(servers().map(({ attributes, status }) => [status.code, attributes["error.type"]])).toEqual([
      [api.SpanStatusCode.UNSET, undefined],
      [api.SpanStatusCode.ERROR, "stopped"]
    ])
  })

  it("each client span names its server, and all spans have both rpc.system and rpc.system.name", async () => {
    const { a, b, clients, net, servers } = await start()
    for (const node of [a, b]) node.serve("stock", () => 1)
    await net.advance("1 second")
    await a.callAll("stock")
    const common = { "rpc.system.name": "gc", "rpc.system": "gc", "rpc.method": "stock" }
    expect(new Set(clients().map(({ attributes }) => attributes))).toEqual(
      new Set(
        ["a", "b"].map((host) => ({ ...common, "gc.node": "node@a", "server.address": host, "gc.to": `node@${host}` }))
      )
    )
    expect(servers().map(({ attributes }) => attributes)).toMatchObject([common, common])
  })

  it("both sides record the duration of each call in the standard histograms", async () => {
    const { a, b, net, reader } = await start()
    b.serve("stock", () => 1)
    b.serve("hang", hang)
    await net.advance("1 second")
    await net.run(Promise.allSettled([a.call("stock"), a.call("stock"), a.call("hang", null, { timeout: 3_000 })]))
    await net.advance(10)
    const exported = (await reader.collect()).resourceMetrics.scopeMetrics.flatMap(({ metrics }) => metrics)
    for (const [side, node, type] of [
      ["client", "node@a", "timeout"],
      ["server", "node@b", "cancelled"]
    ]) {
      const common = { "rpc.system.name": "gc", "gc.node": node }
      const buckets = { boundaries: expect.arrayContaining([0.005, 10]) }
      expect(exported.find(({ descriptor }) => descriptor.name === `rpc.${side}.call.duration`)).toMatchObject({
        descriptor: { unit: "s" },
        dataPoints: [
          { attributes: { ...common, "rpc.method": "stock" }, value: { count: 2, buckets } },
          { attributes: { ...common, "rpc.method": "hang", "error.type": type }, value: { sum: expect.closeTo(3, 1) } }
        ]
      })
    }
  })

  it("the meter provider gets the same metrics as Prometheus, also one that appears later", async () => {
    const { a, reader } = await start()
    a.channel("news")
    a.schedule("report", { cron: "@daily" }, () => {})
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

describe("OpenTelemetry", () => {
  it("gets the final values of a node that has left", async () => {
    const { a, net, reader } = await start()
    const leading = async (): Promise<unknown> =>
      (await reader.collect()).resourceMetrics.scopeMetrics
        .flatMap(({ metrics }) => metrics)
        .find(({ descriptor }) => descriptor.name === "gc_job_leader")?.dataPoints[0]?.value
    await net.run(a.leader("mail").check())
    expect(await leading()).toBe(1)
    await a.leave()
    expect([await leading(), await leading()]).toEqual([0, 0])
  })

  it("records no spans for the Redis discovery", async () => {
    await start()
    const traced = new Map<string, boolean>()
    // The instrumentation of Redis wraps these two methods.
    for (const method of ["connect", "sendCommand"] as const) {
      const spy = vi.spyOn(RedisClient.prototype, method).mockImplementation(async (): Promise<never> => {
        traced.set(method, traced.get(method) === true || !isTracingSuppressed(api.context.active()))
        return undefined as never
      })
      onTestFinished(() => spy.mockRestore())
    }
    const server = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1")
    onTestFinished(() => void server.close())
    await once(server, "listening")
    const url = `redis://127.0.0.1:${(server.address() as AddressInfo).port}`
    const cluster = await joinTest({ ...settings("a"), discovery: { redis: { url } } })
    await expect.poll(() => traced.size).toBe(2)
    await cluster.leave()
    expect([...traced.values()]).toEqual([false, false])
  })
})
