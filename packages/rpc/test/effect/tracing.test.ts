import { assert, describe, it } from "@effect/vitest"
import * as Cluster from "@gc/core/Cluster"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as ClusterRpc from "../../src/index.ts"
import { linked, nodeOnSocket } from "../support/linked.ts"
import { Spans } from "../support/traces.ts"

const Front = RpcGroup.make(Rpc.make("Order", { success: Schema.String }))
const Stock = RpcGroup.make(
  Rpc.make("Take", { success: Schema.String }),
  Rpc.make("Shelves", { success: Schema.String, stream: true })
)

describe("tracing", () => {
  it.live("puts a call that leads to a third node into one trace", ({ annotate }) =>
    Effect.gen(function* () {
      const spans = new Spans()
      const a = yield* spans.of("a")(nodeOnSocket("a"))
      const b = yield* spans.of("b")(nodeOnSocket("b", [a]))
      const c = yield* spans.of("c")(nodeOnSocket("c", [a, b]))

      const stock = ClusterRpc.layerServer("stock", Stock).pipe(
        Layer.provide(
          Stock.toLayer({
            Take: () => Effect.succeed("a box").pipe(Effect.withSpan("lift")),
            Shelves: () => Stream.make("left", "right")
          })
        )
      )
      yield* Layer.build(stock).pipe(Effect.provideService(Cluster.Cluster, c), spans.of("c"))

      const front = ClusterRpc.layerServer("front", Front).pipe(
        Layer.provide(
          Front.toLayer(
            Effect.gen(function* () {
              const { to } = yield* ClusterRpc.makeClients("stock", Stock)
              const toC = to(c.self.name)
              return { Order: () => Effect.orDie(Effect.andThen(Stream.runDrain(toC.Shelves()), toC.Take())) }
            })
          )
        )
      )
      yield* Layer.build(front).pipe(Effect.provideService(Cluster.Cluster, b), spans.of("b"))

      const { to } = yield* Effect.provideService(ClusterRpc.makeClients("front", Front), Cluster.Cluster, a)
      const order = to(b.self.name).Order().pipe(Effect.withSpan("shopping"), spans.of("a"))
      assert.strictEqual(yield* order, "a box")

      // The `verbose` reporter prints the annotation.
      yield* Effect.promise(() => annotate(`\n${spans.text}`))
      assert.include(
        spans.text,
        [
          "a  shopping",
          "a    Order (client)",
          "b      Order (server)",
          "b        Shelves (client)",
          "c          Shelves (server)",
          "b        Take (client)",
          "c          Take (server)",
          "c            lift"
        ].join("\n")
      )
      // The spans of the links between the nodes.
      assert.include(spans.text, ["c  Cluster.dial (client)", "c    Cluster.handshake"].join("\n"))
    })
  )
})

describe("a handler without a tracer", () => {
  const Traces = RpcGroup.make(Rpc.make("TraceId", { success: Schema.String, error: Schema.String }))
  const traceId = Effect.map(Effect.currentSpan, (span) => span.traceId)
  const handlers = Traces.toLayer({ TraceId: () => Effect.mapError(traceId, () => "no span") })
  const connect = (options?: { readonly disableTracing: boolean }) =>
    linked(
      Layer.provide(ClusterRpc.layerServer("traces", Traces, options), handlers),
      ClusterRpc.makeClients("traces", Traces)
    )

  it.live("has a current span, which starts a new trace if the caller has none", () =>
    Effect.gen(function* () {
      const client = yield* connect()
      const first = yield* client.TraceId()
      assert.match(first, /^[0-9a-f]{32}$/)
      assert.notStrictEqual(yield* client.TraceId(), first)
    })
  )

  it.live("continues the trace of the caller's span", () =>
    Effect.gen(function* () {
      const client = yield* connect()
      const [here, there] = yield* Effect.withSpan(Effect.all([traceId, client.TraceId()]), "shopping")
      assert.strictEqual(there, here)
    })
  )

  it.live("has no span with disableTracing", () =>
    Effect.gen(function* () {
      const client = yield* connect({ disableTracing: true })
      assert.strictEqual(yield* Effect.flip(client.TraceId()), "no span")
    })
  )
})
