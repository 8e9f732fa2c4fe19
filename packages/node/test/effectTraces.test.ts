import * as Cluster from "@gc/core/Cluster"
import * as Static from "@gc/discovery-static"
import * as Registry from "@gc/registry"
import * as Procedures from "@gc/rpc/Procedures"
import * as Tcp from "@gc/transport-tcp"
import * as api from "@opentelemetry/api"
import { AsyncLocalStorageContextManager } from "@opentelemetry/context-async-hooks"
import { W3CTraceContextPropagator } from "@opentelemetry/core"
import { InMemorySpanExporter, SimpleSpanProcessor, TracerProvider } from "@opentelemetry/sdk-trace"
import { Effect, Layer, Logger, ManagedRuntime, Option, Schema, Scope, Stream, Tracer } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"
import { expect, it, onTestFinished } from "vitest"
import { joinTest, settings } from "./support/nodes.ts"

const served = RpcGroup.make(Rpc.make("order"))
const group = RpcGroup.make(Rpc.make("price"), Rpc.make("stock", { success: Schema.Int, stream: true }))
class Shop extends Procedures.Service<Shop>()("test/Shop", { group }) {}

class Rooms extends Registry.Service<Rooms>()("test/Rooms", { name: "rooms" }) {}

const startSdk = () => {
  const exporter = new InMemorySpanExporter()
  api.trace.setGlobalTracerProvider(new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] }))
  api.context.setGlobalContextManager(new AsyncLocalStorageContextManager())
  api.propagation.setGlobalPropagator(new W3CTraceContextPropagator())
  onTestFinished(() => [api.trace, api.context, api.propagation].forEach((each) => each.disable()))
  return exporter
}

const effectNode = (seeds: ReadonlyArray<string>) =>
  Cluster.layer({ cluster: "tests", node: "effect@127.0.0.1", cookie: `hex:${"5a".repeat(32)}` }).pipe(
    Layer.provide([Static.layer(seeds), Tcp.layer({ host: "127.0.0.1", port: 0 })])
  )

it("one trace leads from the OpenTelemetry SDK through an Effect handler and back", async () => {
  const exporter = startSdk()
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
      Layer.provide(effectNode(plain.self.addresses)),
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

it("the handler of a key runs in its caller's trace, and never in that of its holder", async () => {
  const exporter = startSdk()
  const plain = await joinTest(settings("plain"), { openTelemetry: api })
  const plainRooms = await plain.registry("rooms")
  const tracer = api.trace.getTracer("app")
  const activeTrace = () => api.trace.getActiveSpan()?.spanContext().traceId
  tracer.startActiveSpan("hold", () => plainRooms.hold("plain", activeTrace))

  const runtime = ManagedRuntime.make(
    Rooms.layer.pipe(Layer.provide(effectNode(plain.self.addresses)), Layer.provide(Logger.layer([])))
  )
  onTestFinished(() => runtime.dispose())
  const rooms = await runtime.runPromise(Rooms)
  const currentTrace = Effect.orDie(Effect.map(Effect.currentSpan, ({ traceId }) => traceId))
  const hold = Effect.withSpan(
    Effect.andThen(
      rooms.hold("effect", () => currentTrace),
      currentTrace
    ),
    "hold"
  )
  const ofHolder = await runtime.runPromise(Effect.provideService(hold, Scope.Scope, runtime.scope))

  for (const key of ["plain", "effect"]) {
    const fromEffect = [
      currentTrace,
      rooms.call(key, null),
      Effect.map(Stream.runHead(rooms.stream(key, null)), Option.getOrNull)
    ]
    const ofEffect = await runtime.runPromise(Effect.withSpan(Effect.all(fromEffect), "request"))
    const ofPlain = await tracer.startActiveSpan("request", async () => [
      activeTrace(),
      await plainRooms.call(key, null),
      ...(await Array.fromAsync(plainRooms.stream(key, null)))
    ])
    for (const traces of [ofEffect, ofPlain]) expect(traces).toEqual([traces[0], traces[0], traces[0]])
  }
  expect(await runtime.runPromise(rooms.call("effect", null))).not.toBe(ofHolder)
  const sent = exporter.getFinishedSpans().filter(({ kind }) => kind === api.SpanKind.CLIENT)
  expect(sent.at(-1)).toMatchObject({ name: "registry.rooms", attributes: { "gc.to": "effect@127.0.0.1" } })
})
