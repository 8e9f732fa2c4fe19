import * as Configuration from "@gc/core/Configuration"
import * as Ws from "@gc/transport-ws"
import { ConfigProvider, Effect, Option } from "effect"
import { describe, expect, it } from "vitest"

/** Returns the warnings for a cluster in this mode, whose entry for WebSocket a variable replaces. */
const warningsOf = (security: string, ws: object) =>
  Configuration.read(
    { cluster: "shop", cookie: `hex:${"c0".repeat(32)}`, security, transport: { ws } },
    { transport: [Ws.plugin] }
  ).pipe(
    Effect.provide(ConfigProvider.layer(ConfigProvider.fromEnv({ env: { GC_TRANSPORT_WS: "{}" } }))),
    Effect.map((found) => Option.getOrThrow(found).warnings),
    Effect.runPromise
  )

describe("a variable that replaces a transport's whole entry", () => {
  it.each([
    ["psk", { host: "10.0.0.7" }],
    ["psk", { security: "mtls" }],
    ["psk", { pskFallback: "false" }],
    ["plain", { security: "psk" }],
    ["plain", { tls: { certFile: "node.pem", keyFile: "node.key" } }],
    ["plain", { caFile: "ca.pem" }]
  ])("causes a warning in %s mode if it drops %j", async (mode, entry) => {
    expect(await warningsOf(mode, entry)).toEqual([
      expect.stringContaining(`transport.ws.${Object.keys(entry).join()}`)
    ])
  })

  it.each([
    { host: "0.0.0.0" },
    { host: "::" },
    { security: "psk" },
    { security: "plain" },
    { pskFallback: true },
    { host: { address: "10.0.0.7" } },
    { security: { mode: "mtls" } },
    { port: 8443 }
  ])("stays quiet if it drops %j, which restricted nothing", async (entry) =>
    expect(await warningsOf("psk", entry)).toEqual([])
  )
})
