/** A process with two nodes of the Effect API, which calls the 200 rpcs of a server with the same or the next version of their schemas. */
import * as ClusterRpc from "@gc/rpc"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import { order, shopOf } from "../../calls/costSchemas.ts"
import { startEffectPair } from "./effectPair.ts"
import { repeated, serveEffectTurns, setUp } from "./effectTurns.ts"

const makeBatches = Effect.gen(function* () {
  const { caller, server } = yield* startEffectPair
  const shop = Effect.fnUntraced(function* (version: "current" | "next") {
    const group = shopOf(version)
    const tags = [...group.requests.keys()]
    const handlers = group.toLayer(Object.fromEntries(tags.map((tag) => [tag, () => Effect.succeed(order(tag))])))
    yield* Effect.provide(Layer.build(Layer.provide(ClusterRpc.layerServer(version, group), handlers)), server)
    const { any } = yield* Effect.provide(ClusterRpc.makeClients(version, shopOf("current")), caller)
    let made = 0
    // A batch calls each rpc once, so that every turn of both builds does the same work.
    return repeated(tags.length, () => any[`Order${made++ % tags.length}`]?.() ?? Effect.die("the shop lacks an rpc"))
  })
  return { oneVersion: yield* shop("current"), twoVersions: yield* shop("next") }
})

const batches = setUp(makeBatches)

export type Kind = keyof Awaited<typeof batches>

serveEffectTurns(batches)
