import { assert, describe, it } from "@effect/vitest"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Address from "../../src/nodes/Address.ts"
import * as Transport from "../../src/transport/Transport.ts"

describe("layerMerge of transports", () => {
  it.effect("builds a shared dependency of its layers once, and closes it with the layer", () =>
    Effect.gen(function* () {
      const log: Array<string> = []
      const server = Layer.effect(
        Server,
        Effect.acquireRelease(
          Effect.sync(() => {
            log.push("open")
            return { port: 8080 }
          }),
          () => Effect.sync(() => log.push("closed"))
        )
      )
      const using = (name: string) =>
        Layer.effect(Transport.Transport, Effect.as(Server, transport(name))).pipe(Layer.provide(server))
      yield* Effect.scoped(
        Effect.gen(function* () {
          const merged = yield* Layer.build(Transport.layerMerge(using("b"), using("c")))
          assert.deepStrictEqual(Context.get(merged, Transport.Transport).protocols, ["b", "c"])
        })
      )
      assert.deepStrictEqual(log, ["open", "closed"])
    })
  )
})

it.effect("merged transports dial with the first one that supports the protocol", () =>
  Effect.gen(function* () {
    const named = (name: string, protocol: string) => ({ ...transport(protocol), dial: () => Effect.die(name) })
    const merged = Transport.merge(named("other", "ws"), named("first", "tcp"), named("second", "tcp"))
    const dial = merged.dial(Address.make("tcp", "web-1", 4370), { mode: "plain", psks: [], allowPlaintext: true })
    assert.strictEqual(yield* Effect.catchDefect(Effect.scoped(dial), Effect.succeed), "first")
  })
)

class Server extends Context.Service<Server, { readonly port: number }>()("test/Server") {}

const transport = (name: string): Transport.Transport["Service"] => ({
  name,
  protocols: [name],
  listen: () => Effect.die("this transport cannot listen"),
  dial: () => Effect.die("this transport cannot dial")
})
