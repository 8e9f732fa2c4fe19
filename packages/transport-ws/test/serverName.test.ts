import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import * as Ws from "@gc/transport-ws"
import * as Effect from "effect/Effect"
import * as tls from "node:tls"
import { resolveToLoopback } from "./loopbackNames.ts"
import { mtls, node, portOf, psk, serving } from "./support.ts"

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
