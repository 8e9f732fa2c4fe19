import { assert, describe, it } from "@effect/vitest"
import { Daemon } from "@gc/discovery-epmd"
import * as Client from "@gc/discovery-epmd/unstable/Client"
import type { Options as DaemonOptions } from "../src/Daemon.ts"
import { until } from "@gc/harness/until"
import * as ConfigProvider from "effect/ConfigProvider"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Result from "effect/Result"
import * as Scope from "effect/Scope"
import { connect, type Socket } from "node:net"
import { respond } from "../src/internal/daemon/respond.ts"
import { Table } from "../src/internal/daemon/table.ts"
import { frame, registerNames, observe, rows } from "./behaviour.ts"
import { codeOf } from "./context.ts"
import { entryOf } from "./fakeEpmd.ts"
import { namesAt } from "./processes.ts"

const host = "127.0.0.1"

interface IdleConnection {
  readonly socket: Socket
  readonly isClosed: () => boolean
}

/** Opens a connection without sending anything. */
const open = (port: number) =>
  Effect.acquireRelease(
    Effect.callback<IdleConnection>((resume) => {
      const socket = connect({ host, port })
      let isClosed = false
      socket.on("error", () => {})
      socket.on("close", () => {
        isClosed = true
      })
      socket.on("connect", () => resume(Effect.succeed({ socket, isClosed: () => isClosed })))
      socket.resume()
    }),
    ({ socket }) => Effect.sync(() => socket.destroy())
  )

describe("the daemon", () => {
  it.live(`behaves like Erlang's epmd for each of ${rows.length} requests`, () =>
    Effect.gen(function* () {
      const { port } = yield* Daemon.serve({ host, port: 0 })
      yield* registerNames(port)
      for (const row of rows) assert.strictEqual(yield* observe(port, row), row.expected, row.name)
    })
  )

  it.live("stops on KILL while no names are registered", () =>
    Effect.gen(function* () {
      const daemon = yield* Daemon.serve({ host, port: 0 })
      const killed = yield* Effect.forkChild(daemon.killed)
      const { socket } = yield* open(daemon.port)
      const received: Array<string> = []
      socket.on("data", (chunk) => received.push(String(chunk)))
      socket.write(frame("k"))
      yield* Fiber.join(killed)
      yield* until("its response", () => received.join("") === "OK")
      yield* until("it has stopped", () => Effect.map(namesAt(daemon.port), (names) => names === "none"))
    })
  )

  it.live("closes idle connections, but not registrations", () =>
    Effect.gen(function* () {
      const { port } = yield* Daemon.serve({ host, port: 0, idleTimeout: "1 second" })
      yield* Client.register({ name: "a", port: 1 }, host, { port })
      const silent = yield* open(port)
      yield* until("it is closed", silent.isClosed)
      const again = yield* open(port)
      yield* until("it is closed, too", again.isClosed)
      assert.strictEqual(yield* namesAt(port), "a")
    })
  )

  it.live("closes the oldest connection without a registration when it is full", () =>
    Effect.gen(function* () {
      const { port } = yield* Daemon.serve({ host, port: 0, maxConnections: 3 })
      yield* Client.register({ name: "a", port: 1 }, host, { port })
      const first = yield* open(port)
      const second = yield* open(port)
      const third = yield* open(port)
      yield* until("the first is closed", first.isClosed)
      assert.isFalse(second.isClosed() || third.isClosed())
      assert.strictEqual(yield* namesAt(port), "a")
      yield* Client.register({ name: "b", port: 1 }, host, { port })
      yield* until("the second is closed", second.isClosed)
    })
  )

  it.live("reserves connections for queries", () =>
    Effect.gen(function* () {
      const { port } = yield* Daemon.serve({ host, port: 0, maxConnections: 3 })
      for (const name of ["a", "b"]) yield* Client.register({ name, port: 1 }, host, { port })
      const error = yield* Effect.flip(Effect.scoped(Client.register({ name: "c", port: 1 }, host, { port })))
      assert.strictEqual(error.reason._tag, "NameTaken")
      assert.strictEqual(yield* namesAt(port), "a b")
    })
  )

  it.live("refuses more than maxNames names", () =>
    Effect.gen(function* () {
      const { port } = yield* Daemon.serve({ host, port: 0, maxNames: 2 })
      for (const name of ["a", "b"]) yield* Client.register({ name, port: 1 }, host, { port })
      const error = yield* Effect.flip(Effect.scoped(Client.register({ name: "c", port: 1 }, host, { port })))
      assert.strictEqual(error.reason._tag, "NameTaken")
      assert.strictEqual(yield* namesAt(port), "a b")
    })
  )

  it.live("accepts 500 registrations at the same time, and lists them", () =>
    Effect.gen(function* () {
      const daemon = yield* Daemon.serve({ host, port: 0 })
      yield* Effect.forEach(
        Array.from({ length: 500 }, (_, index) => `n${index}`),
        (name) => Client.register({ name, port: 1 }, host, { port: daemon.port, timeout: "20 seconds" }),
        { concurrency: 100 }
      )
      assert.strictEqual(yield* daemon.names, 500)
      assert.lengthOf(yield* Client.names(host, { port: daemon.port }), 500)
    })
  )

  it.live("fails if another daemon has its port, and frees its port when it stops", () =>
    Effect.gen(function* () {
      const scope = yield* Scope.make()
      const { port } = yield* Scope.provide(Daemon.serve({ host, port: 0 }), scope)
      const error = yield* Effect.flip(Daemon.serve({ host, port }))
      assert.strictEqual(codeOf(error), "BindFailed EADDRINUSE")
      const stuck = yield* open(port)
      yield* Scope.close(scope, Exit.void)
      yield* until("its connections are closed", stuck.isClosed)
      yield* Daemon.serve({ host, port })
    })
  )

  it.live("also listens on ::1, which Erlang nodes use", () =>
    Effect.gen(function* () {
      const { port } = yield* Daemon.serve({ host, port: 0 })
      yield* Client.register({ name: "a", port: 1 }, "::1", { port })
      assert.strictEqual(yield* namesAt(port), "a")
    })
  )

  it.live("always listens on 127.0.0.1, whatever its host is", () =>
    Effect.gen(function* () {
      for (const each of ["127.0.0.2", "0.0.0.0"]) {
        const { port } = yield* Daemon.serve({ host: each, port: 0 })
        yield* Client.register({ name: "a", port: 1 }, host, { port })
        assert.deepStrictEqual(yield* Client.names("127.0.0.2", { port }), [{ name: "a", port: 1 }])
      }
      const error = yield* Effect.flip(Daemon.serve({ host: "192.0.2.1", port: 0 }))
      assert.strictEqual(codeOf(error), "BindFailed EADDRNOTAVAIL")
    })
  )
})

