/** A process with two nodes on TLS, which performs one kind of operation at a time. It only uses what the last release has. */
import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import * as EffectCluster from "@gc/effect-cluster"
import * as ClusterRpc from "@gc/rpc"
import * as ClusterSchema from "effect/cluster/ClusterSchema"
import * as ClusterWorkflowEngine from "effect/cluster/ClusterWorkflowEngine"
import * as Entity from "effect/cluster/Entity"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as ManagedRuntime from "effect/ManagedRuntime"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Scope from "effect/Scope"
import * as Stream from "effect/Stream"
import * as Activity from "effect/workflow/Activity"
import * as Workflow from "effect/workflow/Workflow"
import { order, type Sample, samples, shopOf } from "../../calls/costSchemas.ts"
import { startEffectPair } from "./effectPair.ts"
import { makeMessageBatches } from "./messageCosts.ts"
import { type Batch as BatchOf, serveTurns } from "./turns.ts"

type Batch = BatchOf<Effect.Effect<unknown, unknown>>

const repeated = (count: number, call: () => Effect.Effect<unknown, unknown>): Batch => [
  count,
  Effect.forEach(Array.from({ length: count }), call, { concurrency: 32, discard: true })
]

const makeBatches = Effect.gen(function* () {
  const { caller, server } = yield* startEffectPair
  const [onCaller, onServer] = [Effect.provide(caller), Effect.provide(server)]

  const echo = Effect.fnUntraced(function* (name: string, { schema, value }: Sample, count: number) {
    const group = RpcGroup.make(
      Rpc.make("Echo", { payload: schema, success: schema }),
      Rpc.make("Rows", { success: schema, stream: true })
    )
    const Rows = () => Stream.rechunk(Stream.fromIterable(Array.from({ length: 4 * count }, () => value)), 1)
    const handlers = group.toLayer({ Echo: Effect.succeed, Rows })
    yield* onServer(Layer.build(Layer.provide(ClusterRpc.layerServer(name, group), handlers)))
    const { any } = yield* onCaller(ClusterRpc.makeClients(name, group))
    const rows: Batch = [4 * count, Stream.runDrain(any.Rows())]
    return [repeated(count, () => any.Echo(value)), rows] as const
  })

  const shop = Effect.fnUntraced(function* (version: "current" | "next") {
    const group = shopOf(version)
    const tags = [...group.requests.keys()]
    const handlers = group.toLayer(Object.fromEntries(tags.map((tag) => [tag, () => Effect.succeed(order(tag))])))
    yield* onServer(Layer.build(Layer.provide(ClusterRpc.layerServer(version, group), handlers)))
    const { any } = yield* onCaller(ClusterRpc.makeClients(version, shopOf("current")))
    let made = 0
    return repeated(64, () => any[`Order${made++ % tags.length}`]?.() ?? Effect.die("the shop lacks an rpc"))
  })

  const options = { shardingConfig: { shardsPerGroup: 1 } }
  const onRunner = Effect.provide(yield* onServer(Layer.build(Layer.fresh(EffectCluster.layer(options)))))
  const onClient = Effect.provide(yield* onCaller(Layer.build(Layer.fresh(EffectCluster.layerClientOnly(options)))))
  const { schema, value } = samples.small
  const entity = Entity.make("Mirror", [
    Rpc.make("Echo", { payload: schema, success: schema }),
    Rpc.make("Store", { payload: schema, success: schema }).annotate(ClusterSchema.Persisted, true)
  ])
  const mirror = entity.toLayer({
    Echo: ({ payload }) => Effect.succeed(payload),
    Store: ({ payload }) => Effect.succeed(payload)
  })
  yield* onRunner(Layer.build(mirror))
  const [local, remote] = [(yield* onRunner(entity.client))("one"), (yield* onClient(entity.client))("one")]

  const workflow = Workflow.make("Order", { payload: { id: Schema.Int }, idempotencyKey: ({ id }) => `${id}` })
  const activity = (name: string) => Activity.make({ name, success: schema, execute: Effect.succeed(value) })
  const steps = workflow.toLayer(() => Effect.forEach(["Pay", "Pack", "Ship"], activity, { discard: true }))
  const onEngine = Effect.provide(yield* onRunner(Layer.build(Layer.provideMerge(steps, ClusterWorkflowEngine.layer))))
  let orders = 0

  const [smallCall, smallRow] = yield* echo("small", samples.small, 1_000)
  const [largeCall, largeRow] = yield* echo("large", samples.large, 128)
  const [sparseCall, sparseRow] = yield* echo("sparse", samples.sparse, 320)
  return {
    ...(yield* makeMessageBatches(caller, server)),
    localEntity: repeated(500, () => local.Echo(value)),
    remoteEntity: repeated(250, () => remote.Echo(value)),
    persistedEntity: repeated(32, () => remote.Store(value)),
    workflow: repeated(8, () => onEngine(workflow.execute({ id: orders++ }))),
    smallCall,
    smallRow,
    largeCall,
    largeRow,
    sparseCall,
    sparseRow,
    oneVersion: yield* shop("current"),
    twoVersions: yield* shop("next")
  }
})

const runtime = ManagedRuntime.make(SqliteClient.layer({ filename: ":memory:" }))
const batches = runtime.runPromise(Scope.provide(makeBatches, runtime.scope))

export type Kind = keyof Awaited<typeof batches>

serveTurns(async (kind: Kind) => {
  const [count, work] = (await batches)[kind]
  return [count, () => runtime.runPromise(work)]
})
