import { assert, describe, it } from "@effect/vitest"
import { untilCounted } from "@gc/transport-tests/support"
import * as Ws from "@gc/transport-ws"
import * as Effect from "effect/Effect"
import * as Logger from "effect/Logger"
import * as Metric from "effect/Metric"
import * as https from "node:https"
import { addressOf, answersTo, counted, fixture, local, node, plain, withOwnMetrics } from "./support.ts"

const http11 = (line: string, more = "") => `${line} HTTP/1.1\r\nHost: 10.0.0.7\r\n${more}\r\n`

describe("a health check of gc's own server", () => {
  it.live.each<readonly [what: string, request: string, path: string]>([
    ["GET /", http11("GET /", "Connection: close\r\n"), "/gc"],
    ["GET of another path, on a connection that is kept alive", http11("GET /healthz?full"), "/gc"],
    ["GET of the path of the node", http11("GET /"), "/"],
    ["HEAD", http11("HEAD /gc"), "/gc"],
    ["OPTIONS / in HTTP/1.0, without a host", "OPTIONS / HTTP/1.0\r\n\r\n", "/gc"]
  ])("gets status 200, and is neither logged nor counted as dropped, for %s", ([, request, path]) => {
    const logs: Array<unknown> = []
    return Effect.gen(function* () {
      // Close the listener before reading the counter, because it counts its remaining connections
      // when it closes.
      const answer = yield* Effect.scoped(
        Effect.flatMap(Ws.make({ ...local, path }).listen(plain), (listener) => answersTo(addressOf(listener), request))
      )
      assert.match(answer, /^HTTP\/1\.1 200 OK\r\n[^]*Cache-Control: no-store\r\n/)
      assert.strictEqual(answer.endsWith("\r\n\r\n"), request.startsWith("HEAD"))
      assert.strictEqual(yield* counted("gc_ws_dropped_connections_total"), 0)
      assert.deepStrictEqual(logs, [])
    }).pipe(
      Effect.provide(Logger.layer([Logger.make(({ message }) => void logs.push(message))])),
      Effect.provideService(Metric.MetricRegistry, new Map())
    )
  })

  it.live("is answered over HTTPS in plain mode with a certificate", () =>
    Effect.gen(function* () {
      const { host, port } = addressOf(yield* Ws.make(node("node-a")).listen(plain))
      const status = yield* Effect.callback<unknown>((resume) => {
        https
          .get({ host, port, servername: "localhost", ca: fixture("ca.pem"), agent: false }, (response) =>
            response.resume().once("end", () => resume(Effect.succeed(response.statusCode)))
          )
          .on("error", (error) => resume(Effect.succeed(error)))
      })
      assert.strictEqual(status, 200)
    })
  )
})

describe("a request that is no health check", () => {
  const key = "Sec-WebSocket-Key: AQEBAQEBAQEBAQEBAQEBAQ==\r\n"
  const upgrade = `${key}Connection: Upgrade\r\nUpgrade: websocket\r\n`
  it.live.each<readonly [what: string, request: string, answer: RegExp]>([
    ["a POST gets 426", http11("POST /"), /^HTTP\/1\.1 426 /],
    ["a dial that lost its Upgrade header gets 426, also at another path", http11("GET /", key), /^HTTP\/1\.1 426 /],
    ["a dial of / gets 404 with the right path", http11("GET /", upgrade), /^HTTP\/1\.1 404 [^]*try \/gc/],
    [
      "a dial of another version gets 400 with the supported version",
      http11("GET /gc", `${upgrade}Sec-WebSocket-Version: 25\r\n`),
      /^HTTP\/1\.1 400 [^]*\r\nSec-WebSocket-Version: 13\r\n/
    ]
  ])("is refused and counted: %s", ([, request, answer]) =>
    withOwnMetrics(
      Effect.gen(function* () {
        assert.match(yield* answersTo(addressOf(yield* Ws.make(local).listen(plain)), request), answer)
        yield* untilCounted("gc_ws_dropped_connections_total", 1)
        assert.strictEqual(yield* counted("gc_ws_dropped_connections_total"), 1)
      })
    )
  )
})
