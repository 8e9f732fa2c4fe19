/** A process with four nodes of the Effect API, one of which asks the other three with `clients.all`. */
import * as ClusterRpc from "@gc/rpc"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Stream from "effect/Stream"
import { small } from "../../calls/costSchemas.ts"
import { startEffectCaller, startEffectServer } from "./effectPair.ts"
import { repeated, serveEffectTurns, setUp } from "./effectTurns.ts"

const { schema, value } = small
const group = RpcGroup.make(Rpc.make("Echo", { payload: schema, success: schema }))
const names = ["first", "second", "third"]

const makeBatches = Effect.gen(function* () {
  const servers = yield* Effect.forEach(names, (name) => startEffectServer(name, "psk"))
  for (const server of servers) {
    const layer = Layer.provide(ClusterRpc.layerServer("echo", group), group.toLayer({ Echo: Effect.succeed }))
    yield* Effect.provide(Layer.build(layer), server)
  }
  const caller = yield* startEffectCaller(servers, "psk")
  const clients = yield* Effect.provide(ClusterRpc.makeClients("echo", group), caller)
  yield* Stream.runDrain(Stream.takeUntil(clients.servers, ({ length }) => length === names.length))
  const answers = clients.all((client) => client.Echo(value))
  return { allCall: repeated(320, () => Stream.runForEach(answers, ({ exit }) => exit)) }
})

const batches = setUp(makeBatches)

export type Kind = keyof Awaited<typeof batches>

serveEffectTurns(batches)
