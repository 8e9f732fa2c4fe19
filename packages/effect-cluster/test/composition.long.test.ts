import { assert, describe, it } from "@effect/vitest"
import { until } from "@gc/harness/until"
import * as ClusterRpc from "@gc/rpc"
import * as MessageStorage from "effect/cluster/MessageStorage"
import * as RunnerHealth from "effect/cluster/RunnerHealth"
import * as RunnerServer from "effect/cluster/RunnerServer"
import * as RunnerStorage from "effect/cluster/RunnerStorage"
import * as ShardingConfig from "effect/cluster/ShardingConfig"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Option from "effect/Option"
import * as EffectCluster from "../src/index.ts"
import { cartsOf, clientIn } from "./support/carts.ts"
import { memoryStorage } from "./support/memoryStorage.ts"
import { makeNodes } from "./support/nodes.ts"

const ids = Array.from({ length: 30 }, (_, index) => `cart-${index}`)

describe("layerRunnerStorage and layerClientProtocol", () => {
  it.live("run entities with a runner storage of the program, without a database", () =>
    Effect.gen(function* () {
      const { a, b } = yield* makeNodes("a", "b")
      const storage = Layer.succeed(RunnerStorage.RunnerStorage, memoryStorage().service)
      const clients = yield* Effect.forEach([a, b], (node) =>
        Effect.gen(function* () {
          const runners = RunnerServer.layerWithClients.pipe(
            Layer.provide([
              ClusterRpc.layerServerProtocol("effect-cluster"),
              EffectCluster.layerClientProtocol,
              EffectCluster.layerRunnerStorage(storage),
              MessageStorage.layerNoop,
              RunnerHealth.layerNoop
            ]),
            Layer.provide(
              ShardingConfig.layer({
                runnerAddress: Option.some(EffectCluster.runnerAddressOf(node.cluster.self)),
                refreshAssignmentsInterval: 100
              })
            )
          )
          const context = yield* node.build(cartsOf(node).pipe(Layer.provideMerge(runners)))
          return yield* clientIn(context)
        })
      )
      const places = Effect.forEach(ids, (id) => clients[0]!(id).Where())
      const isSpread = Effect.map(places, (all) => new Set(all).size === 2)
      yield* until("every node runs a cart", () => isSpread, { interval: "20 millis", timeout: "100 seconds" })
      yield* b.stop
      assert.deepStrictEqual(new Set(yield* places), new Set(["node@a"]))
    })
  )
})
