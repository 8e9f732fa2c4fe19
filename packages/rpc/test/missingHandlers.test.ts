import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as ClusterRpc from "../src/index.ts"
import * as Procedures from "../src/Procedures.ts"
import { makeNodesWith } from "./support/nodes.ts"

const group = RpcGroup.make(Rpc.make("Open"), Rpc.make("Close"))

/**
 * Builds a layer even if its requirements are missing, and returns the lines that it has logged.
 */
const logsOf = Effect.fnUntraced(function* <E, R>(layer: Layer.Layer<never, E, R>) {
  const { a: node } = yield* makeNodesWith("lan", "a")
  const logs: Array<string> = []
  const logger = Logger.layer([Logger.make(({ message }) => void logs.push(String(message)))])
  yield* node.run(Layer.build(Layer.provide(layer as Layer.Layer<never, E>, logger)))
  return logs
})

describe.each([
  ["ClusterRpc", ClusterRpc.layerServer("valves", group)],
  ["Procedures", Procedures.layerServer(group)]
])("%s.layerServer", (_, server) => {
  it.effect("starts without handlers, and warns with the fix", () =>
    Effect.map(logsOf(server), (logs) => assert.match(logs.join(), /^calls to Open, Close will fail.*group\.toLayer/))
  )

  it.effect("logs nothing if it has all handlers", () =>
    Effect.gen(function* () {
      const handlers = group.toLayer({ Open: () => Effect.void, Close: () => Effect.void })
      assert.deepStrictEqual(yield* logsOf(Layer.provide(server, handlers)), [])
    })
  )
})
