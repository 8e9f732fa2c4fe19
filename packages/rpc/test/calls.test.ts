import { assert, describe, it } from "@effect/vitest"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Logger from "effect/Logger"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import { makeNodes, makeNodesWith } from "./support/nodes.ts"
import { clients, serve, until } from "./support/shop.ts"

describe("a call", () => {
  it.live("reaches the named node, and tells the handler which node is calling", () =>
    Effect.gen(function* () {
      const { a, b } = yield* makeNodes("a", "b", "c")
      yield* serve(b)
      const shop = yield* clients(a)
      assert.strictEqual(yield* shop.to("node@b").WhoCalls(), "node@a calls node@b")
      assert.strictEqual(yield* shop.to("node@b").Double({ value: 21 }), 42)
      assert.strictEqual(yield* Effect.flip(shop.to("node@b").Double({ value: -1 })), "negative")
      assert.deepStrictEqual(yield* Stream.runCollect(shop.to("node@b").Count({ to: 5 })), [1, 2, 3, 4, 5])
    })
  )

  it.live("reaches any server of the name, or all of them", () =>
    Effect.gen(function* () {
      const { a, b, c } = yield* makeNodes("a", "b", "c")
      yield* serve(b)
      yield* serve(c)
      const shop = yield* clients(a)
      yield* shop.servers.pipe(
        Stream.takeUntil((servers) => servers.length === 2),
        Stream.runDrain
      )
      assert.include(["node@a calls node@b", "node@a calls node@c"], yield* shop.any.WhoCalls())
      const answers = yield* Stream.runCollect(shop.all((client) => client.WhoCalls()))
      assert.deepStrictEqual(
        new Map(answers.map(({ exit, node }) => [String(node), Exit.isSuccess(exit) && exit.value])),
        new Map([
          ["node@b", "node@a calls node@b"],
          ["node@c", "node@a calls node@c"]
        ])
      )
      yield* b.stop
      for (let value = 0; value < 20; value++) assert.strictEqual(yield* shop.any.Price({ value }), value)
    })
  )

  it.live("interrupts its handler when it is interrupted", () =>
    Effect.gen(function* () {
      const { a, b } = yield* makeNodes("a", "b")
      const hanging = [] as Array<string>
      yield* serve(b, hanging)
      const shop = yield* clients(a)
      const calling = yield* Effect.forkChild(shop.to("node@b").Hang())
      yield* until(() => hanging.length > 0)
      yield* Fiber.interrupt(calling)
      yield* until(() => hanging.length === 0)
    })
  )

  it.effect("fails with a clear message if no member serves the name", () =>
    Effect.gen(function* () {
      const { a } = yield* makeNodesWith("lan", "a", "b")
      const shop = yield* clients(a)
      const one = yield* Effect.forkChild(Effect.flip(shop.to("node@b").Hang()))
      const any = yield* Effect.forkChild(Effect.flip(shop.any.Hang()))
      yield* TestClock.adjust("10 seconds")
      assert.match((yield* Fiber.join(one)).message, /node@b is not serving "shop"/)
      assert.match((yield* Fiber.join(any)).message, /no member is serving "shop"/)
    })
  )

  it.live("fails after the scope of its client has closed, instead of being interrupted", () =>
    Effect.gen(function* () {
      const { a } = yield* makeNodes("a")
      yield* serve(a)
      const { all, any, to } = yield* Effect.scoped(clients(a))
      const stream = Stream.runCollect(any.Count({ to: 1 }))
      for (const call of [any.WhoCalls(), to("node@a").WhoCalls(), stream, any.Count({ to: 1 }, { asQueue: true })]) {
        const error = yield* Effect.flip(Effect.scoped(call as Effect.Effect<unknown, Error>))
        assert.match(error.message, /scope has closed/)
      }
      const answers = yield* Stream.runCollect(all((client) => client.WhoCalls()))
      assert.deepStrictEqual(
        answers.map(({ exit }) => Exit.isFailure(exit) && Cause.hasFails(exit.cause)),
        [true]
      )
    })
  )

  it.live("is logged on the server, with the handler's stack, if the handler dies", () =>
    Effect.gen(function* () {
      const { a, b } = yield* makeNodes("a", "b")
      const logged = [] as Array<string>
      const logger = Logger.make(({ cause, message }) => void logged.push(`${String(message)} ${Cause.pretty(cause)}`))
      yield* Effect.provide(serve(b), Logger.layer([logger]))
      const exit = yield* Effect.exit((yield* clients(a)).to("node@b").Price({ value: -1 }))
      assert.isTrue(Exit.isFailure(exit) && Cause.hasDies(exit.cause))
      yield* until(() => logged.length > 0)
      assert.match(logged.join("\n"), /a handler for "shop" failed with a defect Error: no such price\n.*shop\.ts/)
    })
  )
})
