import { assert, describe, it } from "@effect/vitest"
import { runningTime } from "@gc/harness/pause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Scope from "effect/Scope"
import { until, addressOf, receiveFrames, reasonOf, numbered, assertSameFrames, openSockets } from "./support.ts"
import { plain, local } from "./security.ts"
import { pair, rawClient, rawPair, rawServer } from "./peers.ts"
import type { TransportUnderTest } from "./transportUnderTest.ts"

export const closing = (subject: TransportUnderTest): void => {
  /** Closes a scope. Returns the milliseconds that it took. */
  const closing = (scope: Scope.Closeable): Effect.Effect<number> =>
    Effect.suspend(() => {
      const start = runningTime()
      return Effect.map(Scope.close(scope, Exit.void), () => runningTime() - start)
    })

  /** Opens a connection in a scope of its own. */
  const dialed = Effect.fnUntraced(function* (address: Parameters<ReturnType<typeof subject.make>["dial"]>[0]) {
    const scope = yield* Scope.make()
    const connection = yield* Scope.provide(subject.make(local).dial(address, plain), scope)
    return { scope, connection }
  })

  describe("closing a connection", () => {
    it.live("passes the sent frames to the peer, and then Closed", () =>
      Effect.gen(function* () {
        const listener = yield* subject.make(local).listen(plain)
        const { scope, connection } = yield* dialed(addressOf(listener))
        const server = yield* listener.accept
        yield* connection.send([numbered(1, 10), numbered(2, 20)])
        assert.isBelow(yield* closing(scope), 900)
        assertSameFrames(yield* receiveFrames(server, 2), [numbered(1, 10), numbered(2, 20)])
        assert.strictEqual((yield* reasonOf(server.receive))._tag, "Closed")
        assert.strictEqual((yield* reasonOf(server.receive))._tag, "Closed")
        assert.strictEqual((yield* reasonOf(server.send([numbered(1, 1)])))._tag, "Closed")
      })
    )

    it.live("sends all accepted frames first", () =>
      Effect.gen(function* () {
        const listener = yield* subject.make(local).listen(plain)
        const { scope, connection } = yield* dialed(addressOf(listener))
        const server = yield* listener.accept
        server.limitFrames(65_536)
        const frames = Array.from({ length: 100 }, (_, number) => numbered(number, 50_000))
        const received = yield* Effect.forkChild(receiveFrames(server, frames.length))
        for (const frame of frames) yield* connection.send([frame])
        yield* closing(scope)
        assertSameFrames(yield* Fiber.join(received), frames)
      })
    )

    it.live("takes milliseconds while the peer keeps sending", () =>
      Effect.gen(function* () {
        const listener = yield* subject.make(local).listen(plain)
        const { scope, connection } = yield* dialed(addressOf(listener))
        const server = yield* listener.accept
        const sender = yield* Effect.forkChild(reasonOf(Effect.forever(server.send([new Uint8Array(30_000)]))))
        yield* until(() => connection.bytesReceived() > 200_000)
        assert.isBelow(yield* closing(scope), 900)
        assert.strictEqual((yield* Fiber.join(sender))._tag, "Closed")
      })
    )

    it.live("takes a second if the peer never reads", () =>
      Effect.gen(function* () {
        const { scope, connection } = yield* dialed(yield* rawServer(subject, ({ socket }) => socket.pause()))
        yield* Effect.forkChild(Effect.ignore(Effect.forever(connection.send([new Uint8Array(60_000)]))), {
          startImmediately: true
        })
        const began = performance.now()
        assert.isBelow(yield* closing(scope), 2500)
        assert.isAtLeast(performance.now() - began, 900)
      })
    )

    it.live("fails waiting and later calls with Closed", () =>
      Effect.gen(function* () {
        const address = yield* rawServer(subject, ({ socket }) => socket.pause())
        const { scope, connection } = yield* dialed(address)
        const receiving = yield* Effect.forkChild(reasonOf(connection.receive), { startImmediately: true })
        const sending = yield* Effect.forkChild(reasonOf(Effect.forever(connection.send([new Uint8Array(60_000)]))), {
          startImmediately: true
        })
        yield* Effect.forkChild(closing(scope), { startImmediately: true })
        assert.strictEqual((yield* Fiber.join(receiving))._tag, "Closed")
        assert.strictEqual((yield* Fiber.join(sending))._tag, "Closed")
        assert.strictEqual((yield* reasonOf(connection.receive))._tag, "Closed")
        assert.strictEqual((yield* reasonOf(connection.send([numbered(1, 1)])))._tag, "Closed")
      })
    )

    it.live("fails receive with Reset and send with Closed if the peer resets it", () =>
      Effect.gen(function* () {
        const { raw, server } = yield* rawPair(subject)
        const receiving = yield* Effect.forkChild(reasonOf(server.receive), { startImmediately: true })
        raw.socket.resetAndDestroy()
        const reason = yield* Fiber.join(receiving)
        assert(reason._tag === "Reset" && reason.code === "ECONNRESET")
        assert.strictEqual((yield* reasonOf(server.receive))._tag, "Reset")
        assert.strictEqual((yield* reasonOf(server.send([numbered(1, 1)])))._tag, "Closed")
      })
    )

    it.live("fails a waiting send if the peer resets it", () =>
      Effect.gen(function* () {
        const { raw, server } = yield* rawPair(subject)
        const sending = yield* Effect.forkChild(reasonOf(Effect.forever(server.send([new Uint8Array(60_000)]))), {
          startImmediately: true
        })
        raw.socket.resetAndDestroy()
        assert.strictEqual((yield* Fiber.join(sending))._tag, "Closed")
      })
    )
  })

  describe("closing a listener", () => {
    it.live("closes connections that were not accepted at once", () =>
      Effect.gen(function* () {
        const scope = yield* Scope.make()
        const listener = yield* Scope.provide(subject.make(local).listen(plain), scope)
        const raws = yield* Effect.all([1, 2, 3].map(() => rawClient(subject, addressOf(listener))))
        for (const raw of raws) raw.stream.resume().write(new Uint8Array(100_000))
        assert.isBelow(yield* closing(scope), 900)
        yield* until(() => raws.every((raw) => raw.socket.closed))
        const refused = yield* reasonOf(subject.make(local).dial(addressOf(listener), plain))
        assert.strictEqual(refused._tag, "Refused")
      })
    )

    it.live("keeps accepted connections open", () =>
      Effect.gen(function* () {
        const scope = yield* Scope.make()
        const listener = yield* Scope.provide(subject.make(local).listen(plain), scope)
        const client = yield* subject.make(local).dial(addressOf(listener), plain)
        const server = yield* listener.accept
        assert.isBelow(yield* closing(scope), 900)
        yield* client.send([numbered(1, 9)])
        assertSameFrames(yield* server.receive, [numbered(1, 9)])
      })
    )

    it.live("takes about a second with a stalled connection in the same scope", () =>
      Effect.gen(function* () {
        const scope = yield* Scope.make()
        const listener = yield* Scope.provide(subject.make(local).listen(plain), scope)
        yield* rawClient(subject, addressOf(listener))
        const server = yield* Scope.provide(listener.accept, scope)
        yield* Effect.forkChild(Effect.ignore(Effect.forever(server.send([new Uint8Array(60_000)]))), {
          startImmediately: true
        })
        assert.isBelow(yield* closing(scope), 2500)
        assert.strictEqual((yield* reasonOf(Effect.scoped(listener.accept)))._tag, "Closed")
      })
    )

    it.live("fails a waiting accept with Closed", () =>
      Effect.gen(function* () {
        const scope = yield* Scope.make()
        const listener = yield* Scope.provide(subject.make(local).listen(plain), scope)
        const waiting = yield* Effect.forkChild(reasonOf(listener.accept), { startImmediately: true })
        yield* closing(scope)
        assert.strictEqual((yield* Fiber.join(waiting))._tag, "Closed")
      })
    )

    it.live("leaves no socket open if its connections are closed too", () =>
      Effect.gen(function* () {
        const before = openSockets()
        yield* Effect.scoped(Effect.andThen(pair(subject), ({ client }) => client.send([numbered(1, 10)])))
        yield* until(() => openSockets() <= before)
      })
    )
  })
}
