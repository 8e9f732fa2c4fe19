import { Cluster } from "@gc/core"
import * as ClusterRpc from "@gc/rpc"
import * as Procedures from "@gc/rpc/Procedures"
import { Effect, Layer, Scheduler, Schema, Stream } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"
import { expect, it } from "vitest"
import { start } from "./support/sockets.ts"

const group = RpcGroup.make(Rpc.make("Search", { payload: { rows: Schema.Int }, success: Schema.Int, stream: true }))

const scan = (rows: number) => Effect.forEach(Array.from({ length: rows }), () => Effect.sync(() => {}))

/** Finds some matches, and then scans its other rows in vain. */
const handlers = group.toLayer({
  Search: ({ rows }) => Stream.concat(Stream.rechunk(Stream.range(1, 12), 1), Stream.fromEffectDrain(scan(rows)))
})

const formats = {
  "a group": [ClusterRpc.layerServer("search", group), ClusterRpc.makeClients("search", group)],
  procedures: [Procedures.layerServer(group), Procedures.makeClients(group)]
} as const

it.each(Object.keys(formats))(
  "a stream of %s ends, wherever its handler yields after the last item",
  async (format) => {
    const [server, makeClients] = formats[format]
    const a = await start("effect")
    const b = await start("effect", [a])
    const serving = Layer.build(Layer.provide(server, handlers))
    await a.on({ node: () => {}, effect: Effect.provideService(serving, Scheduler.MaxOpsBeforeYield, 64) })
    const searching = Effect.gen(function* () {
      yield* Cluster.Cluster.use((cluster) => cluster.awaitMembers(2))
      const clients = yield* makeClients
      const sizes = Array.from({ length: 200 }, (_, rows) => rows)
      return yield* Effect.forEach(sizes, (rows) => Stream.runCount(clients.any.Search({ rows })))
    })
    expect(new Set(await b.on({ node: () => [], effect: searching }))).toEqual(new Set([12]))
  }
)
