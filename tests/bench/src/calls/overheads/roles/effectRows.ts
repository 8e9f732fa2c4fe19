/** Streams rows between two nodes of the Effect API, which checks each against its schema. */
import * as ClusterRpc from "@gc/rpc"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Scope from "effect/Scope"
import * as Stream from "effect/Stream"
import { startEffectPair } from "../../../cluster/roles/effectPair.ts"
import { serveTurns } from "../../../cluster/roles/turns.ts"
import { rowsOf, rowsPerStream, type Shape } from "./documents.ts"
import { documentSchema } from "./documentSchema.ts"

const payload = { shape: Schema.Literals(["small", "text", "records"]) }
const group = RpcGroup.make(Rpc.make("Rows", { payload, success: documentSchema, stream: true }))
const handlers = group.toLayer({ Rows: ({ shape }) => Stream.orDie(Stream.fromAsyncIterable(rowsOf(shape), String)) })

const started = Effect.gen(function* () {
  const { caller, server } = yield* startEffectPair
  yield* Effect.provide(Layer.build(Layer.provide(ClusterRpc.layerServer("rows", group), handlers)), server)
  return yield* Effect.provide(ClusterRpc.makeClients("rows", group), caller)
}).pipe(Scope.provide(Scope.makeUnsafe()), Effect.runPromise)

serveTurns(async (shape: Shape) => {
  const { any } = await started
  return [rowsPerStream, () => Effect.runPromise(Stream.runDrain(any.Rows({ shape })))]
})
