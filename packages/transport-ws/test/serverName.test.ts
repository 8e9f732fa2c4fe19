import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import * as Ws from "@gc/transport-ws"
import * as Effect from "effect/Effect"
import * as https from "node:https"
import * as tls from "node:tls"
import { resolveToLoopback } from "./loopbackNames.ts"
import { fixture, material, mtls, node, portOf, psk, serving } from "./support.ts"

describe.each([psk, mtls])("the server name of a dial in $mode mode", (security) => {
  it.live.each([
    { host: "east.apps.test", sent: ["east.apps.test"] },
    { host: "east.apps.test.", sent: ["east.apps.test"] },
    { host: "shop_web_1", sent: ["shop_web_1"] },
    { host: "127.0.0.1", sent: [] },
    { host: "123456789012", sent: [] },
    { host: "web-.test", sent: [] },
    { host: "fallback.gc.invalid", sent: [] },
    { host: "fallback.gc.invalid.", sent: [] }
  ])("is $sent for $host", ({ host, sent }) =>
    Effect.gen(function* () {
      yield* resolveToLoopback
      const names: Array<string> = []
      const SNICallback = (name: string, done: (error: null) => void) => {
        names.push(name)
        done(null)
      }
      // The server has no certificate, so it aborts the handshake once it has read the name.
      const server = yield* serving(tls.createServer({ SNICallback }))
      const error = yield* Effect.flip(
        Ws.make(node("node-a")).dial(Address.make("wss", host, portOf(server)), security)
      )
      assert.strictEqual(error.reason._tag, "SecurityFailed")
      assert.deepStrictEqual(names, sent)
    })
  )
})

describe("an https server that treats the dialled name as that of a web site", () => {
  const pemsOf = (name: string) => ({ cert: fixture(`${name}.pem`), key: fixture(`${name}.key`) })
  const showing = (name: string) => (_, done) => done(null, tls.createSecureContext(pemsOf(name)))
  const sites = {
    "has another authority": showing("foreign"),
    "has an expired certificate": showing("expired"),
    "has the same authority, but trusts no client": showing("node-a"),
    "doesn't exist": (_, done) => done(new Error("unknown site"))
  }
  const dial = Effect.fnUntraced(function* (SNICallback, otherwise = "node-a", path = "/gc") {
    yield* resolveToLoopback
    const options = { ca: fixture("ca.pem"), requestCert: true, rejectUnauthorized: false, SNICallback }
    const server = yield* serving(https.createServer({ ...pemsOf(otherwise), ...options }))
    server.on("request", (_, response) => response.writeHead(404).end())
    yield* Ws.make({ server, path: "/gc", tls: material("node-a") }).listen(mtls)
    return yield* Ws.make({ ...node("node-b"), path }).dial(Address.make("wss", "a.test", portOf(server)), mtls)
  })

  it.live.each(Object.keys(sites))("is reached without the name in mtls mode if the site %s", (site) =>
    Effect.map(dial(sites[site]), ({ proof }) => assert.deepStrictEqual(proof.names.dns, ["a.test", "localhost"]))
  )

  it.live("is rejected if its other certificate isn't trusted either", () =>
    Effect.map(Effect.flip(dial(showing("foreign"), "foreign")), ({ reason }) =>
      assert.strictEqual(reason.problem, "certificate_untrusted")
    )
  )

  it.live("has a reset reported as a possible rejection of the dialler's certificate", () =>
    Effect.map(Effect.flip(dial(sites["doesn't exist"], "expired")), ({ reason }) =>
      assert.match(reason.message, /this node's certificate.*CERT_HAS_EXPIRED/)
    )
  )

  it.live("gets both reasons reported if they differ, instead of a failed authentication", () =>
    Effect.map(Effect.flip(dial(showing("foreign"), "node-a", "/wrong")), ({ reason }) => {
      assert.strictEqual(reason._tag, "TransportFailed")
      assert.match(reason.message, /certificate.*404/)
    })
  )
})
