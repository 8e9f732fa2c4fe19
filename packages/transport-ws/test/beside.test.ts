import { assert, describe, it } from "@effect/vitest"
import type { Listener } from "@gc/core/Transport"
import * as Ws from "@gc/transport-ws"
import * as Effect from "effect/Effect"
import * as http from "node:http"
import * as https from "node:https"
import type * as net from "node:net"
import { WebSocket, WebSocketServer } from "ws"
import {
  addressOf,
  answersTo,
  app,
  ask,
  asking,
  assertSameFrames,
  fixture,
  numbered,
  plain,
  portOf,
  serving
} from "./support.ts"

/** Returns the request line and the headers of a request. */
const head = (line: string, headers: http.OutgoingHttpHeaders = {}): string => {
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${String(value)}\r\n`)
  return `${line} HTTP/1.1\r\nHost: x\r\n${lines.join("")}\r\n`
}

const h2c = { Connection: "close, Upgrade, HTTP2-Settings", Upgrade: "h2c", "HTTP2-Settings": "" }

/** Dials a listener, and sends a frame from the listening side. */
const isReached = Effect.fnUntraced(function* (listener: Listener) {
  const client = yield* Ws.make().dial(addressOf(listener), plain)
  const far = yield* listener.accept
  yield* far.send([numbered(1, 30)])
  assertSameFrames(yield* client.receive, [numbered(1, 30)])
})

const speaksTo = (server: net.Server, path: string) =>
  Effect.callback<string>((resume) => {
    const socket = new WebSocket(`ws://127.0.0.1:${portOf(server)}${path}`)
    socket.on("error", (error) => resume(Effect.succeed(error.message)))
    socket.on("message", (data: Buffer) => {
      socket.terminate()
      resume(Effect.succeed(data.toString()))
    })
  })

describe("gc on a server with WebSockets of the program", () => {
  const theirs: ReadonlyArray<readonly [what: string, listen: (server: http.Server) => void]> = [
    ["on all paths", (server) => void new WebSocketServer({ server }).on("connection", (one) => one.send("mine"))],
    [
      "on one path",
      (server) => void new WebSocketServer({ server, path: "/mine" }).on("connection", (one) => one.send("mine"))
    ],
    [
      "upgraded by hand, with all others disconnected",
      (server) => {
        const sockets = new WebSocketServer({ noServer: true })
        server.on("upgrade", (request, socket, first) => {
          if (request.url !== "/mine") return void socket.destroy()
          sockets.handleUpgrade(request, socket, first, (one) => one.send("mine"))
        })
      }
    ]
  ]
  for (const [what, listen] of theirs) {
    for (const first of [true, false]) {
      it.live(`coexists with the app's WebSockets ${what}, set up ${first ? "before" : "after"} gc`, () =>
        Effect.gen(function* () {
          const server = yield* serving(app())
          const { emit } = server
          if (first) listen(server)
          yield* Effect.scoped(
            Effect.gen(function* () {
              const listener = yield* Ws.make({ server }).listen(plain)
              if (!first) listen(server)
              yield* isReached(listener)
              assert.strictEqual(yield* speaksTo(server, "/mine"), "mine")
            })
          )
          assert.strictEqual(server.listenerCount("upgrade"), 1, "the program's own")
          assert.strictEqual(server.emit, emit)
          assert.isFalse(Object.hasOwn(server, "emit"))
          assert.strictEqual(yield* speaksTo(server, "/mine"), "mine")
        })
      )
    }
  }

  it.live("keeps a wrapper of server.emit that the app installed later, when its listener closes", () =>
    Effect.gen(function* () {
      const server = yield* serving(app())
      const seen: Array<unknown> = []
      yield* Effect.scoped(
        Effect.gen(function* () {
          const listener = yield* Ws.make({ server }).listen(plain)
          const { emit } = server
          server.emit = function (...event: Array<unknown>) {
            seen.push(event[0])
            return Reflect.apply(emit, server, event) as boolean
          }
          yield* isReached(listener)
        })
      )
      assert.include(seen, "upgrade")
      assert.strictEqual((yield* ask(portOf(server), "/gc", asking)).status, 200)
      yield* isReached(yield* Ws.make({ server }).listen(plain))
    })
  )
})

describe("requests that ask for HTTP/2", () => {
  it.live("keep their bodies, whole or in pieces, and get complete responses", () =>
    Effect.gen(function* () {
      const piece = Buffer.alloc(1_000_000, "x")
      const server = yield* serving(
        http.createServer((request, response) => {
          if (request.method === "GET") return void response.end(Buffer.concat(Array.from({ length: 5 }, () => piece)))
          let text = ""
          request.on("data", (chunk) => (text += String(chunk)))
          request.on("end", () => {
            response.write(text)
            // Write until the response is full, and the end only after it has drained.
            for (let full = false; !full;) full = !response.write(piece)
            response.once("drain", () => response.end("end"))
          })
        })
      )
      const address = addressOf(yield* Ws.make({ server }).listen(plain))
      const posted = head("POST /a?b=c", { ...h2c, "Content-Length": 10 })
      for (const writes of [[`${posted}0123456789`], [posted, "01234", "56789"]]) {
        const answer = yield* answersTo(address, ...writes)
        assert.match(answer, /^HTTP\/1\.1 200 OK\r\n/)
        assert.include(answer, "0123456789")
        assert.match(answer, /end\r\n0\r\n\r\n$/)
      }
      const chunked = head("POST /", { ...h2c, "Transfer-Encoding": "chunked" })
      assert.include(yield* answersTo(address, chunked, "3\r\nabc\r\n", "0\r\n\r\n"), "abc")
      assert.isAbove((yield* answersTo(address, head("GET /", h2c))).length, 5_000_000)
    })
  )
})

describe("requests to an https server that ask for HTTP/2", () => {
  it.live("reach the app's handler with their complete bodies", () =>
    Effect.gen(function* () {
      const server = yield* serving(
        https.createServer({ cert: fixture("node-a.pem"), key: fixture("node-a.key") }, (request, response) => {
          request.pipe(response)
        })
      )
      yield* Ws.make({ server }).listen(plain)
      const text = yield* Effect.callback<string>((resume) => {
        const options = { host: "127.0.0.1", port: portOf(server), method: "POST", ca: fixture("ca.pem"), headers: h2c }
        const request = https.request(options, (response) => {
          let got = ""
          response.on("data", (chunk) => (got += String(chunk)))
          response.on("end", () => resume(Effect.succeed(got)))
        })
        request.write("in two ")
        setTimeout(() => request.end("pieces"), 5)
      })
      assert.strictEqual(text, "in two pieces")
    })
  )
})

describe("an upgrade request that is pipelined behind an unanswered request", () => {
  it.live("is served as an ordinary request or not at all, and the first response is complete", () =>
    Effect.gen(function* () {
      const server = yield* serving(
        http.createServer((_request, response) => void setTimeout(() => response.end("late"), 20))
      )
      const address = addressOf(yield* Ws.make({ server }).listen(plain))
      for (const second of [head("GET /", h2c), head("GET /gc", asking)]) {
        const answer = yield* answersTo(address, head("GET /") + second)
        assert.match(answer, /^HTTP\/1\.1 200 OK\r\n[^]*\r\n\r\nlate$/)
      }
      const own = addressOf(yield* Ws.make({ host: "127.0.0.1", port: 0 }).listen(plain))
      const answer = yield* answersTo(own, head("GET /gc") + head("GET /gc", asking))
      assert.match(answer, /^HTTP\/1\.1 200 /)
      assert.notInclude(answer, "101 Switching")
    })
  )
})
