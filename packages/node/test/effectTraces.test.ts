import * as Cluster from "@gc/core/Cluster"
import * as Static from "@gc/discovery-static"
import * as Procedures from "@gc/rpc/Procedures"
import * as Tcp from "@gc/transport-tcp"
import * as api from "@opentelemetry/api"
import { AsyncLocalStorageContextManager } from "@opentelemetry/context-async-hooks"
import { W3CTraceContextPropagator } from "@opentelemetry/core"
import { InMemorySpanExporter, SimpleSpanProcessor, TracerProvider } from "@opentelemetry/sdk-trace"
import { Effect, Layer, Logger, ManagedRuntime, Option, Schema, Stream, Tracer } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"
import { expect, it, onTestFinished } from "vitest"
import { joinTest, settings } from "./support/nodes.ts"

const served = RpcGroup.make(Rpc.make("order"))
const group = RpcGroup.make(Rpc.make("price"), Rpc.make("stock", { success: Schema.Int, stream: true }))
class Shop extends Procedures.Service<Shop>()("test/Shop", { group }) {}

it("one trace leads from the OpenTelemetry SDK through an Effect handler and back", async () => {
  const exporter = new InMemorySpanExporter()
  api.trace.setGlobalTracerProvider(new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] }))
  api.context.setGlobalContextManager(new AsyncLocalStorageContextManager())
  api.propagation.setGlobalPropagator(new W3CTraceContextPropagator())
  onTestFinished(() => [api.trace, api.context, api.propagation].forEach((each) => each.disable()))
  const plain = await joinTest(settings("plain"), { openTelemetry: api })
  plain.serve("price", () => {})
  plain.serve("stock", async function* () {
    yield 1
  })

  const ofEffect: Array<Tracer.Span> = []
  const span: Tracer.Tracer["span"] = (options) => ofEffect[ofEffect.push(new Tracer.NativeSpan(options)) - 1] as never
  const handlers = served.toLayer(
    Shop.useSync(({ any }) => ({
      order: () => Effect.orDie(Effect.andThen(any.price(), Stream.runDrain(any.stock())))
    }))
  )
  const runtime = ManagedRuntime.make(
    Procedures.layerServer(served).pipe(
      Layer.provide(handlers),
      Layer.provide(Shop.layer),
      Layer.provide(Cluster.layer({ cluster: "tests", node: "effect@127.0.0.1", cookie: `hex:${"5a".repeat(32)}` })),
      Layer.provide([Static.layer(plain.self.addresses), Tcp.layer({ host: "127.0.0.1", port: 0 })]),
      Layer.provide([Layer.succeed(Tracer.Tracer, Tracer.make({ span })), Logger.layer([])])
    )
  )
  onTestFinished(() => runtime.dispose())
  await runtime.context()
  await plain.call("order")

  const spans = [
    ...exporter.getFinishedSpans().map((each) => ({
      ...each.spanContext(),
      text: `SDK ${api.SpanKind[each.kind].toLowerCase()} ${each.name}`,
      parentId: each.parentSpanContext?.spanId
    })),
    ...ofEffect.map(({ kind, name, parent, spanId, traceId }) => ({
      spanId,
      traceId,
      text: `Effect ${kind} ${name}`,
      parentId: Option.getOrUndefined(parent)?.spanId
    }))
  ].filter(({ text }) => !text.includes(" Cluster."))
  const below = (id: string | undefined, indent: string): ReadonlyArray<string> =>
    spans
      .filter(({ parentId }) => parentId === id)
      .flatMap(({ spanId, text }) => [indent + text, ...below(spanId, `${indent}  `)])
  expect(below(undefined, "")).toEqual([
    "SDK client order",
    "  Effect server order",
    "    Effect client price",
    "      SDK server price",
    "    Effect client stock",
    "      SDK server stock"
  ])
  expect(new Set(spans.map(({ traceId }) => traceId)).size).toBe(1)
})
