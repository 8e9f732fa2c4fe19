/** Runs the examples for crossws and Nitro, with real WebSocket clients. */
import { assert, describe, it } from "@effect/vitest"
import { freePorts } from "@gc/harness/ports"
import type { Started } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import * as Schedule from "effect/Schedule"
import type * as Scope from "effect/Scope"
import { once } from "node:events"
import { createConnection } from "node:net"
import { buildWithNitro } from "./support/nitro.ts"
import { extensions, kill, makeCluster } from "./support/recipes.ts"
import { assertDisconnectsSlowReaders } from "./support/slowReader.ts"

/** A WebSocket client, once its server listens. */
const connect = (port: number, path = "/") =>
  Effect.acquireRelease(
    Effect.callback<{ socket: WebSocket; received: Array<unknown> }, string>((resume) => {
      const socket = new WebSocket(`ws://127.0.0.1:${port}${path}`)
      const received: Array<unknown> = []
      socket.addEventListener("message", ({ data }) => received.push(data))
      socket.addEventListener("open", () => resume(Effect.succeed({ socket, received })))
      socket.addEventListener("error", () => resume(Effect.fail(`no WebSocket server at port ${port}`)))
    }),
    ({ socket }) => Effect.sync(() => socket.close())
  ).pipe(Effect.retry({ schedule: Schedule.spaced("100 millis"), times: 600 }))

/** Checks that a client is disconnected if its message is too large, or if it stops reading here or on the server of `remote`. */
const assertLimitsClients = Effect.fnUntraced(function* (url: string, remote: WebSocket) {
  const { pathname, port } = new URL(url)
  const client = connect(Number(port), pathname)
  const [large, sender, reader] = yield* Effect.all([client, client, client])
  let code = 0
  large.socket.addEventListener("close", (event) => (code = event.code))
  large.socket.send("x".repeat(1_000_001))
  yield* until("the message is rejected or relayed", () => code !== 0 || reader.received.length > 0)
  assert.strictEqual(code, 1009)
  yield* assertDisconnectsSlowReaders([url, remote.url], [reader.socket, remote], (text) => sender.socket.send(text))
})

/** Asks for a WebSocket with a `Host` header that crossws refuses. Returns the socket once the request is sent. */
const sendRefusedUpgrade = Effect.fnUntraced(function* (port: number) {
  const socket = createConnection(port, "127.0.0.1").on("error", () => {})
  yield* Effect.addFinalizer(() => Effect.sync(() => socket.destroy()))
  const request = "GET / HTTP/1.1\r\nHost: [\r\nConnection: upgrade\r\nUpgrade: websocket\r\n\r\n"
  yield* Effect.promise(() => new Promise((resolve) => socket.write(request, resolve)))
  return socket
})

/** The limit for a slow server is reached after `limit` of these messages. One burst stays far below it. */
const floods = [
  { kind: "large", text: "x".repeat(500_000), burst: 4, limit: 64 },
  { kind: "short", text: "x", burst: 1_000, limit: 30_000 }
] as const

/** Checks that a server disconnects its senders while another server is slow, and that it loses no message that it has accepted. */
const assertLimitsSlowServer = Effect.fnUntraced(function* (
  client: ReturnType<typeof connect>,
  startSlowServer: Effect.Effect<Started, never, Scope.Scope>,
  { burst, limit, text }: (typeof floods)[number]
) {
  const [slow, sender, reader] = yield* Effect.all([startSlowServer, client, client])
  yield* until("the servers are linked", () => {
    sender.socket.send("hello")
    return slow.child.stdout.includes("linked")
  })
  sender.socket.send("pause")
  let [code, accepted] = [0, 0]
  sender.socket.addEventListener("close", (event) => (code = event.code))
  reader.socket.addEventListener("message", ({ data }) => (accepted += Number(data === text)))
  // gc's flow control lets some messages through before the first one has to wait.
  for (let sent = burst; sent <= 2 * limit; sent += burst) {
    for (let index = 0; index < burst; index++) sender.socket.send(text)
    yield* until("the burst is relayed or rejected", () => code !== 0 || accepted === sent)
    if (code !== 0) break
  }
  assert.strictEqual(code, 1013)

  slow.child.type("continue")
  const tryAgain = Effect.map(client, ({ socket }) => {
    socket.send("report")
    return reader.received.includes("report")
  })
  yield* until("the server accepts messages again", () => tryAgain, { interval: "100 millis" })
  const [, read] = yield* slow.matched(/read (\d+) messages/)
  assert.strictEqual(Number(read), accepted)
  assert.isAbove(accepted, 0.9 * limit)
})

