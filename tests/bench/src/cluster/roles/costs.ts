/** A process with two nodes of the Effect API, which makes calls, streams rows and sends messages. */
import * as ClusterRpc from "@gc/rpc"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Stream from "effect/Stream"
import { type Sample, small } from "../../calls/costSchemas.ts"
import { startEffectPair } from "./effectPair.ts"
import { repeated, serveEffectTurns, setUp, type Work } from "./effectTurns.ts"
import { makeMessageBatches } from "./messageCosts.ts"
import type { Batch } from "./turns.ts"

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
    const rows: Batch<Work> = [4 * count, Stream.runDrain(any.Rows())]
    return [repeated(count, () => any.Echo(value)), rows] as const
  })

  const [smallCall, smallRow] = yield* echo("small", small, 1_000)
  return { ...(yield* makeMessageBatches(caller, server)), smallCall, smallRow }
})

const batches = setUp(makeBatches)

export type Kind = keyof Awaited<typeof batches>

serveEffectTurns(batches)
