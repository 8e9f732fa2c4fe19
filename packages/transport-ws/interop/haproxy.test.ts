import { describe, it } from "@effect/vitest"
import { freePort } from "@gc/harness/ports"
import { folder, start as startProgram } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { sees, start } from "../test/clusterNodes.ts"
import { resolveToLoopback } from "../test/loopbackNames.ts"
import { local, node } from "../test/support.ts"

/** Passes TLS on to the node that the server name asks for, and closes all other connections. */
const configuration = (ports: Readonly<Record<"proxy" | "a" | "b", number>>): string => `
global
  maxconn 100
defaults
  mode tcp
  timeout connect 30s
  timeout client 30s
  timeout server 30s
frontend nodes
  bind 127.0.0.1:${ports.proxy}
  tcp-request inspect-delay 30s
  tcp-request content accept if { req.ssl_hello_type 1 }
  use_backend %[req.ssl_sni]
backend a.apps.test
  server a 127.0.0.1:${ports.a}
backend b.apps.test
  server b 127.0.0.1:${ports.b}
`

describe("behind an HAProxy that routes by the server name", () => {
  it.live.each(["psk", "mtls"] as const)("two nodes form a cluster in %s mode", (security) =>
    Effect.gen(function* () {
      yield* resolveToLoopback
      const port = Effect.promise(freePort)
      const ports = yield* Effect.all({ proxy: port, a: port, b: port })
      const file = join(yield* folder, "haproxy.cfg")
      writeFileSync(file, configuration(ports))
      yield* startProgram(["haproxy", "-db", "-f", file])
      const behindProxy = (name: "a" | "b") => ({
        ...(security === "mtls" ? node(`node-${name}`) : local),
        port: ports[name],
        advertise: `wss://${name}.apps.test:${ports.proxy}`
      })
      const a = yield* start("a", { node: "a@a.test", security, ws: behindProxy("a") })
      const b = yield* start("b", { node: "b@b.test", security, ws: behindProxy("b"), peers: [a.address] })
      yield* sees(a, "a", "b")
      yield* sees(b, "a", "b")
    })
  )
})
