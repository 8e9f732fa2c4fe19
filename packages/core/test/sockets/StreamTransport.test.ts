import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import * as StreamTransport from "@gc/core/StreamTransport"
import * as Transport from "@gc/core/Transport"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Redacted from "effect/Redacted"
import * as Scope from "effect/Scope"
import { mkdtempSync, rmSync } from "node:fs"
import * as net from "node:net"
import { tmpdir } from "node:os"
import { join } from "node:path"
import * as tls from "node:tls"
import { bind } from "../../src/sockets/internal/incoming.ts"

const plain: Transport.LinkSecurity = { mode: "plain", psks: [], allowPlaintext: false }
const psk: Transport.LinkSecurity = {
  mode: "psk",
  psks: [{ identity: "test", key: Redacted.make(new Uint8Array(32).fill(7)) }],
  allowPlaintext: false
}

const local = { host: "127.0.0.1", port: 0 }

const makers = {
  serve: (options: net.ServerOpts) => net.createServer(options),
  connect: (options: net.TcpNetConnectOpts) => net.connect(options)
}

const tlsMakers = {
  ...makers,
  createContext: tls.createSecureContext,
  serveTls: (options: tls.TlsOptions) => tls.createServer(options),
  connectTls: (options: tls.ConnectionOptions) => tls.connect(options),
  tlsOf: (socket: net.Socket) => (socket instanceof tls.TLSSocket ? socket : undefined)
}

const names = { name: "test", plain: "test", encrypted: "tests", alpn: "test/1" }

const reasonOf = <A>(effect: Effect.Effect<A, Transport.TransportError, Scope.Scope>) =>
  Effect.map(Effect.flip(Effect.scoped(effect)), (error) => error.reason)

const addressOf = ({ addresses: [address] }: Transport.Listener): Address.Address => {
  assert.isDefined(address)
  return address
}

/** Sends a frame through a new connection, and returns the listener's address. */
const roundTrip = Effect.fnUntraced(function* (
  transport: Transport.Transport["Service"],
  security: Transport.LinkSecurity
) {
  const listener = yield* transport.listen(security)
  const near = yield* transport.dial(addressOf(listener), security)
  const far = yield* listener.accept
  yield* near.send([Uint8Array.of(1, 2, 3)])
  assert.deepStrictEqual(yield* far.receive, [Uint8Array.of(1, 2, 3)])
  return addressOf(listener)
})

describe("a stream transport without factories for TLS sockets", () => {
  const transport = StreamTransport.make({ name: "test", plain: "test", makers })(local)

  it.live("connects in plain mode", () =>
    Effect.gen(function* () {
      assert.deepStrictEqual(transport.protocols, ["test"])
      assert.strictEqual((yield* roundTrip(transport, plain)).protocol, "test")
    })
  )

  it.live("gives each address of a host name a quarter of connectTimeout", () =>
    Effect.gen(function* () {
      const timeouts: Array<number | undefined> = []
      const connect = (options: net.TcpNetConnectOpts) => {
        timeouts.push(options.autoSelectFamilyAttemptTimeout)
        return net.connect(options)
      }
      const make = StreamTransport.make({ name: "test", plain: "test", makers: { ...makers, connect } })
      yield* roundTrip(make({ ...local, connectTimeout: "8 seconds" }), plain)
      assert.deepStrictEqual(timeouts, [2_000])
    })
  )

  it.live("fails with the remedy in other modes", () =>
    Effect.gen(function* () {
      const address = Address.make("test", "127.0.0.1", 1)
      for (const mode of ["psk", "mtls"] as const) {
        for (const use of [transport.listen({ ...psk, mode }), transport.dial(address, { ...psk, mode })]) {
          const reason = yield* reasonOf<unknown>(use)
          assert(reason._tag === "SecurityFailed")
          assert.strictEqual(
            reason.detail,
            `test does not support the ${mode} mode; set its security option to "plain"`
          )
        }
      }
    })
  )
})

describe("a stream transport with factories for TLS sockets", () => {
  const make = StreamTransport.make({ ...names, makers: tlsMakers })

  it.live("advertises the protocol of the mode, and dials both with TLS", () =>
    Effect.gen(function* () {
      const transport = make(local)
      assert.deepStrictEqual(transport.protocols, ["tests", "test"])
      assert.strictEqual((yield* roundTrip(transport, plain)).protocol, "test")
      assert.strictEqual((yield* roundTrip(transport, psk)).protocol, "tests")
      const listener = yield* transport.listen(psk)
      const weaker = { ...addressOf(listener), protocol: "test" }
      assert.strictEqual((yield* transport.dial(weaker, psk)).proof._tag, "Psk")
      const encrypted = yield* reasonOf(transport.dial(addressOf(listener), plain))
      assert(encrypted._tag === "ProtocolUnsupported")
      assert.deepStrictEqual(encrypted.supported, ["test"])
    })
  )

  it.live("fails to listen and to dial if a maker throws", () =>
    Effect.gen(function* () {
      const failing = (): never => {
        throw new Error("no sockets today")
      }
      const broken = StreamTransport.make({
        ...names,
        makers: { ...tlsMakers, serve: failing, serveTls: failing, connect: failing }
      })(local)
      const inPlain = yield* reasonOf(broken.listen(plain))
      assert(inPlain._tag === "TransportFailed")
      assert.strictEqual(inPlain.detail, "no sockets today")
      const dialed = yield* reasonOf(broken.dial(Address.make("test", "127.0.0.1", 1), plain))
      assert(dialed._tag === "TransportFailed")
      assert.strictEqual(dialed.detail, "no sockets today")
      const inPsk = yield* reasonOf(broken.listen(psk))
      assert(inPsk._tag === "SecurityFailed")
      assert.include(inPsk.detail, "no sockets today")
    })
  )
})

