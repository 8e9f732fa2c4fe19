import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Stream from "effect/Stream"
import * as ClusterRpc from "../src/index.ts"
import { makeNodes } from "./support/nodes.ts"
import { clients, serve, until } from "./support/shop.ts"

describe("a call through ClusterRpc", () => {
  it.live("gets its result from another server if it is repeatable and its server is killed", () =>
    Effect.gen(function* () {
      const { a, b, c, network } = yield* makeNodes("a", "b", "c")
      yield* serve(b)
      yield* serve(c)
      const shop = yield* clients(a)
      yield* shop.servers.pipe(
        Stream.takeUntil((servers) => servers.length === 2),
        Stream.runDrain
      )
      const callers = yield* Effect.forkChild(
        Effect.forEach(
          Array.from({ length: 64 }, (_, index) => index),
          (value) =>
            Effect.gen(function* () {
              for (let each = 0; each < 40; each++) assert.strictEqual(yield* shop.any.Price({ value }), value)
            }),
          { concurrency: "unbounded", discard: true }
        )
      )
      yield* Effect.sleep("50 millis")
      yield* network.kill("b")
      yield* Fiber.join(callers)
    })
  )

  it.live("has its handler interrupted when the caller is killed", () =>
    Effect.gen(function* () {
      const { a, b, network } = yield* makeNodes("a", "b", "c")
      const hanging: Array<string> = []
      yield* serve(b, hanging)
      const shop = yield* clients(a)
      yield* Effect.forkScoped(Effect.exit(shop.to("node@b").Hang()))
      yield* until(() => hanging.length > 0)
      yield* network.kill("a")
      yield* until(() => hanging.length === 0)
    })
  )

  it.live("dies with a clear message if its result exceeds maxMessageSize, without affecting later calls", () =>
    Effect.gen(function* () {
      const { a, b } = yield* makeNodes("a", "b", "c")
      yield* serve(b)
      const shop = yield* clients(a)
      const exit = yield* Effect.exit(shop.to("node@b").Letters({ count: 17 * 1024 * 1024 }))
      assert.match(String(Exit.isFailure(exit) && exit.cause), /maxMessageSize/)
      assert.strictEqual((yield* shop.to("node@b").Letters({ count: 10 })).length, 10)
    })
  )

  it.live("fails with busy if its node has 4,096 calls in progress there, while other nodes can still call", () =>
    Effect.gen(function* () {
      const { a, b, c } = yield* makeNodes("a", "b", "c")
      const hanging: Array<string> = []
      yield* serve(b, hanging)
      const shop = yield* clients(a)
      for (let each = 0; each < 4_096; each++) yield* Effect.forkScoped(Effect.exit(shop.to("node@b").Hang()))
      yield* until(() => hanging.length === 4_096)
      const refused = yield* Effect.flip(shop.to("node@b").WhoCalls())
      assert.strictEqual(ClusterRpc.failureOf(refused)?.reason, "busy")
      assert.strictEqual(yield* (yield* clients(c)).to("node@b").WhoCalls(), "node@c calls node@b")
    })
  )

  it.live("cannot forge the caller's name with a header", () =>
    Effect.gen(function* () {
      const { a, b } = yield* makeNodes("a", "b", "c")
      yield* serve(b)
      const shop = yield* clients(a)
      const forged = shop.to("node@b").WhoCalls(undefined, { headers: { "gc-node": "node@c", "GC-Node": "node@c" } })
      assert.strictEqual(yield* forged, "node@a calls node@b")
    })
  )

  it.live("is answered while another call's stream is not being read", () =>
    Effect.gen(function* () {
      const { a, b } = yield* makeNodes("a", "b", "c")
      yield* serve(b)
      const shop = yield* clients(a)
      yield* Effect.forkScoped(Stream.runForEach(shop.to("node@b").Count({ to: 1_000_000 }), () => Effect.never))
      yield* Effect.sleep("100 millis")
      for (let value = 0; value < 100; value++)
        assert.strictEqual(yield* shop.to("node@b").Double({ value }), 2 * value)
    })
  )
})