const slowServer = new URL("support/slowServer.mjs", import.meta.url).href

describe.each(extensions)("servers that run ws.%s", (extension) => {
  it.live("relay what a client of crossws publishes once, also after one is killed, and limit their clients", () =>
    Effect.gen(function* () {
      const { start } = yield* makeCluster
      const ports = yield* Effect.promise(() => freePorts(3, "::"))
      const [killed] = yield* Effect.forEach(ports, (port) =>
        start(`../crossws/ws.${extension}`, [], { PORT: String(port) })
      )
      const [a, b, c] = yield* Effect.forEach(ports, (port) => connect(port))
      assert(killed !== undefined && a !== undefined && b !== undefined && c !== undefined)
      yield* until("the servers are linked", () => {
        a.socket.send("from a")
        b.socket.send("from b")
        return b.received.includes("from a") && c.received.includes("from a") && c.received.includes("from b")
      })
      yield* kill(killed)
      b.socket.send("one")
      b.socket.send("two")
      yield* until("the messages arrive", () => c.received.includes("two"))
      c.socket.send("three")
      yield* until("the answer arrives", () => b.received.includes("three"))
      const counted = [b, c].map(({ received }) => received.filter((text) => !String(text).startsWith("from")))
      assert.deepStrictEqual(counted, [["three"], ["one", "two"]])
      yield* assertLimitsClients(b.socket.url, c.socket)
    })
  )

  const startServer = Effect.gen(function* () {
    const { start } = yield* makeCluster
    const [port = 0] = yield* Effect.promise(() => freePorts(1, "::"))
    const server = yield* start(`../crossws/ws.${extension}`, [], { PORT: String(port) })
    return { port, server, start }
  })

  it.live("keep serving after a refused client has reset its connection", () =>
    Effect.gen(function* () {
      const { port, server } = yield* startServer
      const reader = yield* connect(port)
      const patient = yield* sendRefusedUpgrade(port)
      assert.match(String(yield* Effect.promise(() => once(patient, "data"))), /^HTTP\/1\.1 [45]/)

      // While the server is paused, the reset arrives before it can write its refusal.
      server.child.signal("SIGSTOP")
      const impatient = yield* sendRefusedUpgrade(port)
      yield* Effect.promise(() => once(impatient.resetAndDestroy(), "close"))
      server.child.signal("SIGCONT")

      const relay = Effect.gen(function* () {
        const sender = yield* connect(port)
        sender.socket.send("hello")
        yield* until("the message arrives", () => reader.received.includes("hello"))
      })
      yield* Effect.race(relay, server.ended)
      assert.isUndefined(server.child.outcome, server.child.stderr)
    })
  )

  it.live.each(floods)("disconnect a sender of $kind messages while another server is slow", (flood) =>
    Effect.gen(function* () {
      const { port, start } = yield* startServer
      yield* assertLimitsSlowServer(connect(port), start(slowServer, ["crossws"]), flood)
    })
  )
})

describe("two servers that Nitro has built from its recipe", () => {
  it.live("relay a message once to every client but its sender, and limit what a client can make them store", () =>
    Effect.gen(function* () {
      const program = yield* buildWithNitro
      const { start } = yield* makeCluster
      const startServer = Effect.gen(function* () {
        const server = yield* start(program.href, [], { HOST: "127.0.0.1", PORT: "0" })
        const [, port] = yield* server.matched(/127\.0\.0\.1:(\d+)\//)
        return connect(Number(port), "/nitro")
      })
      const [first, second] = yield* Effect.all([startServer, startServer], { concurrency: 2 })
      const [a, b, c] = yield* Effect.all([first, first, second])
      yield* until("the servers are linked", () => {
        a.socket.send("from a")
        c.socket.send("from c")
        return c.received.includes("from a") && a.received.includes("from c") && b.received.includes("from c")
      })
      a.socket.send("one")
      a.socket.send("two")
      yield* until("the messages arrive", () => c.received.includes("two"))
      c.socket.send("three")
      yield* until("the answer arrives", () => [a, b].every(({ received }) => received.includes("three")))
      const counted = [a, b, c].map(({ received }) => received.filter((text) => !String(text).startsWith("from")))
      assert.deepStrictEqual(counted, [["three"], ["one", "two", "three"], ["one", "two"]])
      yield* Effect.scoped(assertLimitsSlowServer(first, start(slowServer, ["chat"]), floods[0]))
      yield* assertLimitsClients(a.socket.url, c.socket)
    })
  )
})
