/** A process with a runner and a client of Effect Cluster, which share a database of SQLite in memory. */
import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import * as EffectCluster from "@gc/effect-cluster"
import * as ClusterSchema from "effect/cluster/ClusterSchema"
import * as ClusterWorkflowEngine from "effect/cluster/ClusterWorkflowEngine"
import * as Entity from "effect/cluster/Entity"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as Schema from "effect/Schema"
import * as Activity from "effect/workflow/Activity"
import * as Workflow from "effect/workflow/Workflow"
import { small } from "../../calls/costSchemas.ts"
import { startEffectPair } from "./effectPair.ts"
import { repeated, serveEffectTurns, setUp } from "./effectTurns.ts"

const { schema, value } = small

const entity = Entity.make("Mirror", [
  Rpc.make("Echo", { payload: schema, success: schema }),
  Rpc.make("Store", { payload: schema, success: schema }).annotate(ClusterSchema.Persisted, true)
])
const mirror = entity.toLayer({
  Echo: ({ payload }) => Effect.succeed(payload),
  Store: ({ payload }) => Effect.succeed(payload)
})

const workflow = Workflow.make("Order", { payload: { id: Schema.Int }, idempotencyKey: ({ id }) => `${id}` })
const activity = (name: string) => Activity.make({ name, success: schema, execute: Effect.succeed(value) })
const steps = workflow.toLayer(() => Effect.forEach(["Pay", "Pack", "Ship"], activity, { discard: true }))

const makeBatches = Effect.gen(function* () {
  const { caller, server } = yield* startEffectPair
  const [onCaller, onServer] = [Effect.provide(caller), Effect.provide(server)]
  const options = { shardingConfig: { shardsPerGroup: 1 } }
  const onRunner = Effect.provide(yield* onServer(Layer.build(Layer.fresh(EffectCluster.layer(options)))))
  const onClient = Effect.provide(yield* onCaller(Layer.build(Layer.fresh(EffectCluster.layerClientOnly(options)))))
  yield* onRunner(Layer.build(mirror))
  const [local, remote] = [(yield* onRunner(entity.client))("one"), (yield* onClient(entity.client))("one")]
  const onEngine = Effect.provide(yield* onRunner(Layer.build(Layer.provideMerge(steps, ClusterWorkflowEngine.layer))))
  let orders = 0
  return {
    localEntity: repeated(500, () => local.Echo(value)),
    remoteEntity: repeated(250, () => remote.Echo(value)),
    persistedEntity: repeated(32, () => remote.Store(value)),
    workflow: repeated(8, () => onEngine(workflow.execute({ id: orders++ })))
  }
})

const openDatabase = Layer.build(SqliteClient.layer({ filename: ":memory:" }))
const batches = setUp(Effect.flatMap(openDatabase, (database) => Effect.provide(makeBatches, database)))

export type Kind = keyof Awaited<typeof batches>

serveEffectTurns(batches)
