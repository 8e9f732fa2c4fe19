/** Streams single tokens between two nodes of the Effect API. */
import * as ClusterRpc from "@gc/rpc"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import { startEffectPair } from "../../../cluster/roles/effectPair.ts"
import { setUp } from "../../../cluster/roles/effectTurns.ts"
import { serveTurns } from "../../../cluster/roles/turns.ts"
import { type Crowd, tokenBatch, tokensOf } from "./tokens.ts"

const group = RpcGroup.make(Rpc.make("Tokens", { payload: Schema.Int, success: Schema.String, stream: true }))
const handlers = group.toLayer({ Tokens: (stream) => Stream.orDie(Stream.fromAsyncIterable(tokensOf(stream), String)) })

const started = setUp(
  Effect.gen(function* () {
    const { caller, server } = yield* startEffectPair
    yield* Effect.provide(Layer.build(Layer.provide(ClusterRpc.layerServer("tokens", group), handlers)), server)
    return yield* Effect.provide(ClusterRpc.makeClients("tokens", group), caller)
  })
)

serveTurns(async (crowd: Crowd) => {
  const { any } = await started
  return tokenBatch(crowd, (stream, onToken) =>
    Effect.runPromise(Stream.runForEach(any.Tokens(stream), () => Effect.sync(onToken)))
  )
})
