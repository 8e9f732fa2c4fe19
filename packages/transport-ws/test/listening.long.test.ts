import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import type * as Transport from "@gc/core/Transport"
import { untilCounted } from "@gc/transport-tests/support"
import * as Ws from "@gc/transport-ws"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Scope from "effect/Scope"
import {
  addressOf,
  app,
  ask,
  asking,
  assertSameFrames,
  counted,
  errorOf,
  local,
  mtls,
  node,
  numbered,
  onWire,
  pair,
  plain,
  portOf,
  psk,
  rawClient,
  rawSocket,
  reasonOf,
  serving,
  until,
  withOwnMetrics
} from "./support.ts"

const allowed: Transport.LinkSecurity = { ...plain, allowPlaintext: true }

describe("a listener's address", () => {
  it.live("has the real port, the path and the protocol of the mode", () =>
    Effect.gen(function* () {
      for (const [options, security, protocol] of [
        [local, plain, "ws"],
        [local, psk, "wss"],
        [node("node-a"), mtls, "wss"],
        [node("node-a"), plain, "wss"]
      ] as const) {
        const address = addressOf(yield* Ws.make({ ...options, path: "/a/b" }).listen(security))
        assert.match(Address.format(address), new RegExp(`^${protocol}://127\\.0\\.0\\.1:[1-9]\\d*/a/b$`))
      }
    })
  )

  it.live("comes from the advertise option, with a missing port, protocol or path filled in", () =>
    Effect.gen(function* () {
      const cases: ReadonlyArray<readonly [advertise: string, expected: RegExp]> = [
        ["node-a.example", /^ws:\/\/node-a\.example:[1-9]\d*\/gc$/],
        ["192.0.2.7:4999", /^ws:\/\/192\.0\.2\.7:4999\/gc$/],
        ["[2001:db8::1]:4999", /^ws:\/\/\[2001:db8::1\]:4999\/gc$/],
        ["wss://gc.example.org", /^wss:\/\/gc\.example\.org:443\/gc$/],
        ["ws://gc.example.org/", /^ws:\/\/gc\.example\.org:80\/gc$/],
        ["wss://gc.example.org:8443/nodes/a", /^wss:\/\/gc\.example\.org:8443\/nodes\/a$/]
      ]
      for (const [advertise, expected] of cases) {
        assert.match(Address.format(addressOf(yield* Ws.make({ ...local, advertise }).listen(plain))), expected)
      }
    })
  )

  it.live("is rejected if advertise is a wildcard, malformed, or less secure than the node's mode", () =>
    Effect.gen(function* () {
      for (const advertise of ["0.0.0.0", "ws://[::]:1/gc", "wss://h:0/gc", "http://h/gc", "ws://h/gc?x=1", ""]) {
        const reason = yield* reasonOf(Ws.make({ ...local, advertise }).listen(plain))
        assert(reason._tag === "TransportFailed", advertise)
        assert.include(reason.detail, `option "advertise" is "${advertise}"`)
      }
      const weak = yield* reasonOf(Ws.make({ ...local, advertise: "ws://h/gc" }).listen(psk))
      assert(weak._tag === "TransportFailed")
      assert.include(weak.detail, 'expected wss://, because security is "psk"')
    })
  )

  it.live("is loopback in plain mode, unless allowPlaintext is set", () =>
    Effect.gen(function* () {
      assert.strictEqual(addressOf(yield* Ws.make({ port: 0 }).listen(plain)).host, "127.0.0.1")
      for (const options of [{ host: "0.0.0.0" }, { host: "0.0.0.0", tls: node("node-a").tls }]) {
        assert.strictEqual(
          (yield* reasonOf(Ws.make({ port: 0, ...options }).listen(plain)))._tag,
          "PlaintextRefused",
          "also with a certificate, which authenticates the server only"
        )
        assert.isTrue(Address.isDialable(addressOf(yield* Ws.make({ port: 0, ...options }).listen(allowed))))
      }
    })
  )

  it.live("fails listen with AddressInUse if it is taken, and with AddressUnavailable if it is not local", () =>
    Effect.gen(function* () {
      const { port } = addressOf(yield* Ws.make(local).listen(plain))
      assert.strictEqual((yield* reasonOf(Ws.make({ ...local, port }).listen(plain)))._tag, "AddressInUse")
      const foreign = Ws.make({ host: "192.0.2.1", port: 0 })
      assert.strictEqual((yield* reasonOf(foreign.listen(allowed)))._tag, "AddressUnavailable")
    })
  )
})