describe("a transport with its own bind", () => {
  it.live("binds to the host and port of the options, and advertises the port that bind returns", () =>
    Effect.gen(function* () {
      const wanted: Array<unknown> = []
      const make = StreamTransport.make({
        name: "test",
        plain: "test",
        makers,
        bind: (server: net.Server, host, port) => {
          wanted.push([host, port])
          return Effect.as(bind(server, host, 0), 4371)
        }
      })
      const listener = yield* make({ host: "127.0.0.1", port: 4372 }).listen(plain)
      assert.deepStrictEqual(wanted, [["127.0.0.1", 4372]])
      assert.strictEqual(Address.format(addressOf(listener)), "test://127.0.0.1:4371")
    })
  )

  it.live("fails with the reason of bind, and closes the server", () =>
    Effect.gen(function* () {
      const servers: Array<net.Server> = []
      const make = StreamTransport.make({
        name: "test",
        plain: "test",
        makers,
        bind: (server: net.Server, host, port) => {
          servers.push(server)
          return Effect.andThen(bind(server, host, port), Effect.fail(new Transport.AddressUnavailable({})))
        }
      })
      assert.strictEqual((yield* reasonOf(make(local).listen(plain)))._tag, "AddressUnavailable")
      assert.deepStrictEqual(
        servers.map((server) => server.listening),
        [false]
      )
    })
  )

  it.live("closes a server that begins to listen after bind was interrupted", () =>
    Effect.gen(function* () {
      const servers: Array<net.Server> = []
      const make = StreamTransport.make({
        name: "test",
        plain: "test",
        makers,
        // The name is looked up first, so the server listens only after this call.
        bind: (server: net.Server) => {
          servers.push(server.listen(0, "localhost"))
          return Effect.never
        }
      })
      const listening = yield* Effect.forkChild(make(local).listen(plain), { startImmediately: true })
      const [server] = servers
      assert.isDefined(server)
      const closed = new Promise<void>((resolve) => server.once("close", resolve))
      yield* Fiber.interrupt(listening)
      yield* Effect.promise(() => closed)
      assert.isFalse(server.listening)
    })
  )

  it.live("has plain mode only on a Unix socket", () =>
    Effect.gen(function* () {
      const folder = mkdtempSync(join(tmpdir(), "gc-"))
      yield* Effect.addFinalizer(() => Effect.sync(() => rmSync(folder, { recursive: true, force: true })))
      const path = join(folder, "socket")
      const transport = StreamTransport.make({
        ...names,
        makers: { ...tlsMakers, connect: () => net.connect(path) },
        bind: (server: net.Server) =>
          Effect.callback((resume) => void server.listen(path, () => resume(Effect.succeed(1))))
      })(local)
      yield* Effect.scoped(roundTrip(transport, plain))
      const reason = yield* reasonOf(transport.listen(psk))
      assert(reason._tag === "SecurityFailed")
      assert.strictEqual(
        reason.detail,
        'a Unix socket does not support the psk mode; set its security option to "plain"'
      )
    })
  )
})

describe("a dial that is interrupted at once", () => {
  it.live("opens no socket", () =>
    Effect.gen(function* () {
      let opened = 0
      const connect = (options: net.TcpNetConnectOpts) => {
        opened++
        return net.connect(options)
      }
      const transport = StreamTransport.make({ name: "test", plain: "test", makers: { ...makers, connect } })(local)
      const address = addressOf(yield* transport.listen(plain))
      const scope = yield* Scope.make()
      const dialing = yield* Effect.forkChild(Scope.provide(transport.dial(address, plain), scope), {
        startImmediately: true
      })
      yield* Fiber.interrupt(dialing)
      assert.strictEqual(opened, 0)
      yield* Scope.close(scope, Exit.void)
    })
  )
})

describe("invalid options", () => {
  it.live("fail listen and dial with the name of the option", () =>
    Effect.gen(function* () {
      const transport = StreamTransport.make({ ...names, makers: tlsMakers })({ host: "rosa", port: 70_000 })
      const address = Address.make("test", "127.0.0.1", 1)
      for (const use of [transport.listen(plain), transport.dial(address, plain)]) {
        const error = yield* Effect.flip(Effect.scoped<unknown, Transport.TransportError, Scope.Scope>(use))
        assert.strictEqual(error.address, "test://rosa:70000")
        assert(error.reason._tag === "TransportFailed")
        assert.match(error.reason.detail, /port.* is 70000/)
      }
    })
  )
})
