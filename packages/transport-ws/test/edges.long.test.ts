import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import type * as Transport from "@gc/core/Transport"
import * as Ws from "@gc/transport-ws"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import { mkdtempSync, rmSync } from "node:fs"
import type * as http from "node:http"
import * as net from "node:net"
import { tmpdir } from "node:os"
import { join } from "node:path"
import {
  addressOf,
  app,
  ask,
  asking,
  assertSameFrames,
  errorOf,
  fixture,
  local,
  node,
  numbered,
  plain,
  portOf,
  reasonOf,
  serving
} from "./support.ts"

const allowed: Transport.LinkSecurity = { ...plain, allowPlaintext: true }

/** Dials a listener, and sends a frame from the listening side. */
const isReached = Effect.fnUntraced(function* (listener: Transport.Listener, address = addressOf(listener)) {
  const client = yield* Ws.make().dial(address, allowed)
  const far = yield* listener.accept
  yield* far.send([numbered(1, 30)])
  assertSameFrames(yield* client.receive, [numbered(1, 30)])
  return { client, far }
})

const listening = (server: http.Server, where: net.ListenOptions) =>
  Effect.callback<void>((resume) => void server.listen(where, () => resume(Effect.void)))

describe("dialing wss:// in plain mode", () => {
  const cases: ReadonlyArray<readonly [what: string, server: Ws.Options, ca: string, host: string, says: RegExp]> = [
    [
      "was issued by another authority",
      node("node-a"),
      "other-ca",
      "127.0.0.1",
      /the peer's certificate was not issued by an authority that this node trusts .* root certificate to this node's ca or caFile option/
    ],
    [
      "has expired",
      node("expired"),
      "ca",
      "127.0.0.1",
      /the certificate has expired \(CERT_HAS_EXPIRED\); issue a new certificate/
    ],
    [
      "is for other names",
      { ...node("node-a"), host: "127.0.0.2" },
      "ca",
      "127.0.0.2",
      /127\.0\.0\.2 is not in the cert's list/
    ]
  ]
  for (const [what, options, ca, host, says] of cases) {
    it.live(`fails with the remedy if the server's certificate ${what}`, () =>
      Effect.gen(function* () {
        const listener = yield* Ws.make(options).listen(plain)
        const address = { ...addressOf(listener), host }
        const error = yield* errorOf(Ws.make({ ca: fixture(`${ca}.pem`) }).dial(address, plain))
        assert.strictEqual(error.reason._tag, "SecurityFailed")
        assert.match(error.message, says)
      })
    )
  }
})

describe("an HTTP server on a Unix socket", () => {
  it.live("needs advertise, is reached through the proxy in front of it, and reports no remote host", () =>
    Effect.gen(function* () {
      const folder = mkdtempSync(join(tmpdir(), "gc-ws-"))
      const path = join(folder, "app.sock")
      const server = yield* Effect.acquireRelease(Effect.sync(app), (each) =>
        Effect.sync(() => {
          each.close()
          rmSync(folder, { recursive: true })
        })
      )
      yield* listening(server, { path })
      assert.match((yield* errorOf(Ws.make({ server }).listen(allowed))).message, /listens on a Unix socket/)
      const proxy = yield* serving(
        net.createServer((near) => {
          const far = net.connect(path).on("error", () => near.destroy())
          near.on("close", () => far.destroy())
          near.pipe(far).pipe(near)
        })
      )
      const advertise = `ws://127.0.0.1:${portOf(proxy)}`
      const listener = yield* Ws.make({ server, advertise }).listen(allowed)
      assert.strictEqual(Address.format(addressOf(listener)), `${advertise}/gc`)
      const { far } = yield* isReached(listener)
      assert.deepStrictEqual([far.remote, far.remoteHost], ["ws://?", Option.none()])
    })
  )
})

describe("an HTTP server that the program closes", () => {
  it.live("keeps the connections, and accepts new ones once it listens again", () =>
    Effect.gen(function* () {
      const server = yield* serving(app())
      const listener = yield* Ws.make({ server }).listen(plain)
      const { client, far } = yield* isReached(listener)
      const { port } = addressOf(listener)
      server.close()
      server.closeAllConnections()
      assert.strictEqual((yield* reasonOf(Ws.make().dial(addressOf(listener), plain)))._tag, "Refused")
      yield* client.send([numbered(2, 40)])
      assertSameFrames(yield* far.receive, [numbered(2, 40)])
      yield* listening(server, { host: "127.0.0.1", port })
      yield* isReached(listener)
      assert.strictEqual((yield* ask(port, "/")).text, "hello")
    })
  )
})

describe("a request for the path of gc", () => {
  const wrong: ReadonlyArray<readonly [what: string, changes: http.OutgoingHttpHeaders, status: number]> = [
    ["without a key", { "Sec-WebSocket-Key": "" }, 400],
    ["of an old version", { "Sec-WebSocket-Version": "8" }, 400],
    ["for another upgrade", { Upgrade: "h2c" }, 400],
    ["with an invalid list of subprotocols", { "Sec-WebSocket-Protocol": "gc.1,gc.1" }, 400],
    ["for another subprotocol", { "Sec-WebSocket-Protocol": "gc.10" }, 400]
  ]
  for (const [what, changes, status] of wrong) {
    it.live(`is answered with ${status}, and its connection is closed, if it is one ${what}`, () =>
      Effect.gen(function* () {
        const server = yield* serving(app())
        for (const options of [local, { server }]) {
          const { port } = addressOf(yield* Ws.make(options).listen(plain))
          const headers = { ...asking, ...changes }
          const answer = yield* Effect.callback<string>((resume) => {
            let text = ""
            const socket = net.connect(port, "127.0.0.1")
            const lines = Object.entries(headers).map(([name, value]) => `${name}: ${String(value)}\r\n`)
            socket.write(`GET /gc HTTP/1.1\r\nHost: x\r\n${lines.join("")}\r\n`)
            socket.on("data", (chunk) => (text += chunk.toString("latin1")))
            socket.on("close", () => resume(Effect.succeed(text)))
          })
          assert.match(answer, new RegExp(`^HTTP/1\\.1 ${status} `))
        }
      })
    )
  }
})