describe("an HTTP request", () => {
  const refusals: ReadonlyArray<
    readonly [what: string, path: string, headers: Record<string, string | undefined>, status: number]
  > = [
    ["whose Upgrade header was removed", "/gc", { Upgrade: undefined, Connection: undefined }, 426],
    ["for another path", "/other", {}, 404],
    ["with an origin", "/gc", { Origin: "https://evil.example" }, 403],
    ["with an allowed origin", "/gc?x=1", { Origin: "https://app.example" }, 101],
    ["without a subprotocol", "/gc", { "Sec-WebSocket-Protocol": undefined }, 400],
    ["for another subprotocol", "/gc", { "Sec-WebSocket-Protocol": "gc.2, chat" }, 400],
    ["for several subprotocols", "/gc", { "Sec-WebSocket-Protocol": "chat, gc.1" }, 101],
    ["with an invalid key", "/gc", { "Sec-WebSocket-Key": "short" }, 400],
    ["of another version", "/gc", { "Sec-WebSocket-Version": "7" }, 400],
    ["for another upgrade", "/gc", { Upgrade: "h2c" }, 400],
    ["with a long header", "/gc", { "X-Long": "x".repeat(9000) }, 431]
  ]

  for (const [what, path, changes, status] of refusals) {
    it.live(`gets the status ${status} if it is one ${what}`, () =>
      withOwnMetrics(
        Effect.gen(function* () {
          const listener = yield* Ws.make({ ...local, allowedOrigins: ["https://app.example"] }).listen(plain)
          const headers = Object.fromEntries(Object.entries({ ...asking, ...changes }).filter(([, value]) => value))
          assert.strictEqual((yield* ask(addressOf(listener).port, path, headers)).status, status)
          if (status !== 101) {
            yield* untilCounted("gc_ws_dropped_connections_total", 1)
            assert.strictEqual(yield* counted("gc_ws_dropped_connections_total"), 1)
          }
        })
      )
    )
  }

  it.live("is dropped if it is incomplete after the timeout, even if the client keeps sending", () =>
    withOwnMetrics(
      Effect.gen(function* () {
        const listener = yield* Ws.make({ ...local, connectTimeout: "200 millis" }).listen(plain)
        const [silent, slow] = [yield* rawSocket(addressOf(listener)), yield* rawSocket(addressOf(listener))]
        silent.resume()
        slow.resume().write("GET /gc HTTP/1.1\r\n")
        yield* Effect.forkChild(
          Effect.forever(
            Effect.andThen(
              Effect.sync(() => slow.writable && slow.write("x: y\r\n")),
              Effect.sleep("20 millis")
            )
          )
        )
        yield* until(() => silent.closed && slow.closed)
        yield* untilCounted("gc_ws_dropped_connections_total", 2, { reason: "handshake" })
      })
    )
  )

  it.live("is evicted while it is incomplete, if a newer connection exceeds maxPending", () =>
    withOwnMetrics(
      Effect.gen(function* () {
        for (const [options, security] of [
          [local, plain],
          [local, psk],
          [node("node-a"), mtls]
        ] as const) {
          const listener = yield* Ws.make({ ...options, maxPending: 4 }).listen(security)
          for (let number = 0; number < 12; number++) yield* rawSocket(addressOf(listener))
          const client = yield* Ws.make(options).dial(addressOf(listener), security)
          const server = yield* listener.accept
          yield* client.send([numbered(1, 9)])
          assertSameFrames(yield* server.receive, [numbered(1, 9)])
        }
        assert.isAtLeast(yield* counted("gc_ws_dropped_connections_total", { reason: "evicted" }), 3 * 8)
      })
    )
  )
})