describe("ERL_EPMD_ADDRESS", () => {
  const serveWith = (addresses: string, options: DaemonOptions = {}) =>
    Effect.provide(
      Daemon.serve({ port: 0, ...options }),
      ConfigProvider.layer(ConfigProvider.fromEnv({ env: { ERL_EPMD_ADDRESS: addresses } }))
    )
  const reached = (port: number) =>
    Effect.filter(["127.0.0.1", "127.0.0.2", "127.0.0.3", "127.0.0.4"], (address) =>
      Effect.map(Effect.result(Client.names(address, { port })), Result.isSuccess)
    )

  it.live(
    "makes the daemon listen only on those addresses and loopback, even after an Erlang node has registered",
    () =>
      Effect.gen(function* () {
        const { port } = yield* serveWith("127.0.0.2, 127.0.0.3")
        yield* Client.register({ name: "erlang", port: 1 }, host, { port })
        assert.deepStrictEqual(yield* reached(port), ["127.0.0.1", "127.0.0.2", "127.0.0.3"])
        const only = yield* serveWith("127.0.0.1")
        assert.deepStrictEqual(yield* reached(only.port), ["127.0.0.1"])
      })
  )

  it.live("is ignored if it contains no address, or if the `host` option is set", () =>
    Effect.gen(function* () {
      assert.deepStrictEqual(yield* reached((yield* serveWith(" , ")).port), ["127.0.0.1"])
      const { port } = yield* serveWith("rosa", { host: "127.0.0.4" })
      assert.deepStrictEqual(yield* reached(port), ["127.0.0.1", "127.0.0.4"])
    })
  )

  it.live("is refused if it is not a list of IP addresses", () =>
    Effect.gen(function* () {
      const { message } = yield* Effect.flip(serveWith("127.0.0.1,rosa"))
      assert.include(message, 'option "ERL_EPMD_ADDRESS" is "127.0.0.1,rosa": expected IP addresses')
    })
  )
})

describe("a client on another host", () => {
  it("can list and query names, but not register, dump or kill", () => {
    const table = new Table(10, 1)
    const responseTo = (request: Parameters<typeof respond>[2], isLocal: boolean) =>
      respond(table, 4369, request, { handle: 1, isLocal })?.bytes.toString("hex")
    const register = { _tag: "Alive2", entry: entryOf("a", 1) } as const
    assert.isUndefined(responseTo(register, false))
    assert.isUndefined(responseTo({ _tag: "Kill" }, false))
    assert.isUndefined(responseTo({ _tag: "Dump" }, false))
    assert.strictEqual(responseTo(register, true), "760000000002")
    assert.strictEqual(
      responseTo({ _tag: "Names" }, false),
      "00001111" + Buffer.from("name a at port 1\n").toString("hex")
    )
    assert.match(responseTo({ _tag: "PortPlease2", name: "a" }, false) ?? "", /^7700/)
  })
})
