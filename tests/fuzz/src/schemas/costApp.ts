/** Two nodes on TLS for `cost.ts`. For each line such as `call small`, it prints what one call or row costs both together. */
import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import * as Cluster from "@gc/core/Cluster"
import * as Program from "@gc/core/Program"
import * as Static from "@gc/discovery-static"
import * as EffectCluster from "@gc/effect-cluster"
import * as ClusterRpc from "@gc/rpc"
import * as Tcp from "@gc/transport-tcp"
import * as Entity from "effect/cluster/Entity"
import * as Console from "effect/Console"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import { subscribe } from "node:diagnostics_channel"
import type { Socket } from "node:net"
import { createInterface } from "node:readline"
import type { Plain } from "./pairs.ts"

const words = "billing shipping customer order invoice account product discount payment contact".split(" ")
const ends =
  "Id Name Street City Code Amount Count Note Email Phone Kind State Rate Total Label Key Rank Size Unit Zone".split(
    " "
  )
const names = words.flatMap((word) => ends.map((end) => word + end))
const typeAt = (index: number): Plain => (index % 2 === 0 ? Schema.Int : Schema.String)
const valuesOf = (some: ReadonlyArray<string>) =>
  Object.fromEntries(some.map((name, index) => [name, index % 2 === 0 ? index : `text ${index}`]))

/** `large` has 200 fields. `sparse` has 200 optional ones, of which a value only has 3. */
const samples: Record<string, readonly [Plain, unknown]> = {
  small: [
    Schema.Struct({ id: Schema.Int, name: Schema.String, cents: Schema.Int }),
    { id: 7, name: "customer 7", cents: 250 }
  ],
  large: [Schema.Struct(Object.fromEntries(names.map((name, index) => [name, typeAt(index)]))), valuesOf(names)],
  sparse: [
    Schema.Struct(Object.fromEntries(names.map((name, index) => [name, Schema.optionalKey(typeAt(index))]))),
    valuesOf(names.slice(0, 3))
  ]
}

const sockets: Array<Socket> = []
subscribe("net.server.socket", (message) => void sockets.push(Object(message).socket))
const bytesSoFar = (): number => sockets.reduce((sum, { bytesRead, bytesWritten }) => sum + bytesRead + bytesWritten, 0)

const start = (node: string, peers: ReadonlyArray<string>) =>
  Layer.build(
    Cluster.layer({ cluster: "cost", node, detector: "wan", cookie: `hex:${"5a".repeat(32)}` }).pipe(
      Layer.provide([Static.layer(peers), Tcp.layer({ host: "127.0.0.1", port: 0 })])
    )
  )

const program = Effect.gen(function* () {
  const onServer = Effect.provide(yield* start("server@127.0.0.1", []))
  const { self } = yield* onServer(Cluster.Cluster)
  const onCaller = Effect.provide(yield* start("caller@127.0.0.1", [`127.0.0.1:${self.addresses[0]?.port}`]))
  const options = { shardingConfig: { shardsPerGroup: 1 } }
  const onRunner = Effect.provide(yield* onServer(Layer.build(Layer.fresh(EffectCluster.layer(options)))))
  const onClient = Effect.provide(yield* onCaller(Layer.build(Layer.fresh(EffectCluster.layerClientOnly(options)))))
  const rows = new Map<string, readonly [count: number, Effect.Effect<unknown, unknown>]>()
  for (const [name, [schema, value]] of Object.entries(samples)) {
    const count = name === "small" ? 2_000 : name === "sparse" ? 320 : 128
    const Echo = Rpc.make("Echo", { payload: schema, success: schema })
    const group = RpcGroup.make(Echo, Rpc.make("Rows", { success: schema, stream: true }))
    const Rows = () => Stream.rechunk(Stream.fromIterable(Array.from({ length: 4 * count }, () => value)), 1)
    yield* onServer(
      Layer.build(Layer.provide(ClusterRpc.layerServer(name, group), group.toLayer({ Echo: Effect.succeed, Rows })))
    )
    const { any } = yield* onCaller(ClusterRpc.makeClients(name, group))
    const entity = Entity.make(name, [Echo])
    yield* onRunner(Layer.build(entity.toLayer({ Echo: ({ payload }) => Effect.succeed(payload) })))
    const one = (yield* onClient(entity.client))("one")
    const repeat = (times: number, call: () => Effect.Effect<unknown, unknown>) =>
      [times, Effect.replicateEffect(Effect.suspend(call), times, { concurrency: 64, discard: true })] as const
    rows.set(
      `call ${name}`,
      repeat(count, () => any.Echo(value))
    )
    rows.set(`row ${name}`, [4 * count, Stream.runDrain(any.Rows())])
    rows.set(
      `entity ${name}`,
      repeat(count / 4, () => one.Echo(value))
    )
  }
  yield* Console.log("ready")
  yield* Stream.runForEach(
    Stream.fromAsyncIterable(createInterface(process.stdin), String),
    Effect.fnUntraced(function* (line) {
      const [count, work] = rows.get(line) ?? [1, Effect.void]
      const [cpu, bytes] = [process.cpuUsage(), bytesSoFar()]
      yield* work
      const { system, user } = process.cpuUsage(cpu)
      yield* Console.log(JSON.stringify({ micros: (user + system) / count, bytes: (bytesSoFar() - bytes) / count }))
    })
  )
})

Program.run(
  program.pipe(Effect.scoped, Effect.provide([Logger.layer([]), SqliteClient.layer({ filename: ":memory:" })]))
)
