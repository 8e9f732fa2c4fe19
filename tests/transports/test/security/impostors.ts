/**
 * Peers without the key, with certificates, other keys or no encryption, against nodes in psk mode that listen or dial.
 */
import { assert, describe, it } from "@effect/vitest"
import * as net from "node:net"
import * as Effect from "effect/Effect"
import type * as tls from "node:tls"
import * as G from "./gch1.ts"
import { dialAs, party, reach, secrets } from "./handshakes.ts"
import { startVictim, cluster } from "./victim.ts"
import { plainTo, secureTo, withKey, secureServer, servingKey } from "./wire.ts"
import { withOwnMetrics } from "../support.ts"
import { fixture } from "../security.ts"
import { bareKey } from "../peers.ts"
import { serving } from "../peers.ts"
import type { TransportUnderTest } from "../transportUnderTest.ts"

export const impostors = (subject: TransportUnderTest): void => {
  const identity = G.pskIdentityOf(cluster)

  const certificate = (name: string) => ({ key: fixture(`${name}.key`), cert: fixture(`${name}.pem`) })

  const unchecked = { rejectUnauthorized: false, ciphers: "TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384" }

  const clients: ReadonlyArray<readonly [what: string, options: tls.ConnectionOptions]> = [
    ["no key and no certificate", unchecked],
    ["a certificate", { ...unchecked, ...certificate("node-a") }],
    ["a certificate of another authority", { ...unchecked, ...certificate("foreign") }],
    ["another key under the right identity", bareKey(8, identity)],
    ["the right key under another identity", withKey("gc1:0000000000000000:k0", secrets.psk)],
    ["an empty identity", withKey("", secrets.psk)],
    ["TLS 1.2", { ...withKey(identity, secrets.psk), minVersion: "TLSv1.2", maxVersion: "TLSv1.2", ciphers: "PSK" }],
    ["another application protocol", { ...withKey(identity, secrets.psk), ALPNProtocols: ["h2"] }]
  ]

  describe("a client without the key", () => {
    for (const [what, options] of clients) {
      it.live(`is refused before gc's handshake if it has ${what}, and nothing changes`, () =>
        withOwnMetrics(
          Effect.gen(function* () {
            const victim = yield* startVictim(subject)
            yield* victim.unchangedBy(
              Effect.promise(async () => {
                const reached = await secureTo(subject, victim.port, options)
                if (reached instanceof Error) return
                // In TLS 1.3 the handshake of a client can succeed though the server refuses it.
                const received = await dialAs(reached, party(reached, 1))
                assert.isEmpty(received)
                await reached.rest()
              })
            )
          })
        )
      )
    }

    it.live("is refused if it starts gc's handshake without TLS, although it has the cookie", () =>
      withOwnMetrics(
        Effect.gen(function* () {
          const victim = yield* startVictim(subject)
          yield* victim.unchangedBy(
            Effect.promise(async () => {
              for (const mode of [0, 1] as const) {
                const wire = await plainTo(subject, victim.port).catch(() => undefined)
                if (subject.asks) assert.isUndefined(wire, "its request is not answered")
                if (wire === undefined) continue
                assert.isEmpty(await dialAs(wire, party(wire, 0, { mode })))
                await wire.rest()
              }
            })
          )
        })
      )
    )

    it.live("is admitted once it has the key, as a control for the refusals above", () =>
      withOwnMetrics(
        Effect.gen(function* () {
          const victim = yield* startVictim(subject)
          const wire = yield* Effect.promise(() => reach(subject, victim.port, "psk"))
          assert.lengthOf(yield* Effect.promise(() => dialAs(wire, party(wire, 1))), 1)
          assert.deepStrictEqual(
            victim.events.map(({ member }) => member.name),
            ["victim@127.0.0.1", "mallory@127.0.0.1"]
          )
          wire.socket.destroy()
        })
      )
    )
  })

  const servers: ReadonlyArray<readonly [what: string, options: tls.TlsOptions]> = [
    ["a certificate", certificate("node-a")],
    [
      "a certificate, and a request for one",
      { ...certificate("node-a"), requestCert: true, rejectUnauthorized: false }
    ],
    ["a certificate of another authority", certificate("foreign")],
    ["a certificate and another key", { ...certificate("node-a"), ...servingKey(Buffer.alloc(32, 8)) }],
    ["another key", servingKey(Buffer.alloc(32, 8))]
  ]

  describe("a server without the key", () => {
    for (const [what, options] of servers) {
      it.live(`is refused before gc's handshake if it has ${what}, and nothing changes`, () =>
        withOwnMetrics(
          Effect.gen(function* () {
            const received: Array<Buffer> = []
            const port = yield* secureServer(subject, options, (wire) => {
              void wire.rest().then((frames) => received.push(...frames))
            })
            const victim = yield* startVictim(subject)
            yield* victim.unchangedBy(Effect.flip(victim.connect(port, "psk")), 1)
            assert.isEmpty(received)
          })
        )
      )
    }

    it.live("is refused before gc's handshake if it doesn't use TLS", () =>
      withOwnMetrics(
        Effect.gen(function* () {
          const bytes: Array<Buffer> = []
          const server = net.createServer({ allowHalfOpen: true }, (socket) => {
            socket.on("data", (chunk: Buffer) => bytes.push(chunk))
            socket.on("end", () => socket.end())
            socket.write(G.challengeOf({ mode: 0 }))
          })
          const port = yield* serving(server)
          const victim = yield* startVictim(subject)
          yield* victim.unchangedBy(Effect.flip(victim.connect(port)), 1)
          assert.notInclude(Buffer.concat(bytes).toString("latin1"), "GCH1")
          assert.isAbove(bytes.length, 0)
        })
      )
    )
  })
}
