/**
 * The fallback on each runtime, whose own TLS it relies on. Each runtime runs one process, which listens and dials.
 */
import { afterAll, assert, beforeAll, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import { Child } from "@gc/harness/Child"
import { allRuntimes, inRuntime, installRuntimes, offline, type Runtime } from "@gc/harness/runtimes"
import * as Effect from "effect/Effect"
import { generateKeyPairSync, sign } from "node:crypto"
import * as tls from "node:tls"
import { bareSocket, serving } from "../peers.ts"
import { until } from "../support.ts"
import { addressAt, type TransportUnderTest } from "../transportUnderTest.ts"
import * as F from "./fallback.ts"
import { forger, type Forgery } from "./forger.ts"
import { flipped } from "./handshakes.ts"
import { groups, groupsOf } from "./hello.ts"
import type { Order, Reply } from "./runtimePeer.ts"
import { tap } from "./tap.ts"

export const runtimes = (subject: TransportUnderTest): void => {
  const key = Buffer.alloc(32, 7)
  const peers = new Map<Runtime, Child>()

  const order = async (runtime: Runtime, given: Order): Promise<Reply> => {
    const peer = peers.get(runtime)!
    const { length } = peer.lines
    peer.type(JSON.stringify(given))
    return JSON.parse(await peer.until("it replied", () => peer.lines[length])) as Reply
  }

  const listen = async (runtime: Runtime, given: Order = {}): Promise<number> => {
    const { message, port } = await order(runtime, given)
    return port ?? assert.fail(message)
  }

  const dial = (runtime: Runtime, port: number, given: Order = {}): Promise<Reply> =>
    order(runtime, { ...given, dial: Address.format(addressAt(subject, port, "psk")) })

  /** Waits for a line in the log of the listener on this port. */
  const logged = (runtime: Runtime, port: number, text: string) => {
    const peer = peers.get(runtime)!
    const has = (line: string) => line.includes(`:${port}`) && line.includes(text)
    return peer.until(`it logged "${text}"`, () => peer.stderr.split("\n").some(has))
  }

  /** Starts a listener with the certificate of the tests, which passes each request for a proof to `act`. */
  const impostor = (act: (socket: tls.TLSSocket, request: Buffer) => void) =>
    serving(
      tls.createServer({ ...F.certificate, ALPNProtocols: [subject.alpn] }, (socket) => {
        socket.on("error", () => {})
        F.onRequest(socket, (request) => act(socket, request))
      })
    )

  beforeAll(async () => {
    await installRuntimes()
    const program = new URL("runtimePeer.ts", import.meta.url)
    for (const runtime of allRuntimes) {
      peers.set(runtime, new Child(inRuntime(runtime, program, subject.module), { env: offline, name: runtime }))
    }
    await Promise.all(allRuntimes.map((runtime) => listen(runtime)))
  }, 300_000)

  afterAll(() => Promise.all(Array.from(peers.values(), (peer) => peer.kill())))

  /** The key exchange of each dialer with each listener, as the security page states it. */
  const exchanges: Readonly<Record<Runtime, Readonly<Record<Runtime, keyof typeof groups>>>> = {
    node: { node: "x25519", bun: "hybrid", deno: "hybrid" },
    bun: { node: "hybrid", bun: "hybrid", deno: "hybrid" },
    deno: { node: "x25519", bun: "hybrid", deno: "hybrid" }
  }

  const otherKey = generateKeyPairSync("ec", { namedCurve: "prime256v1" }).privateKey
  const forged = (...chain: ReadonlyArray<Buffer>): Forgery => ({
    chain,
    sign: (data) => sign("sha256", data, otherKey)
  })
  const member = F.rawCertificate
  const inPem = Buffer.from(F.certificate.cert)

  /** Deno checks no signature if it can't parse the first certificate. */
  const forgeries: Readonly<Record<string, Forgery>> = {
    "as it is": forged(member),
    "with a signature that is not in DER": { chain: [member], sign: () => Buffer.of(0) },
    "with an empty signature": { chain: [member], sign: () => Buffer.alloc(0) },
    "in PEM format": forged(inPem),
    "followed by a byte": forged(Buffer.concat([member, Buffer.of(0)])),
    "followed by its PEM format": forged(Buffer.concat([member, Buffer.from("\n"), inPem])),
    "with a longer length field": forged(Buffer.concat([Buffer.of(0x30, 0x83, 0), member.subarray(2)])),
    "with an indefinite length": forged(Buffer.concat([Buffer.of(0x30, 0x80), member.subarray(4), Buffer.alloc(2)])),
    "behind one that is malformed": forged(Buffer.of(0), member)
  }

  describe.each(allRuntimes)("a dialer on %s", { timeout: 120_000 }, (runtime) => {
    for (const other of allRuntimes) {
      it.live(`authenticates with either cookie to a listener on ${other}, using ${exchanges[runtime][other]}`, () =>
        Effect.gen(function* () {
          const keys = [["gc1:new", 9] as const, ["gc1:me", 7] as const]
          const tape = yield* tap(yield* Effect.promise(() => listen(other, { keys })))
          const seen = new Set<string>()
          for (const used of [...keys, ...keys]) {
            const { message, proofs } = yield* Effect.promise(() => dial(runtime, tape.port, { keys: [used] }))
            assert(proofs !== undefined, message)
            assert.match(proofs[0], new RegExp(`^${used[0]} [0-9a-f]{64}$`))
            assert.strictEqual(proofs[1], proofs[0])
            assert.strictEqual(groupsOf(tape.down()).at(-1), groups[exchanges[runtime][other]])
            seen.add(proofs[0])
          }
          assert.strictEqual(seen.size, 4)
        })
      )

      it(`is refused with another cookie or label by a listener on ${other}, and both say why`, async () => {
        const port = await listen(other)
        assert.include(await dial(runtime, port, { keys: [["gc1:me", 8]] }), { problem: "wrong_key" })
        await logged(other, port, "refused a connection from 127.0.0.1: the peer has a different cookie")
        assert.include(await dial(runtime, port, { keys: [["gc1:you", 7]] }), { problem: "nothing_in_common" })
        await logged(other, port, "refused a connection from 127.0.0.1: the peer does not recognise")
      })

      it.live(`is refused by a listener on ${other} through a relay with a certificate of its own`, () =>
        Effect.gen(function* () {
          const target = yield* Effect.promise(() => listen(other))
          const port = yield* impostor((near, request) => {
            void F.open(subject, target).then(async ({ socket }) => {
              socket.write(request)
              near.end(await F.untilClosed(socket))
            })
          })
          assert.include(yield* Effect.promise(() => dial(runtime, port)), { problem: "wrong_key" })
        })
      )
    }

    /** Dials a forger, and returns the application data that it has received. */
    const sentTo = Effect.fnUntraced(function* (forgery: Forgery) {
      const requests: Array<Buffer> = []
      const first = yield* impostor((socket) => socket.destroy())
      const port = yield* serving(forger(subject.alpn, forgery, first, (data) => requests.push(data)))
      assert.isUndefined((yield* Effect.promise(() => dial(runtime, port))).proofs)
      return requests
    })

    /** Whether a forger gets a proof that the owner of the certificate would accept. */
    const isDeceivedBy = (forgery: Forgery) =>
      Effect.map(sentTo(forgery), (requests) =>
        requests.some((each) => each.equals(F.requestOf("gc1:me", key, member, each.subarray(33, 65))))
      )

    for (const other of allRuntimes) {
      it.live(`sends nothing to a server that shows the certificate of a listener on ${other} without its key`, () =>
        Effect.gen(function* () {
          const { shown, socket } = yield* Effect.promise(async () => F.open(subject, await listen(other)))
          socket.destroy()
          assert.isEmpty(yield* sentTo(forged(shown)))
        })
      )
    }

    it.live("sends its proof of the key to a server that has the certificate's private key", () =>
      Effect.map(
        isDeceivedBy({ chain: [member], sign: (data) => sign("sha256", data, F.certificate.key) }),
        assert.isTrue
      )
    )

    for (const [how, forgery] of Object.entries(forgeries)) {
      it.live(
        `gives no usable proof to a server without the private key that shows a member's certificate ${how}`,
        () => Effect.map(isDeceivedBy(forgery), assert.isFalse)
      )
    }
  })

  describe.each(allRuntimes)("a listener on %s", { timeout: 120_000 }, (runtime) => {
    /** Sends bytes in place of a request, and returns the answer as hexadecimal digits once the listener has closed. */
    const answerTo = async (port: number, change: (request: Buffer) => Buffer): Promise<string> => {
      const { shown, socket } = await F.open(subject, port)
      socket.write(change(F.requestOf("gc1:me", key, shown)))
      return (await F.untilClosed(socket)).toString("hex")
    }

    it("answers a dialer without the key with a single byte, and closes", async () => {
      const port = await listen(runtime)
      for (const [byte, answer] of [
        [0, "f4"],
        [1, "f2"],
        [32, "f2"],
        [33, "f3"],
        [64, "f3"],
        [65, "f3"],
        [96, "f3"]
      ] as const) {
        assert.strictEqual(await answerTo(port, (request) => flipped(request, byte * 8 + 1)), answer, `byte ${byte}`)
      }
      assert.strictEqual(await answerTo(port, () => F.requestOf("gc1:me", key, member)), "f3")
      assert.strictEqual(await answerTo(port, () => subject.opening(Buffer.alloc(8))), "f4")
    })

    it("refuses a request that is too long, even if it begins with a valid one", async () => {
      const port = await listen(runtime)
      assert.strictEqual(await answerTo(port, (request) => Buffer.concat([request, Buffer.of(0)])), "f4")
      // Unread bytes make the listener reset the connection, which can overtake its answer.
      assert.oneOf(await answerTo(port, () => Buffer.alloc(2 ** 20, 0xf0)), ["f4", "f2", ""])
    })

    it("still requires proof of the key from a dialer that resumes a proven TLS session", async () => {
      const port = await listen(runtime)
      const { shown, socket } = await F.open(subject, port)
      const request = F.requestOf("gc1:me", key, shown)
      socket.write(request)
      assert.deepStrictEqual(await F.nextChunk(socket), F.answerOf(key, shown, request))
      // Any tickets have arrived before the answer.
      const session = socket.getSession() ?? assert.fail("there is no session")
      const second = await F.open(subject, port, { session })
      second.socket.write(subject.opening(Buffer.alloc(8)))
      assert.strictEqual((await F.untilClosed(second.socket)).toString("hex"), "f4")
      socket.destroy()
    })

    it("accepts a request that arrives byte by byte", async () => {
      const { shown, socket } = await F.open(subject, await listen(runtime))
      const request = F.requestOf("gc1:me", key, shown)
      const answer = F.nextChunk(socket)
      for (const byte of request) await new Promise((resolve) => socket.write(Buffer.of(byte), resolve))
      assert.deepStrictEqual(await answer, F.answerOf(key, shown, request))
      socket.destroy()
    })

    it("closes without an answer if a request is cut short, or is still incomplete at the deadline", async () => {
      const cut = await F.open(subject, await listen(runtime))
      cut.socket.end(F.requestOf("gc1:me", key, cut.shown).subarray(0, 96))
      assert.isEmpty(await F.untilClosed(cut.socket))
      const port = await listen(runtime, { options: { connectTimeout: "500 millis" } })
      // On a busy machine, the deadline can pass during the TLS handshake.
      const reach = (): ReturnType<typeof F.open> => F.open(subject, port).catch(reach)
      const { socket } = await reach()
      let sent = 0
      const drip = setInterval(() => ++sent < 97 && socket.write(Buffer.of(0xf0)), 100)
      const answer = await F.untilClosed(socket)
      clearInterval(drip)
      assert.isEmpty(answer)
    })

    it.live("makes room by closing idle connections, and not one that has finished its TLS handshake", () =>
      Effect.gen(function* () {
        const port = yield* Effect.promise(() => listen(runtime, { options: { maxPending: 4 } }))
        const { shown, socket } = yield* Effect.promise(() => F.open(subject, port))
        const answer = F.nextChunk(socket)
        // Once it has served a later connection, the listener has seen the end of this handshake.
        assert.strictEqual(yield* Effect.promise(() => answerTo(port, () => Buffer.of(0))), "f4")
        const idle = yield* Effect.replicateEffect(bareSocket(port), 12)
        yield* until(() => idle.filter((each) => !each.resume().closed).length <= 4)
        const request = F.requestOf("gc1:me", key, shown)
        socket.write(request)
        assert.deepStrictEqual(yield* Effect.promise(() => answer), F.answerOf(key, shown, request))
        socket.destroy()
      })
    )

    it.live("keeps at most maxPending connections that have sent no request, and lets a member in", () =>
      Effect.gen(function* () {
        const port = yield* Effect.promise(() => listen(runtime, { options: { maxPending: 4 } }))
        const sockets: Array<tls.TLSSocket> = []
        yield* Effect.addFinalizer(() => Effect.sync(() => sockets.forEach((socket) => socket.destroy())))
        for (let count = 0; count < 12; count++) {
          sockets.push((yield* Effect.promise(() => F.open(subject, port))).socket.resume())
        }
        yield* until(() => sockets.filter(({ closed }) => !closed).length <= 4)
        assert.isDefined((yield* Effect.promise(() => dial("bun", port))).proofs)
      }).pipe(Effect.timeout("30 seconds"))
    )
  })

  describe.each(["bun", "deno"] as const)("a node on %s", { timeout: 120_000 }, (runtime) => {
    const off: Order = { options: { pskFallback: false } }

    it("says so if its peer accepts only pre-shared keys", async () => {
      const { message, problem } = await dial(runtime, await listen("node", off))
      assert.strictEqual(problem, "no_fallback")
      assert.match(message ?? "", /pskFallback.*upgrade gc/)
    })

    it("can neither listen nor dial if pskFallback is false", async () => {
      for (const { message } of [await order(runtime, off), await dial(runtime, await listen("node"), off)]) {
        assert.match(message ?? "", /the pskFallback option is false, but (Bun|Deno) has no pre-shared keys/)
      }
    })
  })

  describe("a node on Deno", () => {
    it("refuses to listen in mtls mode, and names the cause", async () => {
      for (const hasServer of subject.asks ? [false, true] : [false]) {
        assert.include((await order("deno", { mode: "mtls", hasServer })).message, "lacks exportKeyingMaterial")
      }
    }, 120_000)
  })
}