describe("accept", () => {
  it.live("returns a connection that has ended, with the frames that it sent", () =>
    Effect.gen(function* () {
      const listener = yield* Ws.make(local).listen(plain)
      const raw = yield* rawClient(addressOf(listener))
      raw.send(onWire(numbered(1, 7)))
      raw.close()
      const server = yield* listener.accept
      assertSameFrames(yield* server.receive, [numbered(1, 7)])
      assert.strictEqual((yield* reasonOf(server.receive))._tag, "Closed")
    })
  )

  it.live("skips a connection that has violated the protocol, and counts it as dropped", () =>
    withOwnMetrics(
      Effect.gen(function* () {
        const listener = yield* Ws.make(local).listen(plain)
        const raw = yield* rawClient(addressOf(listener))
        raw.send("text")
        yield* untilCounted("gc_ws_dropped_connections_total", 1, { reason: "cut" })
        const last = yield* rawClient(addressOf(listener))
        last.send(onWire(numbered(1, 3)))
        assertSameFrames(yield* (yield* listener.accept).receive, [numbered(1, 3)])
      })
    )
  )
})

describe("a transport mounted on the app's own HTTP server", () => {
  it.live("leaves the app's requests and other upgrades working", () =>
    Effect.gen(function* () {
      const server = yield* serving(app())
      const mounted = yield* Effect.scoped(
        Effect.gen(function* () {
          const { address } = yield* pair({ server }, plain, {})
          assert.strictEqual(Address.format(address), `ws://127.0.0.1:${portOf(server)}/gc`)
          assert.deepStrictEqual(yield* ask(portOf(server), "/"), { status: 200, text: "hello" })
          const h2c = { Connection: "Upgrade", Upgrade: "h2c" }
          assert.deepStrictEqual(yield* ask(portOf(server), "/", h2c), { status: 200, text: "hello" })
          server.on("upgrade", (request, socket) => {
            if (request.url === "/mine") socket.end("HTTP/1.1 418 Mine\r\nConnection: close\r\n\r\n")
          })
          assert.strictEqual((yield* ask(portOf(server), "/mine", asking)).status, 418)
          assert.strictEqual(
            (yield* ask(portOf(server), "/gc", { ...asking, Origin: "https://a.example" })).status,
            403
          )
          return address
        })
      )
      assert.strictEqual(server.listenerCount("upgrade"), 1, "the program's own")
      server.removeAllListeners("upgrade")
      const refused = yield* reasonOf(Ws.make().dial(mounted, plain))
      assert(refused._tag === "UpgradeRefused" && refused.status === 200)
    })
  )

  it.live("can share the server with another node, as long as their paths differ", () =>
    Effect.gen(function* () {
      const server = yield* serving(app())
      const scope = yield* Scope.make()
      yield* Scope.provide(Ws.make({ server, path: "/a" }).listen(plain), scope)
      const b = yield* Ws.make({ server, path: "/b" }).listen(plain)
      const taken = yield* reasonOf(Ws.make({ server, path: "/a" }).listen(plain))
      assert(taken._tag === "TransportFailed")
      assert.include(taken.detail, "another node already uses the path /a")
      assert.deepStrictEqual(yield* ask(portOf(server), "/c", { Connection: "Upgrade", Upgrade: "h2c" }), {
        status: 200,
        text: "hello"
      })
      yield* Scope.close(scope, Exit.void)
      yield* Ws.make({ server, path: "/a" }).listen(plain)
      yield* Ws.make().dial(addressOf(b), plain)
    })
  )

  it.live("needs allowPlaintext and an advertised port if the server is not listening yet", () =>
    Effect.gen(function* () {
      const server = app()
      assert.strictEqual((yield* reasonOf(Ws.make({ server }).listen(plain)))._tag, "PlaintextRefused")
      for (const advertise of [undefined, "gc.example"]) {
        const error = yield* errorOf(Ws.make({ server, advertise }).listen(allowed))
        assert.include(error.message, "is not listening yet")
      }
      const address = addressOf(yield* Ws.make({ server, advertise: "wss://gc.example/x" }).listen(allowed))
      assert.strictEqual(Address.format(address), "wss://gc.example:443/x")
    })
  )

  it.live("keeps at most maxPending connections that are not accepted", () =>
    withOwnMetrics(
      Effect.gen(function* () {
        const server = yield* serving(app())
        const listener = yield* Ws.make({ server, maxPending: 3 }).listen(plain)
        for (let number = 0; number < 8; number++) yield* rawClient(addressOf(listener))
        assert.strictEqual(yield* counted("gc_ws_dropped_connections_total", { reason: "evicted" }), 5)
      })
    )
  )
})
