/** A process with two nodes of the Effect API, which calls the 200 rpcs of a server with the next version of their schemas. */
import * as ClusterRpc from "@gc/rpc"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import { order, shopOf } from "../../calls/costSchemas.ts"
import { startEffectPair } from "./effectPair.ts"
import { repeated, serveEffectTurns, setUp } from "./effectTurns.ts"

const makeBatches = Effect.gen(function* () {
  const { caller, server } = yield* startEffectPair
  const group = shopOf("next")
  const tags = [...group.requests.keys()]
  const handlers = group.toLayer(Object.fromEntries(tags.map((tag) => [tag, () => Effect.succeed(order(tag))])))
  yield* Effect.provide(Layer.build(Layer.provide(ClusterRpc.layerServer("shop", group), handlers)), server)
  const { any } = yield* Effect.provide(ClusterRpc.makeClients("shop", shopOf("current")), caller)
  let made = 0
  const call = () => any[`Order${made++ % tags.length}`]?.() ?? Effect.die("the shop lacks an rpc")
  // A batch calls each rpc once, so that every turn of both builds does the same work.
  return { twoVersions: repeated(tags.length, call) }
})

const batches = setUp(makeBatches)

export type Kind = keyof Awaited<typeof batches>

serveEffectTurns(batches)
