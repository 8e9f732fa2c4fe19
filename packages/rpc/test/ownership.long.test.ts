import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as ClusterRpc from "../src/index.ts"
import { linked } from "./support/linked.ts"

const Files = RpcGroup.make(
  Rpc.make("Store", { payload: { bytes: Schema.Uint8Array }, success: Schema.Uint8Array }),
  Rpc.make("Read", { payload: { count: Schema.Int }, success: Schema.Uint8Array, stream: true })
)

const sizes = [10, 1_000, 20_000, 300_000]
const fileOf = (index: number): Uint8Array => new Uint8Array(sizes[index % sizes.length] as number).fill(index)
const files = Array.from({ length: 200 }, (_, index) => fileOf(index))

const isWhole = (bytes: Uint8Array, index: number): void =>
  assert.strictEqual(Buffer.compare(bytes, fileOf(index)), 0, `file ${index}`)

describe("bytes in calls", () => {
  it.live("stay intact if the handler or the caller keeps them while later calls arrive", () =>
    Effect.gen(function* () {
      const stored: Array<Uint8Array> = []
      const handlers = Files.toLayer({
        Store: ({ bytes }) => {
          stored.push(bytes)
          return Effect.as(Effect.yieldNow, bytes)
        },
        Read: ({ count }) => Stream.fromIterable(files.slice(0, count))
      })
      const server = Layer.provide(ClusterRpc.layerServer("files", Files), handlers)
      const client = yield* linked(server, ClusterRpc.makeClients("files", Files))
      const returned = yield* Effect.forEach(files, (bytes) => client.Store({ bytes }), { concurrency: 20 })
      returned.forEach(isWhole)
      assert.strictEqual(stored.length, files.length)
      for (const bytes of stored) isWhole(bytes, bytes[0] as number)
      const read = yield* Stream.runCollect(client.Read({ count: files.length }))
      assert.strictEqual(read.length, files.length)
      read.forEach(isWhole)
    })
  )
})
