import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as ClusterRpc from "../src/index.ts"
import { makeNodes } from "./support/nodes.ts"

const Mirror = RpcGroup.make(Rpc.make("Show", { payload: { bytes: Schema.Uint8Array }, success: Schema.Uint8Array }))

describe("the bytes of a call", () => {
  it.live("are unaffected if the caller or the handler detaches its ArrayBuffer after handing it over", () =>
    Effect.gen(function* () {
      const { a, b } = yield* makeNodes("a", "b")
      const answers: Array<Uint8Array<ArrayBuffer>> = []
      const handlers = Mirror.toLayer({
        Show: ({ bytes }) =>
          Effect.sync(() => {
            const answer = new Uint8Array(bytes)
            answers.push(answer)
            return answer
          })
      })
      yield* b.run(Layer.build(ClusterRpc.layerServer("mirror", Mirror).pipe(Layer.provide(handlers))))
      const mirror = yield* a.run(ClusterRpc.makeClients("mirror", Mirror))
      for (const length of [1, 3_000, 20_000, 300_000]) {
        const bytes = new Uint8Array(length).fill(length)
        const calling = yield* Effect.forkChild(mirror.to("node@b").Show({ bytes }), { startImmediately: true })
        bytes.buffer.transfer()
        const answer = yield* Fiber.join(calling)
        for (const { buffer } of answers.splice(0)) buffer.transfer()
        assert.strictEqual(Buffer.compare(answer, new Uint8Array(length).fill(length)), 0)
      }
    })
  )
})
