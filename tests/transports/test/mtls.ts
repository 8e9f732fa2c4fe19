import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Redacted from "effect/Redacted"
import * as tls from "node:tls"
import type { StreamOptions, TlsMaterial } from "@gc/core/StreamOptions"
import * as Sockets from "@gc/core/unstable/Sockets"
import { until, addressOf, reasonOf, counted, quietly, withOwnMetrics } from "./support.ts"
import { material, psk, mtls, local, fixture, node } from "./security.ts"
import { pair, bareKey, bareDial, foreignServer } from "./peers.ts"
import type { TransportUnderTest } from "./transportUnderTest.ts"

export const certificates = (subject: TransportUnderTest): void => {
  describe("certificates", () => {
    it.live("authenticate both ends, with their names, a channel binding and an exported key", () =>
      Effect.gen(function* () {
        const { client, server } = yield* pair(subject, node("node-a"), mtls, node("node-b"))
        assert(client.proof._tag === "Mtls" && server.proof._tag === "Mtls")
        assert.deepStrictEqual(client.proof.names, {
          dns: ["a.test", "localhost"],
          ip: ["127.0.0.1", "0:0:0:0:0:0:0:1"],
          uri: ["gc:a@a.test"]
        })
        assert.deepStrictEqual(server.proof.names, { dns: ["b.test"], ip: [], uri: ["gc:b@b.test,DNS:victim.test"] })
        assert.deepStrictEqual(client.proof.channelBinding, server.proof.channelBinding)
        const [clientKey, serverKey] = [client, server].map(({ proof }) =>
          proof._tag === "Mtls" ? Redacted.value(proof.exporterKey) : undefined
        )
        assert.strictEqual(clientKey?.length, 32)
        assert.deepStrictEqual(clientKey, serverKey)
        assert.notDeepEqual(clientKey, client.proof.channelBinding)
      })
    )

    it.live("can be bytes, and can be issued by any of several authorities", () =>
      Effect.gen(function* () {
        const bytes = (text: string) => new TextEncoder().encode(text)
        const tls: TlsMaterial = {
          cert: bytes(fixture("node-a.pem")),
          key: Redacted.make(bytes(fixture("node-a.key"))),
          ca: [bytes(fixture("other-ca.pem")), fixture("ca.pem")]
        }
        for (const name of ["node-b", "foreign"]) {
          const { server } = yield* pair(subject, { ...local, tls }, mtls, node(name))
          assert.strictEqual(server.proof._tag, "Mtls")
        }
      })
    )

    it.live("can have a byte order mark, be joined without a newline, or be indented", () =>
      Effect.gen(function* () {
        const joined = `${fixture("other-ca.pem").trimEnd()}${fixture("ca.pem")}`
        for (const ca of [`\ufeff${fixture("ca.pem")}`, joined, fixture("ca.pem").replace(/^/gm, "  ")]) {
          const tls = {
            cert: `\ufeff${fixture("node-a.pem")}`,
            key: Redacted.make(`\ufeff${fixture("node-a.key")}`),
            ca
          }
          const { server } = yield* pair(subject, { ...local, tls }, mtls, node("node-b"))
          assert.strictEqual(server.proof._tag, "Mtls")
        }
      })
    )

    it.live("fail listen if one of the authorities is not a certificate", () =>
      Effect.gen(function* () {
        const tls = { ...material("node-a"), ca: [fixture("ca.pem"), fixture("node-a.key")] }
        const reason = yield* reasonOf(subject.make({ ...local, tls }).listen(mtls))
        assert.include(reason.message, "an entry in ca contains no PEM certificates")
      })
    )

    it.live("are refused by the dialer if they are expired or from another authority", () =>
      Effect.gen(function* () {
        for (const [name, ca, expected, problem] of [
          ["foreign", "ca", /UNABLE_TO_VERIFY_LEAF_SIGNATURE|UNABLE_TO_GET_ISSUER/, "certificate_untrusted"],
          ["expired", "ca", /CERT_HAS_EXPIRED/, "certificate_expired"]
        ] as const) {
          const listener = yield* subject.make(node(name, ca)).listen(mtls)
          const reason = yield* reasonOf(subject.make(node("node-a")).dial(addressOf(listener), mtls))
          assert(reason._tag === "SecurityFailed")
          assert.match(reason.detail, expected)
          assert.strictEqual(reason.problem, problem)
        }
      }).pipe(quietly)
    )

    it.live("are refused and counted by the listener if they are expired, foreign or missing", () =>
      withOwnMetrics(
        Effect.gen(function* () {
          const listener = yield* subject.make(node("node-a")).listen(mtls)
          const accepting = yield* Effect.forkChild(listener.accept, { startImmediately: true })
          const peers: ReadonlyArray<tls.ConnectionOptions> = [
            { key: fixture("foreign.key"), cert: fixture("foreign.pem") },
            { key: fixture("expired.key"), cert: fixture("expired.pem") },
            {},
            bareKey(7)
          ]
          for (const peer of peers) {
            const options = {
              ciphers: "TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384",
              rejectUnauthorized: false,
              ...peer
            }
            const socket = yield* Effect.promise(() => bareDial(subject, addressOf(listener).port, options))
            if (socket instanceof tls.TLSSocket) yield* until(() => socket.resume().closed)
          }
          while (
            (yield* counted(`gc_${subject.name}_dropped_connections_total`, { reason: "unproven" })) < peers.length
          )
            yield* Effect.sleep("1 millis")
          assert.isUndefined(accepting.pollUnsafe())
        })
      )
    )

    it.live("are not accepted in place of a pre-shared key, nor the other way round", () =>
      Effect.gen(function* () {
        const byKey = yield* subject.make(local).listen(psk)
        const unanswered = yield* reasonOf(subject.make(node("node-a")).dial(addressOf(byKey), mtls))
        assert(unanswered._tag === "SecurityFailed")
        assert.strictEqual(unanswered.problem, "nothing_in_common")
        const byCertificate = yield* subject.make(node("node-a")).listen(mtls)
        const reason = yield* reasonOf(subject.make(local).dial(addressOf(byCertificate), psk))
        assert(reason._tag === "SecurityFailed")
        assert.match(reason.detail, /presented a certificate/)
        assert.strictEqual(reason.problem, "certificate_shown")
      }).pipe(quietly)
    )

    it.live("don't admit a service with another protocol, even from the same authority", () =>
      Effect.gen(function* () {
        const certificate = { key: fixture("node-b.key"), cert: fixture("node-b.pem") }
        for (const spoken of [{}, { ALPNProtocols: ["h2"] }]) {
          const address = yield* foreignServer(subject, { ...certificate, ...spoken })
          const reason = yield* reasonOf(subject.make(node("node-a")).dial(address, mtls))
          assert(reason._tag === "SecurityFailed")
          assert.strictEqual(reason.problem, "other_protocol")
        }
      }).pipe(quietly)
    )

    it.live("fail listen and dial, hiding the key, if they are missing, malformed or mismatched", () =>
      Effect.gen(function* () {
        const listener = yield* subject.make(node("node-a")).listen(mtls)
        const wrong: ReadonlyArray<readonly [StreamOptions, RegExp]> = [
          [local, /needs certificates; set options\.tls/],
          [{ ...local, tls: { ...material("node-a"), cert: "no certificate" } }, /cannot use options\.tls/],
          [
            { ...local, tls: { ...material("node-a"), key: Redacted.make(fixture("node-b.key")) } },
            /cannot use options\.tls/
          ],
          [{ ...local, tls: { ...material("node-a"), key: Redacted.make("no key") } }, /cannot use options\.tls/]
        ]
        for (const [options, expected] of wrong) {
          const transport = subject.make(options)
          const listening = yield* reasonOf(transport.listen(mtls))
          const dialing = yield* reasonOf(transport.dial(addressOf(listener), mtls))
          for (const reason of [listening, dialing]) {
            assert(reason._tag === "SecurityFailed")
            assert.match(reason.detail, expected)
            assert.notInclude(reason.detail, "PRIVATE")
          }
        }
      })
    )
  })

  describe("the names in a certificate", () => {
    it("are never parsed from the text of another name", () => {
      assert.deepStrictEqual(Sockets.certificateNames(`URI:"gc:a\\u002cDNS:b.test", DNS:c.test`), {
        dns: ["c.test"],
        ip: [],
        uri: ["gc:a,DNS:b.test"]
      })
      assert.deepStrictEqual(Sockets.certificateNames(`URI:"a\\", DNS:b.test"`), {
        dns: [],
        ip: [],
        uri: [`a", DNS:b.test`]
      })
    })

    it("are ignored if they are of other kinds or malformed", () => {
      const none = { dns: [], ip: [], uri: [] }
      assert.deepStrictEqual(Sockets.certificateNames(""), none)
      assert.deepStrictEqual(
        Sockets.certificateNames("email:a@b.test, Registered ID:1.2.3, othername:<unsupported>"),
        none
      )
      assert.deepStrictEqual(Sockets.certificateNames(`DNS:a.test, URI:"broken`), none)
      assert.deepStrictEqual(Sockets.certificateNames("DNS:a.test,DNS:b.test"), none)
    })
  })
}
