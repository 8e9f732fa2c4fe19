/** A process with two nodes on TLS, which makes one kind of call at a time. It only uses what release 0.2.0 has. */
import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import * as Cluster from "@gc/core/Cluster"
import * as Static from "@gc/discovery-static"
import * as EffectCluster from "@gc/effect-cluster"
import * as ClusterRpc from "@gc/rpc"
import * as Tcp from "@gc/transport-tcp"
import * as Entity from "effect/cluster/Entity"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as ManagedRuntime from "effect/ManagedRuntime"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Scope from "effect/Scope"
import * as Stream from "effect/Stream"
import { subscribe } from "node:diagnostics_channel"
import type { Socket } from "node:net"
import { order, type Sample, samples, shopOf } from "../../calls/costSchemas.ts"
import { type AnswersOf, type OrderOf, serveOrders } from "./orders.ts"

const sockets: Array<Socket> = []
subscribe("net.server.socket", (message) => void sockets.push(Object(message).socket))
const bytesSoFar = (): number => sockets.reduce((sum, { bytesRead, bytesWritten }) => sum + bytesRead + bytesWritten, 0)

const start = (name: string, peers: ReadonlyArray<string>) =>
  Layer.build(
    Cluster.layer({
      cluster: "bench",
      node: `${name}@127.0.0.1`,
      detector: "wan",
      cookie: `hex:${"5a".repeat(32)}`
    }).pipe(Layer.provide([Static.layer(peers), Tcp.layer({ host: "127.0.0.1", port: 0 })]))
  )

/** Work that a turn repeats, and the number of calls or rows in it. */
type Batch = readonly [count: number, work: Effect.Effect<unknown, unknown>]

const repeated = (count: number, call: () => Effect.Effect<unknown, unknown>): Batch => [
  count,
  Effect.forEach(Array.from({ length: count }), call, { concurrency: 32, discard: true })
]

const makeBatches = Effect.gen(function* () {
  const onServer = Effect.provide(yield* start("server", []))
  const { self } = yield* onServer(Cluster.Cluster)
  const onCaller = Effect.provide(yield* start("caller", [`127.0.0.1:${self.addresses[0]?.port}`]))
  yield* (yield* onCaller(Cluster.Cluster)).awaitMembers(2)

  const echo = Effect.fnUntraced(function* (name: string, { schema, value }: Sample, count: number) {
    const group = RpcGroup.make(
      Rpc.make("Echo", { payload: schema, success: schema }),
      Rpc.make("Rows", { success: schema, stream: true })
    )
    const Rows = () => Stream.rechunk(Stream.fromIterable(Array.from({ length: 4 * count }, () => value)), 1)
    const handlers = group.toLayer({ Echo: Effect.succeed, Rows })
    yield* onServer(Layer.build(Layer.provide(ClusterRpc.layerServer(name, group), handlers)))
    const { any } = yield* onCaller(ClusterRpc.makeClients(name, group))
    const rows: Batch = [4 * count, Stream.runDrain(any.Rows())]
    return [repeated(count, () => any.Echo(value)), rows] as const
  })

  const shop = Effect.fnUntraced(function* (version: "current" | "next") {
    const group = shopOf(version)
    const tags = [...group.requests.keys()]
    const handlers = group.toLayer(Object.fromEntries(tags.map((tag) => [tag, () => Effect.succeed(order(tag))])))
    yield* onServer(Layer.build(Layer.provide(ClusterRpc.layerServer(version, group), handlers)))
    const { any } = yield* onCaller(ClusterRpc.makeClients(version, shopOf("current")))
    let made = 0
    return repeated(64, () => any[`Order${made++ % tags.length}`]?.() ?? Effect.die("the shop lacks an rpc"))
  })

  const options = { shardingConfig: { shardsPerGroup: 1 } }
  const onRunner = Effect.provide(yield* onServer(Layer.build(Layer.fresh(EffectCluster.layer(options)))))
  const onClient = Effect.provide(yield* onCaller(Layer.build(Layer.fresh(EffectCluster.layerClientOnly(options)))))
  const { schema, value } = samples.small
  const entity = Entity.make("Mirror", [Rpc.make("Echo", { payload: schema, success: schema })])
  yield* onRunner(Layer.build(entity.toLayer({ Echo: ({ payload }) => Effect.succeed(payload) })))
  const [local, remote] = [(yield* onRunner(entity.client))("one"), (yield* onClient(entity.client))("one")]

  const [smallCall, smallRow] = yield* echo("small", samples.small, 1_000)
  const [largeCall, largeRow] = yield* echo("large", samples.large, 128)
  const [sparseCall, sparseRow] = yield* echo("sparse", samples.sparse, 320)
  return {
    localEntity: repeated(500, () => local.Echo(value)),
    remoteEntity: repeated(250, () => remote.Echo(value)),
    smallCall,
    smallRow,
    largeCall,
    largeRow,
    sparseCall,
    sparseRow,
    oneVersion: yield* shop("current"),
    twoVersions: yield* shop("next")
  }
})

const runtime = ManagedRuntime.make(SqliteClient.layer({ filename: ":memory:" }))
const batches = runtime.runPromise(Scope.provide(makeBatches, runtime.scope))

export type Kind = keyof Awaited<typeof batches>

const orders = {
  /** Works for at least `millis` of CPU time. Returns the microseconds and the bytes of one call or row, for both ends together. */
  turn: async ({ kind, millis }: { kind: Kind; millis: number }) => {
    const [count, work] = (await batches)[kind]
    const [cpu, bytes] = [process.cpuUsage(), bytesSoFar()]
    for (let done = count; ; done += count) {
      await runtime.runPromise(work)
      const { system, user } = process.cpuUsage(cpu)
      if (user + system >= 1_000 * millis) return { cpu: (user + system) / done, bytes: (bytesSoFar() - bytes) / done }
    }
  }
}

export type Order = OrderOf<typeof orders>
export type Answers = AnswersOf<typeof orders>

serveOrders(orders)
