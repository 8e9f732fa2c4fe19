/** `@gc/rpc`: the calls of `rpc.ts` between two members. */
import * as Address from "@gc/core/Address"
import * as Cluster from "@gc/core/Cluster"
import * as ClusterRpc from "@gc/rpc"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as ManagedRuntime from "effect/ManagedRuntime"
import type { Client, Pair } from "./sink.ts"
import { clusterOf, dialer, listener, onTcp } from "./gc.ts"
import { Calls, clientOf, handlers } from "./rpcCalls.ts"

const pair = (security: "plain" | "psk"): Pair => ({
  listen: async (sink, secret) => {
    const server = ClusterRpc.layerServer("bench", Calls).pipe(
      Layer.provide(handlers(sink)),
      Layer.provideMerge(clusterOf(onTcp, security, listener, [], secret))
    )
    const { self } = await ManagedRuntime.make(server).runPromise(Cluster.Cluster)
    return self.addresses.map((address) => Address.format(address)).join()
  },
  connect: async (address, secret) => {
    const runtime = ManagedRuntime.make(clusterOf(onTcp, security, dialer, [address], secret))
    const ready = Promise.withResolvers<Client>()
    const program = Effect.gen(function* () {
      const { to } = yield* ClusterRpc.makeClients("bench", Calls)
      yield* Effect.flatMap(Cluster.Cluster, (cluster) => cluster.awaitMembers(2))
      ready.resolve(clientOf(to(listener), (effect) => runtime.runPromise(effect)))
      return yield* Effect.never
    })
    runtime.runPromise(Effect.scoped(program)).catch(ready.reject)
    const client = await ready.promise
    return () => client
  }
})

/** Over plain TCP, like `rpc.ts`. */
export const tcp = pair("plain")
/** Over TCP with the default security, TLS 1.3. */
export const psk = pair("psk")
