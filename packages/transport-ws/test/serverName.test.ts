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

describe("an https server that shows a web site's certificate for the dialled name", () => {
  const pemsOf = (name: string) => ({ cert: fixture(`${name}.pem`), key: fixture(`${name}.key`) })
  const dial = Effect.fnUntraced(function* (otherwise: string) {
    yield* resolveToLoopback
    const server = yield* serving(
      https.createServer({ ...pemsOf(otherwise), ca: fixture("ca.pem"), requestCert: true })
    )
    server.addContext("a.test", pemsOf("foreign"))
    yield* Ws.make({ server, tls: material("node-a") }).listen(mtls)
    return yield* Ws.make(node("node-b")).dial(Address.make("wss", "a.test", portOf(server)), mtls)
  })

  it.live("is reached without the name in mtls mode", () =>
    Effect.map(dial("node-a"), ({ proof }) => assert.deepStrictEqual(proof.names.dns, ["a.test", "localhost"]))
  )

  it.live("is rejected if its other certificate isn't trusted either", () =>
    Effect.map(Effect.flip(dial("foreign")), ({ reason }) =>
      assert.strictEqual(reason.problem, "certificate_untrusted")
    )
  )
})
