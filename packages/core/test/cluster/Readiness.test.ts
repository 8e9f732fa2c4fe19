import { assert, describe, it } from "@effect/vitest"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as Scope from "effect/Scope"
import * as TestClock from "effect/testing/TestClock"
import { once } from "node:events"
import { createServer, get, type ServerResponse } from "node:http"
import type { AddressInfo } from "node:net"
import { text } from "node:stream/consumers"
import * as Readiness from "../../src/cluster/Readiness.ts"

/** A server that reports its state as its route would. */
class Server extends Context.Service<Server, { readonly atStart: boolean; readonly state: Effect.Effect<string> }>()(
  "Server"
) {}

const ServerLive = Layer.effect(
  Server,
  Effect.gen(function* () {
    const { isReady } = yield* Readiness.Readiness
    let isOpen = true
    yield* Effect.addFinalizer(() => Effect.sync(() => (isOpen = false)))
    const state = Effect.map(isReady, (ready) => (ready ? "ready" : isOpen ? "draining" : "closed"))
    return { atStart: yield* Readiness.isReady, state }
  })
)

describe("a server with Readiness.around", () => {
  it.effect(
    "tells its clients not to reuse their connections while it drains, even if their request came earlier",
    () =>
      Effect.gen(function* () {
        const http = createServer().listen(0, "127.0.0.1")
        yield* Effect.addFinalizer(() => Effect.sync(() => http.close().closeAllConnections()))
        yield* Effect.promise(() => once(http, "listening"))
        /** Makes a request, and returns an effect that answers it and returns its `Connection` header. */
        const begin = Effect.promise(async () => {
          const answer = fetch(`http://127.0.0.1:${(http.address() as AddressInfo).port}`)
          const [, response] = (await once(http, "request")) as [unknown, ServerResponse]
          return Effect.promise(async () => (response.end(), (await answer).headers.get("connection")))
        })
        const scope = yield* Scope.make()
        yield* Layer.buildWithScope(Readiness.around(ServerLive), scope)
        assert.strictEqual(yield* yield* begin, "keep-alive")
        const earlier = yield* begin
        const closing = yield* Effect.forkChild(Scope.close(scope, Exit.void))
        yield* TestClock.adjust("1 second")
        assert.deepStrictEqual([yield* earlier, yield* yield* begin], ["close", "close"])
        yield* TestClock.adjust("2 seconds")
        yield* Fiber.join(closing)
        assert.strictEqual(yield* yield* begin, "keep-alive")
      })
  )

  it.effect.each([
    [undefined, 3_000],
    ["10 seconds", 10_000]
  ] as const)("is ready after its start, and unready for drainDelay before it closes (%s)", ([drainDelay, millis]) =>
    Effect.gen(function* () {
      const scope = yield* Scope.make()
      const services = yield* Layer.buildWithScope(Readiness.around(ServerLive, { drainDelay }), scope)
      const { atStart, state } = Context.get(services, Server)
      assert.deepStrictEqual([atStart, yield* state], [false, "ready"])
      const closing = yield* Effect.forkChild(Scope.close(scope, Exit.void), { startImmediately: true })
      yield* TestClock.adjust(millis - 1)
      assert.strictEqual(yield* state, "draining")
      yield* TestClock.adjust(1)
      yield* Fiber.join(closing)
      assert.strictEqual(yield* state, "closed")
    })
  )

  it.effect("begins to drain a whole drainDelay before it closes", () =>
    Effect.gen(function* () {
      const scope = yield* Scope.make()
      const server = Layer.merge(ServerLive, Layer.effectContext(Effect.context<Readiness.Readiness>()))
      const services = yield* Layer.buildWithScope(Readiness.around(server), scope)
      const stateThen = Effect.provide(
        Effect.andThen(Readiness.draining, Context.get(services, Server).state),
        services
      )
      const waiting = yield* Effect.forkChild(stateThen)
      yield* TestClock.adjust("1 hour")
      assert.isUndefined(waiting.pollUnsafe())
      yield* Effect.forkChild(Scope.close(scope, Exit.void))
      assert.deepStrictEqual([yield* Fiber.join(waiting), yield* stateThen], ["draining", "draining"])
      yield* TestClock.adjust("3 seconds")
    })
  )

  it.live("sends all of a response that the app has ended, but a slow client hasn't read yet", () =>
    Effect.gen(function* () {
      const body = "x".repeat(30_000_000)
      const http = createServer((_, response) => response.end(body))
      const listening = Effect.acquireRelease(
        Effect.promise(() => once(http.listen(0, "127.0.0.1"), "listening")),
        () => Effect.sync(() => http.close())
      )
      const request = Effect.promise(() =>
        once(get({ agent: false, host: "127.0.0.1", port: (http.address() as AddressInfo).port }), "response")
      )
      const [download] = yield* Effect.provide(
        request,
        Readiness.around(Layer.effectDiscard(listening), { drainDelay: 0 })
      )
      assert.strictEqual((yield* Effect.promise(() => text(download))).length, body.length)
    })
  )

  it.effect("fails without a delay if it cannot start", () =>
    Effect.gen(function* () {
      const failing = Readiness.around(Layer.effectDiscard(Effect.fail("the port is in use")))
      assert.strictEqual(yield* Effect.flip(Effect.scoped(Layer.build(failing))), "the port is in use")
    })
  )

  it.effect.each([Infinity, -1, "soon"])("does not start with the invalid drainDelay %s", (drainDelay) =>
    Effect.gen(function* () {
      const wrong = Readiness.around(ServerLive, { drainDelay: drainDelay as number })
      const { message } = yield* Effect.flip(Layer.build(wrong))
      assert.match(message, /^option "drainDelay" is .*: expected a finite duration/)
    })
  )
})
