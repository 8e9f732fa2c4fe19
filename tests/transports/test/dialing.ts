import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Logger from "effect/Logger"
import * as Option from "effect/Option"
import * as Scope from "effect/Scope"
import { openReason } from "@gc/core/StreamTransport"
import * as Sockets from "@gc/core/unstable/Sockets"
import { runningTime } from "@gc/harness/pause"
import { until, reasonOf, openSockets } from "./support.ts"
import { plain, local } from "./security.ts"
import { bareServer, pair, blackhole } from "./peers.ts"
import type { TransportUnderTest } from "./transportUnderTest.ts"

export const dialing = (subject: TransportUnderTest): void => {
  const transport = subject.make(local)

  describe("dial", () => {
    it.live("reports the address of the peer at both ends", () =>
      Effect.gen(function* () {
        const { client, server, address } = yield* pair(subject)
        assert.strictEqual(client.remote, Address.format({ ...address, path: "" }))
        assert.match(server.remote, new RegExp(`^${subject.plain}://127\\.0\\.0\\.1:\\d+$`))
        assert.deepStrictEqual(
          [client.remoteHost, server.remoteHost],
          [Option.some("127.0.0.1"), Option.some("127.0.0.1")]
        )
        assert.deepStrictEqual([client.proof, server.proof], [{ _tag: "Plain" }, { _tag: "Plain" }])
      })
    )

    it.live("fails with Refused if nothing listens", () =>
      Effect.gen(function* () {
        const address = yield* Effect.scoped(bareServer(subject, () => {}))
        assert.strictEqual((yield* reasonOf(transport.dial(address, plain)))._tag, "Refused")
        const byName = { ...address, host: "localhost" }
        assert.strictEqual((yield* reasonOf(transport.dial(byName, plain)))._tag, "Refused")
      })
    )

    it.live.each([
      { connectTimeout: undefined, shown: undefined },
      { connectTimeout: "2 seconds", shown: undefined },
      { connectTimeout: "5 seconds", shown: undefined },
      { connectTimeout: "5001 millis", shown: "5s 1ms" },
      { connectTimeout: "20 seconds", shown: "20s" }
    ] as const)("accepts a connectTimeout of $connectTimeout, and warns once if it exceeds 5 seconds", (row) =>
      Effect.gen(function* () {
        const logs: Array<string> = []
        const logger = Logger.make(({ logLevel, message }) => void logs.push(`${logLevel} ${String(message)}`))
        const logsOf = (effect: Effect.Effect<unknown, unknown, Scope.Scope>) =>
          Effect.map(Effect.provide(effect, Logger.layer([logger])), () => logs.splice(0))
        const options = { ...local, connectTimeout: row.connectTimeout }
        const [node, observer] = [subject.make(options), subject.make(options)]
        const { address } = yield* pair(subject)

        for (const first of [node.listen(plain), observer.dial(address, plain)]) {
          const lines = yield* logsOf(first)
          assert.lengthOf(lines, row.shown === undefined ? 0 : 1)
          for (const line of lines) {
            assert.match(
              line,
              new RegExp(`^Warn option "connectTimeout" .* is ${row.shown}, .* after 5 seconds, because`)
            )
          }
        }
        for (const used of [node, observer]) assert.isEmpty(yield* logsOf(used.dial(address, plain)))
      })
    )

    it.live("fails with ConnectTimeout after connectTimeout, and leaves no socket open", () =>
      Effect.gen(function* () {
        const address = yield* blackhole(subject)
        const before = openSockets()
        const start = runningTime()
        const reason = yield* reasonOf(subject.make({ ...local, connectTimeout: "150 millis" }).dial(address, plain))
        assert(reason._tag === "ConnectTimeout")
        assert.deepStrictEqual([reason.millis, reason.taken], [150, false])
        assert.isBelow(runningTime() - start, 1000)
        assert.strictEqual(openSockets(), before)
      })
    )

    it.live("leaves no socket open if it is interrupted, though its scope stays open", () =>
      Effect.gen(function* () {
        const address = yield* blackhole(subject)
        const scope = yield* Scope.make()
        const before = openSockets()
        const dialing = yield* Effect.forkChild(Scope.provide(transport.dial(address, plain), scope), {
          startImmediately: true
        })
        yield* until(() => openSockets() > before)
        yield* Fiber.interrupt(dialing)
        assert.strictEqual(openSockets(), before)
        yield* Scope.close(scope, Exit.void)
      })
    )

    it.live("leaves no socket open, at whatever moment it is interrupted", () =>
      Effect.gen(function* () {
        let accepted = 0
        let closed = 0
        const address = yield* bareServer(subject, (socket) => {
          accepted++
          socket.on("close", () => closed++)
          subject.server(socket, (stream) => stream.resume().on("end", () => stream.end()))
        })
        const before = openSockets()
        const scope = yield* Scope.make()
        for (let turns = 0; turns < 60; turns++) {
          const dialing = yield* Effect.forkChild(Scope.provide(transport.dial(address, plain), scope), {
            startImmediately: true
          })
          for (let turn = 0; turn < turns % 15; turn++) {
            yield* Effect.callback<void>((resume) => void setImmediate(() => resume(Effect.void)))
          }
          yield* Fiber.interrupt(dialing)
        }
        yield* Scope.close(scope, Exit.void)
        yield* until(() => closed === accepted && openSockets() <= before)
      })
    )

    it.live("refuses plain mode beyond loopback without allowPlaintext", () =>
      Effect.gen(function* () {
        for (const host of ["192.0.2.1", "example.com", "2001:db8::1"]) {
          const reason = yield* reasonOf(transport.dial(Address.make(subject.plain, host, 4370), plain))
          assert.strictEqual(reason._tag, "PlaintextRefused")
        }
      })
    )

    it.live("fails in plain mode for addresses with TLS, and for other protocols", () =>
      Effect.gen(function* () {
        for (const protocol of ["tcp", "tls", "ws", "wss"].filter((each) => !subject.dialedPlain.includes(each))) {
          const reason = yield* reasonOf(transport.dial(Address.make(protocol, "127.0.0.1", 4370), plain))
          assert(reason._tag === "ProtocolUnsupported")
          assert.deepStrictEqual(reason.supported, subject.dialedPlain)
        }
      })
    )
  })

  describe("system errors", () => {
    const withCode = (code: string) => Object.assign(new Error(`it failed: ${code}`), { code })

    it("are mapped to reasons", () => {
      const opened: Record<string, string> = {
        ECONNREFUSED: "Refused",
        EADDRINUSE: "AddressInUse",
        EADDRNOTAVAIL: "AddressUnavailable",
        ENOTFOUND: "HostUnknown",
        EAI_AGAIN: "HostUnknown",
        EHOSTUNREACH: "Unreachable",
        ENETUNREACH: "Unreachable",
        ETIMEDOUT: "Unreachable",
        ECONNRESET: "Reset",
        EACCES: "TransportFailed",
        ERR_SSL_WRONG_VERSION_NUMBER: "SecurityFailed",
        ERR_TLS_HANDSHAKE_TIMEOUT: "SecurityFailed",
        CERT_HAS_EXPIRED: "SecurityFailed",
        UNABLE_TO_VERIFY_LEAF_SIGNATURE: "SecurityFailed",
        ESOMETHING: "TransportFailed"
      }
      for (const [code, tag] of Object.entries(opened)) assert.strictEqual(openReason(withCode(code))._tag, tag)
      for (const code of ["ECONNRESET", "EPIPE", "ETIMEDOUT", "EHOSTUNREACH"]) {
        assert.strictEqual(Sockets.streamReason(withCode(code))._tag, "Reset")
      }
      assert.strictEqual(Sockets.streamReason("no error at all")._tag, "TransportFailed")
    })

    it("name the problem of a failed TLS handshake, where it is known", () => {
      const problems: Record<string, string | undefined> = {
        ERR_SSL_WRONG_VERSION_NUMBER: "no_tls",
        ERR_SSL_PACKET_LENGTH_TOO_LONG: "no_tls",
        ERR_SSL_TLSV1_ALERT_DECRYPT_ERROR: "wrong_key",
        ERR_SSL_SSLV3_ALERT_ILLEGAL_PARAMETER: "wrong_key",
        ERR_SSL_SSLV3_ALERT_HANDSHAKE_FAILURE: "nothing_in_common",
        ERR_SSL_TLSV1_ALERT_NO_APPLICATION_PROTOCOL: "other_protocol",
        ERR_SSL_TLSV1_ALERT_PROTOCOL_VERSION: "other_protocol",
        ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED: "certificate_required",
        ERR_SSL_SSLV3_ALERT_CERTIFICATE_EXPIRED: "own_certificate_expired",
        ERR_SSL_TLSV1_ALERT_UNKNOWN_CA: "own_certificate_refused",
        ERR_SSL_SSLV3_ALERT_BAD_CERTIFICATE: "own_certificate_refused",
        CERT_HAS_EXPIRED: "certificate_expired",
        CERT_NOT_YET_VALID: "certificate_not_yet_valid",
        ERR_TLS_CERT_ALTNAME_INVALID: "certificate_name",
        DEPTH_ZERO_SELF_SIGNED_CERT: "certificate_untrusted",
        UNABLE_TO_VERIFY_LEAF_SIGNATURE: "certificate_untrusted",
        INVALID_PURPOSE: "certificate_invalid",
        ERR_TLS_HANDSHAKE_TIMEOUT: undefined
      }
      for (const [code, problem] of Object.entries(problems)) {
        const reason = openReason(withCode(code))
        assert(reason._tag === "SecurityFailed")
        assert.strictEqual(reason.problem, problem, code)
        assert.include(reason.detail, code)
      }
    })

    it("count as Refused for several addresses only if one refused and none timed out", () => {
      const of = (...codes: ReadonlyArray<string>) => openReason(new AggregateError(codes.map(withCode)))._tag
      assert.strictEqual(of("ECONNREFUSED", "ECONNREFUSED"), "Refused")
      assert.strictEqual(of("ENETUNREACH", "ECONNREFUSED"), "Refused")
      assert.strictEqual(of("ECONNREFUSED", "ETIMEDOUT"), "Unreachable")
      assert.strictEqual(of("ENETUNREACH", "EHOSTUNREACH"), "Unreachable")
    })
  })
}
