/** The fallback of the `psk` mode between the transport on Node.js and peers that the test controls. */
import { assert, describe, it } from "@effect/vitest"
import type { StreamOptions } from "@gc/core/StreamOptions"
import * as Effect from "effect/Effect"
import * as net from "node:net"
import * as tls from "node:tls"
import { bareDial, serving } from "./peers.ts"
import { local, psk } from "./security.ts"
import * as F from "./security/fallback.ts"
import { groups, groupsOf, helloOf, recordsOf } from "./security/hello.ts"
import { tap } from "./security/tap.ts"
import { addressOf, onWire, quietly, reasonOf, untilCounted, withOwnMetrics } from "./support.ts"
import { addressAt, type TransportUnderTest } from "./transportUnderTest.ts"

export const fallbacks = (subject: TransportUnderTest): void => {
  const key = Buffer.alloc(32, 7)
  const off: StreamOptions = { ...local, pskFallback: false }

  const listen = (options = local) => Effect.map(subject.make(options).listen(psk), (one) => addressOf(one).port)
  const dial = (port: number, options = local) => subject.make(options).dial(addressAt(subject, port, "psk"), psk)

  /** Starts a listener without pre-shared keys, which passes each request for a proof to `act`. */
  const listener = (act: (socket: tls.TLSSocket, request: Buffer) => void) =>
    serving(
      tls.createServer({ ...F.certificate, ALPNProtocols: [subject.alpn] }, (socket) => {
        socket.setNoDelay(true).on("error", () => {})
        F.onRequest(socket, (request) => act(socket, request))
      })
    )

  describe("two nodes on Node.js, which don't need the fallback for pre-shared keys,", () => {
    it.live("send the same handshake with and without the fallback, on a single connection", () =>
      Effect.gen(function* () {
        /** The extensions of both hellos, apart from their random parts, and the listener's first records. */
        const shapeWith = Effect.fnUntraced(function* (options: StreamOptions) {
          const tape = yield* tap(yield* listen(options))
          yield* dial(tape.port, options)
          const extensions = [tape.up(), tape.down()].map((bytes) =>
            Array.from(helloOf(recordsOf(bytes)[0]!).extensions, ([type, value]) =>
              type === 41 || type === 51 ? [type, value.length] : [type, value.toString("hex")]
            )
          )
          // ServerHello, ChangeCipherSpec, EncryptedExtensions and Finished.
          const lengths = recordsOf(tape.down()).map(({ length }) => length)
          return { extensions, lengths: lengths.slice(0, 4), connections: tape.connections() }
        })
        const shape = yield* shapeWith(local)
        assert.deepStrictEqual(shape, yield* shapeWith(off))
        assert.includeDeepMembers(shape.extensions[1]!, [[41, 2]], "the listener has chosen the pre-shared key")
        assert.strictEqual(shape.connections, 1)
      })
    )

    it.live("refuse the fallback if an attacker asks for it and then relays the second connection", () =>
      Effect.gen(function* () {
        const ports = [yield* listener(() => {}), yield* listen()]
        const port = yield* serving(
          net.createServer((near) => {
            const far = net.connect(ports.shift()!, "127.0.0.1").on("error", () => {})
            near.pipe(far).pipe(near)
          })
        )
        assert.include((yield* reasonOf(dial(port))).message, "asked for the fallback and then refused it")
        assert.isEmpty(ports)
      }).pipe(quietly)
    )
  })

  describe("a listener on Node.js", () => {
    it.live("counts a connection as dropped if it only announces that the dialer will reconnect", () =>
      Effect.gen(function* () {
        const port = yield* listen()
        const { socket } = yield* Effect.promise(() => F.open(subject, port))
        socket.resume().write(Buffer.of(0xf1))
        yield* untilCounted(`gc_${subject.name}_dropped_connections_total`, 1, { reason: "unproven" })
      }).pipe(withOwnMetrics)
    )

    it.live("keeps its application protocol and accepts the proof after a HelloRetryRequest", () =>
      Effect.gen(function* () {
        const tape = yield* tap(yield* listen())
        const { shown, socket } = yield* Effect.promise(() => F.open(subject, tape.port, { ecdhCurve: "P-384:P-256" }))
        assert.deepStrictEqual(groupsOf(tape.down()), [groups.p256, groups.p256])
        assert.strictEqual(socket.alpnProtocol, subject.alpn)
        const request = F.requestOf("gc1:me", key, shown)
        socket.write(request)
        assert.deepStrictEqual(yield* Effect.promise(() => F.nextChunk(socket)), F.answerOf(key, shown, request))
        socket.destroy()
      })
    )

    it.live("sends no certificate for another server name, or if pskFallback is false", () =>
      Effect.gen(function* () {
        for (const [options, servername] of [
          [local, "a.test"],
          [off, F.name]
        ] as const) {
          const port = yield* listen(options)
          assert.instanceOf(yield* Effect.promise(() => bareDial(subject, port, { ...F.asking, servername })), Error)
        }
      }).pipe(quietly)
    )
  })

  describe("a dialer on Node.js", () => {
    it.live("reconnects without its pre-shared key for the fallback, and uses that channel binding", () =>
      Effect.gen(function* () {
        let binding: Buffer | undefined
        const port = yield* listener((socket, request) => {
          binding = F.bindingOf(F.rawCertificate, request)
          const answer = F.answerOf(key, F.rawCertificate, request)
          const first = onWire(Buffer.from("first"))
          // Where the listener may speak first, its frame arrives in the same chunk as the answer.
          socket.write(subject.asks ? answer : Buffer.concat([answer, first]))
          if (subject.asks) subject.server(socket, (stream) => stream.write(first))
        })
        const tape = yield* tap(port)
        const { proof, receive } = yield* dial(tape.port)
        assert.deepStrictEqual(proof, { _tag: "Psk", identity: "gc1:me", channelBinding: new Uint8Array(binding!) })
        assert.strictEqual(Buffer.from((yield* receive)[0]).toString(), "first")
        assert.strictEqual(tape.connections(), 2)
        assert.isFalse(helloOf(recordsOf(tape.up())[0]!).extensions.has(41))
      })
    )

    it.live("sends no proof if pskFallback is false", () =>
      Effect.gen(function* () {
        const tape = yield* tap(yield* listener(() => assert.fail("a proof has arrived")))
        const reason = yield* reasonOf(dial(tape.port, off))
        assert.deepInclude(reason, { _tag: "SecurityFailed", problem: "certificate_shown" })
        assert.strictEqual(tape.connections(), 1)
      })
    )

    it.live("refuses an answer that is reflected, made with another key, cut short or a request to connect again", () =>
      Effect.gen(function* () {
        const answers: ReadonlyArray<readonly [(request: Buffer) => Buffer, object]> = [
          [(request) => Buffer.concat([Buffer.of(0xf0), request.subarray(65)]), { problem: "wrong_key" }],
          [(request) => F.answerOf(Buffer.alloc(32, 8), F.rawCertificate, request), { problem: "wrong_key" }],
          [(request) => F.answerOf(key, F.rawCertificate, request).subarray(0, 32), { _tag: "Reset" }],
          [() => Buffer.of(0xf1), { problem: "other_protocol" }]
        ]
        for (const [answer, expected] of answers) {
          const port = yield* listener((socket, request) => socket.end(answer(request)))
          assert.deepInclude(yield* reasonOf(dial(port)), expected)
        }
      })
    )

    it.live("gives up on a listener that doesn't answer", () =>
      Effect.gen(function* () {
        const reason = yield* reasonOf(dial(yield* listener(() => {}), { connectTimeout: "200 millis" }))
        assert.strictEqual(reason._tag, "ConnectTimeout")
      })
    )
  })
}
