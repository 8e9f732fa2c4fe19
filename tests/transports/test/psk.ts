import { assert, describe, it } from "@effect/vitest"
import type * as Address from "@gc/core/Address"
import { Reason } from "@gc/core/unstable/Errors"
import type * as Transport from "@gc/core/Transport"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Logger from "effect/Logger"
import * as References from "effect/References"
import * as tls from "node:tls"
import type { StreamOptions } from "@gc/core/StreamOptions"
import { addressOf, counted, quietly, reasonOf, until, untilCounted, withOwnMetrics } from "./support.ts"
import { plain, pskOf, psk, local, fixture } from "./security.ts"
import { rawTls, pair, bareKey, bareDial, foreignServer } from "./peers.ts"
import { addressAt, type TransportUnderTest } from "./transportUnderTest.ts"

export const preSharedKeys = (subject: TransportUnderTest): void => {
  const transport = subject.make(local)

  /** A listener that must not accept a connection. */
  const guarded = Effect.gen(function* () {
    const listener = yield* transport.listen(psk)
    const accepting = yield* Effect.forkChild(listener.accept, { startImmediately: true })
    return { address: addressOf(listener), accepted: () => accepting.pollUnsafe() !== undefined, accepting }
  })

  /** Starts a TLS server that is not a gc node, but selects its application protocol. */
  const impostor = (options: tls.TlsOptions) => foreignServer(subject, { ALPNProtocols: [subject.alpn], ...options })

  const certificate = { key: fixture("node-a.key"), cert: fixture("node-a.pem") }

  describe("a pre-shared key", () => {
    it.live("authenticates both ends, with a channel binding that differs for each connection", () =>
      Effect.gen(function* () {
        const seen = new Set<string>()
        for (let round = 0; round < 3; round++) {
          const { client, server } = yield* pair(subject, local, psk)
          assert(client.proof._tag === "Psk" && server.proof._tag === "Psk")
          assert.deepStrictEqual([client.proof.identity, server.proof.identity], ["gc1:me", "gc1:me"])
          assert.strictEqual(client.proof.channelBinding.length, 32)
          assert.deepStrictEqual(client.proof.channelBinding, server.proof.channelBinding)
          seen.add(Buffer.from(client.proof.channelBinding).toString("hex"))
        }
        assert.strictEqual(seen.size, 3)
      })
    )

    it.live("can be any of the listener's keys, and the proof names it", () =>
      Effect.gen(function* () {
        const both: Transport.LinkSecurity = { ...psk, psks: [pskOf("gc1:new", 9), ...psk.psks] }
        const listener = yield* transport.listen(both)
        yield* transport.dial(addressOf(listener), psk)
        const old = (yield* listener.accept).proof
        yield* transport.dial(addressOf(listener), both)
        const young = (yield* listener.accept).proof
        assert(old._tag === "Psk" && young._tag === "Psk")
        assert.deepStrictEqual([old.identity, young.identity], ["gc1:me", "gc1:new"])
      })
    )

    it.live("is used for addresses without TLS, too", () =>
      Effect.gen(function* () {
        const { port } = addressOf(yield* transport.listen(psk))
        const client = yield* transport.dial(addressAt(subject, port), psk)
        assert.strictEqual(client.proof._tag, "Psk")
        assert.match(client.remote, new RegExp(`^${subject.secure}:`))
      })
    )

    it.live("is refused if it is wrong or unknown, and both ends say why without showing the key", () => {
      const log = new Array<string>()
      const logger = Logger.make(({ message }) => void log.push(String(message)))
      return withOwnMetrics(
        Effect.gen(function* () {
          const { address, accepted } = yield* guarded
          const wrong: ReadonlyArray<Transport.Psk> = [pskOf("gc1:me", 8), pskOf("gc1:you", 7)]
          for (const [index, other] of wrong.entries()) {
            const reason = yield* reasonOf(transport.dial(address, { ...psk, psks: [other] }))
            assert(reason._tag === "SecurityFailed")
            const problem = index === 0 ? "wrong_key" : "nothing_in_common"
            const said = Reason.explain(problem).detail
            assert.include(reason.detail, said)
            yield* until(() => log.length > index)
            assert.include(log[index], said)
            assert.match(log[index] ?? "", /refused a connection from 127\.0\.0\.1: .*; if this happens again/)
            assert.strictEqual(reason.problem, problem)
            assert.notInclude(JSON.stringify(reason), "8,8,8")
          }
          while ((yield* counted(`gc_${subject.name}_dropped_connections_total`, { reason: "handshake" })) < 2)
            yield* Effect.sleep("1 millis")
          assert.isFalse(accepted())
        }).pipe(Effect.provide(Logger.layer([logger])), Effect.provideService(References.MinimumLogLevel, "Warn"))
      )
    })

    it.live("is required: peers without one, with a certificate, TLS 1.2 or another protocol are refused", () =>
      withOwnMetrics(
        Effect.gen(function* () {
          const { address, accepted } = yield* guarded
          const peers: ReadonlyArray<tls.ConnectionOptions> = [
            { rejectUnauthorized: false },
            { rejectUnauthorized: false, ...certificate },
            { minVersion: "TLSv1.2", maxVersion: "TLSv1.2", ciphers: "PSK", ...bareKey(7) },
            { ...bareKey(7), ALPNProtocols: ["h2"] },
            { ...bareKey(7), ciphers: "TLS_AES_256_GCM_SHA384" }
          ]
          for (const peer of peers) {
            assert.instanceOf(yield* Effect.promise(() => bareDial(subject, address.port, peer)), Error)
          }
          const nameless = yield* Effect.promise(() =>
            bareDial(subject, address.port, { ...bareKey(7), ALPNProtocols: [] })
          )
          if (nameless instanceof tls.TLSSocket) yield* until(() => nameless.resume().closed)
          yield* untilCounted(`gc_${subject.name}_dropped_connections_total`, 6)
          assert.strictEqual(yield* counted(`gc_${subject.name}_dropped_connections_total`, { reason: "unproven" }), 1)
          assert.isFalse(accepted())
        })
      )
    )

    it.live("cannot be replaced by a saved TLS session", () =>
      Effect.gen(function* () {
        const listener = yield* transport.listen(psk)
        const { socket: first } = yield* rawTls(subject, addressOf(listener).port, bareKey(7))
        const server = yield* listener.accept
        const received = Effect.callback<Buffer | undefined>((resume) => {
          first.once("data", () => resume(Effect.succeed(first.getSession())))
        })
        yield* server.send([Buffer.from("x")])
        const session = yield* received
        assert(session !== undefined)
        first.destroy()
        for (const peer of [{ session }, { session, ...bareKey(8) }]) {
          assert.instanceOf(yield* Effect.promise(() => bareDial(subject, addressOf(listener).port, peer)), Error)
        }
      }).pipe(quietly)
    )

    it.live("is required of the listener, too: one with a certificate is refused", () =>
      Effect.gen(function* () {
        for (const address of [yield* impostor(certificate), yield* impostor({ ...certificate, requestCert: true })]) {
          const reason = yield* reasonOf(transport.dial(address, psk))
          assert(reason._tag === "SecurityFailed")
          assert.match(reason.detail, /presented a certificate/)
          assert.strictEqual(reason.problem, "certificate_shown")
        }
      })
    )

    it.live("is refused if the listener has the identity, but another key", () =>
      Effect.gen(function* () {
        const address = yield* impostor({ ciphers: "TLS_AES_128_GCM_SHA256", pskCallback: () => Buffer.alloc(32, 1) })
        assert.strictEqual((yield* reasonOf(transport.dial(address, psk)))._tag, "SecurityFailed")
      })
    )

    it.live("is required to listen and to dial", () =>
      Effect.gen(function* () {
        const none: Transport.LinkSecurity = { ...psk, psks: [] }
        assert.strictEqual((yield* reasonOf(transport.listen(none)))._tag, "SecurityFailed")
        const dialing = transport.dial(addressAt(subject, 1, "psk"), none)
        assert.strictEqual((yield* reasonOf(dialing))._tag, "SecurityFailed")
      })
    )

    it.live("is used if the transport asks for it, whatever the mode of the cluster", () =>
      Effect.gen(function* () {
        const options: StreamOptions = { port: 0, security: "psk" }
        const listener = yield* subject.make(options).listen({ ...plain, psks: psk.psks })
        const [{ port }] = listener.addresses as [Address.Address]
        const dialing = subject.make(options).dial(addressAt(subject, port, "psk"), {
          ...plain,
          psks: psk.psks
        })
        const accepting = yield* Effect.forkChild(listener.accept)
        assert.strictEqual((yield* dialing).proof._tag, "Psk")
        assert.strictEqual((yield* Fiber.join(accepting)).proof._tag, "Psk")
      })
    )
  })
}
