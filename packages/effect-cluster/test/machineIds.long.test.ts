import { assert, describe, it } from "@effect/vitest"
import { TestNodes } from "@gc/testkit"
import * as MachineId from "effect/cluster/MachineId"
import { Sharding } from "effect/cluster/Sharding"
import * as Snowflake from "effect/cluster/Snowflake"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import { SqlClient } from "effect/sql/SqlClient"
import * as TestClock from "effect/testing/TestClock"
import * as EffectCluster from "../src/index.ts"
import { effectLayers } from "./endings/effectLayers.ts"
import { assertFault } from "./support/effectFaults.ts"
import { settings, withLog } from "./support/virtualNodes.ts"

const nextId = (services: Context.Context<Sharding>) => Context.get(services, Sharding).getSnowflake
const machineOf = (services: Context.Context<Sharding>) =>
  Effect.map(nextId(services), (id): number => Snowflake.machineId(id))

const makeNodes = Effect.fnUntraced(function* (seed = 0) {
  yield* TestClock.setTime(Date.UTC(2030, 0))
  const { nodes, run } = yield* TestNodes.make(["a", "b", "c"], { network: { seed } })
  const sql = yield* SqlClient
  const start = (name: keyof typeof nodes, layer: typeof EffectCluster.layer) =>
    Effect.tap(nodes[name].build(Layer.fresh(layer(settings()))), run(Effect.sleep(500)))
  /** Makes the database give this machine ID to the next runner, as it would after many starts. */
  const wrapAroundTo = (id: number) =>
    sql`UPDATE sqlite_sequence SET seq = (seq / 1024 + 1) * 1024 + ${id} - 1 WHERE name = 'cluster_runners'`
  return { nodes, start, wrapAroundTo }
})

const { layer, layerClientOnly } = EffectCluster

/** Starts two runners to which the database gives the same number, and returns their machine IDs. */
const afterWrapAround = (first: typeof layer, second: typeof layer) =>
  withLog(
    Effect.fnUntraced(function* () {
      const { start, wrapAroundTo } = yield* makeNodes()
      const a = yield* start("a", first)
      yield* wrapAroundTo(yield* machineOf(a))
      const b = yield* start("b", second)
      return yield* Effect.forEach([a, b], machineOf)
    })
  )

describe("machine IDs", () => {
  it.effect("are shared on Effect's own layers until Effect fixes that", (context) =>
    Effect.map(afterWrapAround(effectLayers.layer, effectLayers.layer), ([a, b]) =>
      assertFault(context, { hasShown: a === b, detail: `${a} and ${b}` })
    )
  )

  it.effect.each([
    ["differ", layer, layer],
    ["differ if the first runner never moves", effectLayers.layer, layer],
    ["differ if the second runner never moves", layer, effectLayers.layer]
  ] as const)("after the numbers of the database have wrapped around, %s", ([, first, second]) =>
    Effect.map(afterWrapAround(first, second), ([a, b]) => assert.notStrictEqual(a, b))
  )

  it.effect("come from the database for runners, to which a client gives way without a warning", () =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const { start, wrapAroundTo } = yield* makeNodes()
        const [a, client] = [yield* start("a", layer), yield* start("b", layerClientOnly)]
        const wanted = yield* machineOf(client)
        yield* wrapAroundTo(wanted)
        const c = yield* start("c", layer)
        assert.deepStrictEqual(yield* Effect.forEach([a, c], machineOf), [1, wanted])
        assert.notInclude([1, wanted], yield* machineOf(client))
        assert.deepStrictEqual(log, [])
      })
    )
  )

  it.effect("differ for two clients that would each have the same one on their own", () =>
    Effect.gen(function* () {
      const machinesOf = (...names: ReadonlyArray<"a" | "b">) =>
        withLog(
          Effect.fnUntraced(function* () {
            const { start } = yield* makeNodes(10208)
            return yield* Effect.forEach(
              yield* Effect.forEach(names, (name) => start(name, layerClientOnly)),
              machineOf
            )
          })
        )
      assert.deepStrictEqual(yield* machinesOf("a"), yield* machinesOf("b"), "this test needs another seed")
      assert.strictEqual(new Set(yield* machinesOf("a", "b")).size, 2)
    })
  )

  it.effect("come from one generator for all the layers of a node", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { start } = yield* makeNodes()
        const [client, runner] = [yield* start("a", layerClientOnly), yield* start("a", layer)]
        const first = yield* nextId(runner)
        assert.strictEqual<bigint>(yield* nextId(client), first + 1n)
      })
    )
  )

  it.effect("are independent of a generator that the app uses for its own IDs", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { nodes } = yield* makeNodes()
        const app = yield* nodes.a.build(Layer.provideMerge(layer(settings()), Snowflake.layerGenerator))
        yield* TestClock.adjust(500)
        const own = Context.get(app, Snowflake.Generator)
        yield* own.setMachineId(MachineId.make(77))
        assert.deepStrictEqual([yield* machineOf(app), Snowflake.machineId(own.nextUnsafe())], [1, 77])
      })
    )
  )
})
