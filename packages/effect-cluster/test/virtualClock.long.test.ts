import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import { assert, describe, it } from "@effect/vitest"
import * as Cluster from "@gc/core/Cluster"
import { TestNodes } from "@gc/testkit"
import * as Entity from "effect/cluster/Entity"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"
import * as Metric from "effect/Metric"
import * as Rpc from "effect/rpc/Rpc"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as EffectCluster from "../src/index.ts"

const Room = Entity.make("Room", [
  Rpc.make("Where", { success: Schema.String }),
  Rpc.make("Watch", { success: Schema.String, stream: true })
])

const RoomsLive = Room.toLayer(
  Effect.map(Cluster.Cluster, ({ self }) =>
    Room.of({ Where: () => Effect.succeed(self.name), Watch: () => Rpc.fork(Stream.never) })
  )
).pipe(Layer.provideMerge(EffectCluster.layer({ shardingConfig: { shardsPerGroup: 12 } })))

const withDatabase = Effect.provide(SqliteClient.layer({ filename: ":memory:" }))

const ids = Array.from({ length: 20 }, (_, index) => `room-${index}`)

/** Starts the rooms on a node, and returns its log. */
const logOf = Effect.fnUntraced(function* (node: TestNodes.TestNode) {
  const log: Array<string> = []
  const logger = Logger.layer([Logger.make(({ message }) => void log.push(String(message)))])
  yield* node.build(Layer.provide(RoomsLive, logger))
  return log
})

describe("under the test clock", () => {
  it.effect("open streams delay the move of their entities by less than 5 seconds", () =>
    Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["a", "b"])
      const rooms = yield* Effect.provide(Room.client, yield* nodes.a.build(RoomsLive))
      yield* nodes.b.build(RoomsLive)
      const places = run(Effect.forEach(ids, (id) => rooms(id).Where()))
      yield* Effect.repeat(places, { until: (names) => names.includes("node@b") })
      for (const id of ids) yield* Effect.forkChild(Stream.runDrain(rooms(id).Watch()))
      yield* places
      const [duration, names] = yield* Effect.timed(Effect.andThen(nodes.b.stop, places))
      assert.notInclude(names, "node@b")
      assert.isAtLeast(Duration.toMillis(duration), 2_000)
      assert.isBelow(Duration.toMillis(duration), 5_000)
    }).pipe(withDatabase)
  )

  it.effect("a reply that doesn't match the caller's schema counts as a discarded message", () =>
    Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["a", "b"])
      yield* nodes.b.build(RoomsLive)
      const caller = yield* nodes.a.build(EffectCluster.layerClientOnly({ shardingConfig: { shardsPerGroup: 12 } }))
      const rooms = yield* Effect.provide(
        Entity.make("Room", [Rpc.make("Where", { success: Schema.Int })]).client,
        caller
      )
      yield* run(Effect.andThen(Effect.exit(rooms("hall").Where()), Effect.sleep("2 seconds")))
      const counted = (yield* Metric.snapshot).flatMap(({ attributes, state }) =>
        attributes?.["event"] === "messages_invalid" && "count" in state && state.count > 0 ? [attributes["node"]] : []
      )
      assert.deepStrictEqual(counted, ["node@a"])
    }).pipe(withDatabase, Effect.provideService(Metric.MetricRegistry, new Map()))
  )

  it.effect("two unconnected programs with the same node name and database both log an error", () =>
    Effect.gen(function* () {
      const one = yield* TestNodes.make(["nohost"])
      const other = yield* TestNodes.make(["nohost"], { network: { seed: "other" } })
      const logs = [yield* logOf(one.nodes.nohost), yield* logOf(other.nodes.nohost)]
      yield* one.run(Effect.sleep("10 seconds"))
      for (const log of logs) {
        assert.lengthOf(log, 1)
        assert.match(log[0] ?? "", /^another process called node@nohost is registered in this database/)
      }
    }).pipe(withDatabase)
  )

  it.effect("a node that restarts in its cluster logs nothing about its previous process", () =>
    Effect.gen(function* () {
      const { nodes, run, start } = yield* TestNodes.make(["a", "b"])
      for (const node of [nodes.a, nodes.b]) yield* node.build(RoomsLive)
      yield* run(Effect.sleep("2 seconds"))
      yield* nodes.b.kill
      const log = yield* logOf(yield* start("b"))
      yield* run(Effect.sleep("10 seconds"))
      assert.deepStrictEqual(log, [])
    }).pipe(withDatabase)
  )
})
