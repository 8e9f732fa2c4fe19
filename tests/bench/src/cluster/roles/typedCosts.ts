/** A process with two nodes of the Effect API, which calls an rpc whose answer has 110 records. */
import * as ClusterRpc from "@gc/rpc"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import type { Sample } from "../../calls/costSchemas.ts"
import { documents } from "../../calls/overheads/roles/documents.ts"
import { documentSchema } from "../../calls/overheads/roles/documentSchema.ts"
import { startEffectPair } from "./effectPair.ts"
import { repeated, serveEffectTurns, setUp } from "./effectTurns.ts"

const makeBatches = Effect.gen(function* () {
  const { caller, server } = yield* startEffectPair
  const batchOf = Effect.fnUntraced(function* (name: string, line: Sample["schema"]) {
    const success = Schema.Struct({ ...documentSchema.fields, lines: Schema.Array(line) })
    const group = RpcGroup.make(Rpc.make("Order", { payload: Schema.Int, success }))
    const handlers = group.toLayer({ Order: () => Effect.succeed(documents.records) })
    yield* Effect.provide(Layer.build(Layer.provide(ClusterRpc.layerServer(name, group), handlers)), server)
    const { any } = yield* Effect.provide(ClusterRpc.makeClients(name, group), caller)
    return repeated(64, () => any.Order(7))
  })
  const line = Schema.Struct({ sku: Schema.String, title: Schema.String, cents: Schema.Int })
  return {
    listed: yield* batchOf("listed", Schema.Struct({ ...line.fields, isGift: Schema.Boolean })),
    stripped: yield* batchOf("stripped", line),
    renamed: yield* batchOf("renamed", line.pipe(Schema.encodeKeys({ cents: "price" })))
  }
})

const batches = setUp(makeBatches)

export type Kind = keyof Awaited<typeof batches>

serveEffectTurns(batches)
