/**
 * effect/rpc over a socket of `node:net`, with binary serialization. It has no messages: one way means calls whose results are ignored,
 * with a bounded number in flight.
 */
import * as NodeSocket from "@effect/platform-node/NodeSocket"
import * as NodeSocketServer from "@effect/platform-node/NodeSocketServer"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as ManagedRuntime from "effect/ManagedRuntime"
import * as RpcClient from "effect/rpc/RpcClient"
import * as RpcSerialization from "effect/rpc/RpcSerialization"
import * as RpcServer from "effect/rpc/RpcServer"
import * as SocketServer from "effect/socket/SocketServer"
import type { Client, Pair } from "./sink.ts"
import { Calls, clientOf, handlers } from "./rpcCalls.ts"

export const rpc: Pair = {
  listen: async (sink) => {
    const protocol = RpcServer.layerProtocolSocketServer.pipe(
      Layer.provideMerge(NodeSocketServer.layer({ port: 0, host: "127.0.0.1" })),
      Layer.provide(RpcSerialization.layerSchemaBinary())
    )
    const server = RpcServer.layer(Calls).pipe(Layer.provide(handlers(sink)), Layer.provideMerge(protocol))
    const { address } = await ManagedRuntime.make(server).runPromise(SocketServer.SocketServer)
    return address._tag === "UnixPathAddress" ? "" : String(address.port)
  },
  connect: async (address) => {
    const protocol = RpcClient.layerProtocolSocket().pipe(
      Layer.provide(NodeSocket.layerNet({ port: Number(address), host: "127.0.0.1" })),
      Layer.provide(RpcSerialization.layerSchemaBinary())
    )
    const runtime = ManagedRuntime.make(protocol)
    const ready = Promise.withResolvers<Client>()
    const program = Effect.gen(function* () {
      const calls = yield* RpcClient.make(Calls)
      ready.resolve(clientOf(calls, (effect) => runtime.runPromise(effect)))
      return yield* Effect.never
    })
    runtime.runPromise(Effect.scoped(program)).catch(ready.reject)
    const client = await ready.promise
    return () => client
  }
}
