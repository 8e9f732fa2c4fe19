import { assert, describe, it } from "@effect/vitest"
import * as Ws from "@gc/transport-ws"
import * as Effect from "effect/Effect"
import * as http from "node:http"
import * as https from "node:https"
import {
  addressOf,
  app,
  counted,
  fixture,
  local,
  mtls,
  material,
  node,
  pair,
  plain,
  psk,
  reasonOf,
  serving,
  withOwnMetrics
} from "./support.ts"

const certified = { cert: fixture("node-a.pem"), key: fixture("node-a.key") }
const hello: http.RequestListener = (_request, response) => response.end("hello")

/** Creates an https server that requests certificates of these authorities. */
const asking = (...authorities: ReadonlyArray<string>) =>
  https.createServer({ ...certified, ca: authorities.map((name) => fixture(`${name}.pem`)), requestCert: true }, hello)

describe("a transport mounted on the app's own HTTPS server", () => {
  it.live("authenticates both ends in mtls mode, and binds the channel", () =>
    Effect.gen(function* () {
      const server = yield* serving(asking("ca"))
      const { client, server: far } = yield* pair({ server, tls: material("node-a") }, mtls, node("node-b"))
      assert(client.proof._tag === "Mtls" && far.proof._tag === "Mtls")
      assert.deepStrictEqual(far.proof.names.dns, ["b.test"])
      assert.deepStrictEqual(client.proof.channelBinding, far.proof.channelBinding)
    })
  )

  it.live("accepts only members certified by tls.ca, even if the server trusts more authorities", () =>
    withOwnMetrics(
      Effect.gen(function* () {
        const server = yield* serving(
          https.createServer(
            {
              ...certified,
              ca: [fixture("ca.pem"), fixture("other-ca.pem")],
              requestCert: true,
              rejectUnauthorized: false
            },
            hello
          )
        )
        const listener = yield* Ws.make({ server, tls: material("node-a") }).listen(mtls)
        const foreign = { tls: { ...material("foreign"), ca: fixture("ca.pem") } }
        const refused = yield* reasonOf(Ws.make(foreign).dial(addressOf(listener), mtls))
        assert(refused._tag === "UpgradeRefused" && refused.status === 403)
        const expired = yield* reasonOf(Ws.make(node("expired")).dial(addressOf(listener), mtls))
        assert(expired._tag === "UpgradeRefused" && expired.status === 403)
        assert.strictEqual(yield* counted("gc_ws_dropped_connections_total", { reason: "unproven" }), 2)
        yield* Ws.make(node("node-b")).dial(addressOf(listener), mtls)
        assert.strictEqual((yield* listener.accept).proof._tag, "Mtls")
      })
    )
  )

  it.live("refuses all nodes in mtls mode if the server does not request certificates", () =>
    withOwnMetrics(
      Effect.gen(function* () {
        const server = yield* serving(https.createServer(certified, hello))
        const listener = yield* Ws.make({ server, tls: material("node-a") }).listen(mtls)
        const refused = yield* reasonOf(Ws.make(node("node-b")).dial(addressOf(listener), mtls))
        assert(refused._tag === "UpgradeRefused" && refused.status === 403)
      })
    )
  )

  it.live("advertises wss:// in plain mode, but gives core no proof of either end's identity", () =>
    Effect.gen(function* () {
      const server = yield* serving(https.createServer(certified, hello))
      const { address, client, server: far } = yield* pair({ server }, plain, { ca: fixture("ca.pem") })
      assert.strictEqual(address.protocol, "wss")
      assert.deepStrictEqual([client.proof._tag, far.proof._tag], ["Plain", "Plain"])
    })
  )

  it.live("does not support psk, and needs https for mtls", () =>
    Effect.gen(function* () {
      const [bare, secure] = [yield* serving(app()), yield* serving(asking("ca"))]
      for (const [options, security, says] of [
        [{ server: bare }, psk, /"psk" does not work with the server option/],
        [{ server: secure }, psk, /"psk" does not work with the server option/],
        [{ server: bare, tls: material("node-a") }, mtls, /needs an https server/],
        [{ server: secure }, mtls, /needs certificates; set options\.tls/]
      ] as const) {
        const reason = yield* reasonOf(Ws.make(options).listen(security))
        assert(reason._tag === "SecurityFailed")
        assert.match(reason.detail, says)
      }
    })
  )
})

describe("invalid options", () => {
  it.live.each<readonly [options: object, says: RegExp]>([
    [{ pat: "/gc" }, /^option "pat" is unknown: .*did you mean "path"\?/],
    [{ path: "gc" }, /^option "path" is "gc": expected a path such as/],
    [{ path: "/gc?x" }, /^option "path" is "\/gc\?x": expected a path such as/],
    [{ path: 1 }, /^option "path" is 1: expected/],
    [{ allowedOrigins: ["*"] }, /^option "allowedOrigins" is \["\*"\]: expected a list of origins/],
    [{ allowedOrigins: "https://a.test" }, /^option "allowedOrigins" is/],
    [{ server: {} }, /^option "server" is an object: expected a server from `node:http`/],
    [
      { server: http.createServer(), port: 1 },
      /^option "port" is 1: expected no value, because your server already has its own port/
    ],
    [{ server: http.createServer(), host: "::" }, /^option "host" is "::": expected no value/],
    [{ ca: 7 }, /^option "ca" is invalid/],
    [{ port: -1 }, /^option "port" is -1: expected an integer from 0 to 65535$/],
    [{ security: "tls" }, /^option "security" is "tls": expected psk, mtls or plain$/],
    [{ tls: { cert: "x", key: "hunter2", ca: "x" } }, /^option "tls\.key" is invalid: expected Redacted/]
  ])("make listen and dial fail with the name of the option, for %j", ([options, says]) =>
    Effect.gen(function* () {
      const ws = Ws.make(options)
      const listened = yield* reasonOf(ws.listen(plain))
      const dialed = yield* reasonOf(ws.dial({ protocol: "ws", host: "127.0.0.1", port: 1, path: "" }, plain))
      for (const reason of [listened, dialed]) {
        assert(reason._tag === "TransportFailed")
        assert.match(reason.detail, says)
        assert.notInclude(reason.detail, "hunter2")
      }
    })
  )

  it.live("make listen fail with the reason if the certificate is not PEM, even in plain mode", () =>
    Effect.gen(function* () {
      const tls = { ...material("node-a"), cert: "no PEM" }
      for (const security of [plain, mtls]) {
        const reason = yield* reasonOf(Ws.make({ ...local, tls }).listen(security))
        assert(reason._tag === "SecurityFailed")
        assert.include(reason.detail, "cannot use options.tls")
      }
    })
  )
})
