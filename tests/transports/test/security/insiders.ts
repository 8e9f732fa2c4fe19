/**
 * A peer that has the cookie, and sends frames with a valid MAC, but with invalid fields.
 */
import { assert, describe, it } from "@effect/vitest"
import * as Observer from "@gc/core/Observer"
import * as Peer from "@gc/core/Peer"
import { Transport } from "@gc/core/Transport"
import * as Effect from "effect/Effect"
import * as Logger from "effect/Logger"
import * as References from "effect/References"
import * as Stream from "effect/Stream"
import * as G from "./gch1.ts"
import { dialAs, acceptAs, party } from "./handshakes.ts"
import { startVictim, cluster, cookie, type Victim } from "./victim.ts"
import { plainTo, plainServer } from "./wire.ts"
import { until, withOwnMetrics } from "../support.ts"
import { addressAt, type TransportUnderTest } from "../transportUnderTest.ts"

export const insiders = (subject: TransportUnderTest): void => {
  const who = { cluster, name: "mallory@127.0.0.1" }

  /** Dials a node with this identity. Returns whether it was admitted. */
  const dial = (victim: Victim, identity: Uint8Array, meta?: Buffer) =>
    Effect.promise(async () => {
      const wire = await plainTo(subject, victim.port)
      const received = await dialAs(wire, party(wire, 0, { identity }), undefined, meta)
      wire.socket.destroy()
      await wire.closed
      return received.length > 0
    })

  const addresses = (count: number) =>
    Buffer.concat(Array.from({ length: count }, () => Buffer.concat([Buffer.of(9), Buffer.from("tcp://h:1")])))

  const text = (length: number) => Buffer.alloc(length, "a")

  const oversize: ReadonlyArray<readonly [what: string, identity: Buffer]> = [
    ["a name of 256 bytes", G.identity(who, { 1: Buffer.concat([text(250), Buffer.from("@h.abc")]) })],
    ["a name of 4,000 bytes", G.identity(who, { 1: text(4_000) })],
    ["an instance of 17 bytes", G.identity(who, { 2: text(17) })],
    ["a generation of 9 bytes", G.identity(who, { 3: Buffer.alloc(9) })],
    ["a generation of 2^53", G.identity(who, { 3: G.int(8, 2n ** 53n) })],
    ["a generation of the day after tomorrow", G.identity(who, { 3: G.int(8, Date.now() + 172_800_000) })],
    ["an attempt of 5 bytes", G.identity(who, { 4: Buffer.alloc(5) })],
    ["a cluster of 65 bytes", G.identity(who, { 5: text(65) })],
    ["a dialed name of 256 bytes", G.identity(who, { 6: text(256) })],
    ["capabilities of 9 bytes", G.identity(who, { 7: Buffer.alloc(9) })],
    ["9 addresses", G.identity(who, { 8: addresses(9) })],
    ["an empty address", G.identity(who, { 8: Buffer.of(0) })],
    ["an application version of 65 bytes", G.identity(who, { 9: text(65) })],
    ["required capabilities of 9 bytes", G.identity(who, { 10: Buffer.alloc(9) })],
    ["a record longer than a frame", G.identity(who, { 200: text(4_096) })],
    ["a record of 60,000 bytes", G.identity(who, { 200: text(60_000) })],
    ["a field that is longer than the record", Buffer.concat([G.identity(who), Buffer.of(200, 0xff, 0xff, 1)])]
  ]

  describe("an identity with a valid MAC", () => {
    for (const [what, identity] of oversize) {
      it.live(`is refused if it has ${what}, whichever side dials, and nothing changes`, () =>
        withOwnMetrics(
          Effect.gen(function* () {
            const victim = yield* startVictim(subject, { security: "plain" })
            const received: Array<number | undefined> = []
            const port = yield* plainServer(subject, (wire) => {
              void acceptAs(wire, party(wire, 0, { identity })).then((frames) => {
                received.push(...frames.map(G.typeOf))
                wire.socket.destroy()
              })
            })
            yield* victim.unchangedBy(
              Effect.gen(function* () {
                assert.isFalse(yield* dial(victim, identity))
                yield* Effect.flip(victim.connect(port))
              }),
              1
            )
            // READY may arrive with a refusal, because some fields are checked against the members.
            assert.notInclude(received, 0x10)
          })
        )
      )
    }

    it.live("is refused if a field is missing, repeated, or unknown and below 128", () =>
      withOwnMetrics(
        Effect.gen(function* () {
          const victim = yield* startVictim(subject, { security: "plain" })
          const unknown = Array.from({ length: 128 }, (_, type) => type).filter((type) => type === 0 || type > 11)
          const wrong = [
            ...unknown.map((type) => G.identity(who, { [type]: Buffer.alloc(0) })),
            ...[1, 2, 3, 4, 5, 7].map((type) => G.identity(who, { [type]: undefined })),
            ...[1, 2, 3, 4, 5, 7].map((type) => Buffer.concat([G.identity(who), twice(type)])),
            Buffer.concat([G.identity(who), G.field(200, text(1)), G.field(200, text(1))]),
            Buffer.alloc(0)
          ]
          const admitted = yield* victim.unchangedBy(
            Effect.forEach(wrong, (identity) => dial(victim, identity), { concurrency: 8 })
          )
          assert.lengthOf(admitted, 131)
          assert.notInclude(admitted, true)
        })
      )
    )

    it.live("is accepted if it has unknown fields from 128 on, which are ignored", () =>
      withOwnMetrics(
        Effect.gen(function* () {
          const victim = yield* startVictim(subject, { security: "plain" })
          const more = Object.fromEntries(Array.from({ length: 128 }, (_, index) => [128 + index, text(3)]))
          assert.isTrue(yield* dial(victim, G.identity(who, more)))
          yield* until(() => victim.events.some(({ member }) => member.name === who.name))
        })
      )
    )
  })

  describe("a node that lacks a capability of the baseline", () => {
    const old = G.identity({ cluster, name: "old@127.0.0.1" }, { 7: G.int(8, 0x7bfe) })

    /** Starts a node, and returns its warnings about nodes that are too old, each with its fields. */
    const start = Effect.gen(function* () {
      const warnings: Array<string> = []
      const logger = Logger.make(({ fiber, logLevel, message }) => {
        const line = `${String(message)} ${JSON.stringify(fiber.getRef(References.CurrentLogAnnotations))}`
        if (logLevel === "Warn" && line.includes("too old")) warnings.push(line)
      })
      const victim = yield* startVictim(subject, { security: "plain" }).pipe(
        Effect.provideService(Logger.CurrentLoggers, new Set([logger])),
        Effect.provideService(References.MinimumLogLevel, "Warn")
      )
      return { victim, warnings }
    })

    const listen = plainServer(subject, (wire) => {
      void acceptAs(wire, party(wire, 0, { identity: old })).then(() => wire.socket.destroy())
    })

    it.live("is refused whenever it dials, with one warning that names it", () =>
      withOwnMetrics(
        Effect.gen(function* () {
          const { victim, warnings } = yield* start
          assert.notInclude(yield* victim.unchangedBy(Effect.replicateEffect(dial(victim, old), 3)), true)
          assert.lengthOf(warnings, 1)
          assert.include(warnings[0], "old@127.0.0.1")
        })
      )
    )

    it.live("is refused when it answers, with a warning that names it", () =>
      withOwnMetrics(
        Effect.gen(function* () {
          const { victim, warnings } = yield* start
          const error = yield* victim.unchangedBy(Effect.flip(victim.connect(yield* listen)), 1)
          assert.strictEqual(error.reason, "capability_missing")
          assert.lengthOf(warnings, 1)
          assert.include(warnings[0], "old@127.0.0.1")
        })
      )
    )

    it.live("causes no such warning without the cookie", () =>
      withOwnMetrics(
        Effect.gen(function* () {
          const { victim, warnings } = yield* start
          const secrets = G.secretsOf(`hex:${"a5".repeat(32)}`, cluster)
          const dialWithoutCookie = Effect.promise(async () => {
            const wire = await plainTo(subject, victim.port)
            const received = await dialAs(wire, party(wire, 0, { identity: old, secrets }))
            wire.socket.destroy()
            return received
          })
          assert.isEmpty(yield* victim.unchangedBy(dialWithoutCookie))
          assert.isEmpty(warnings)
        })
      )
    )

    it.live("is refused by an observer, with an error that names it", () =>
      Effect.gen(function* () {
        const making = Observer.make({ cluster, cookie, security: "plain" })
        const observer = yield* Effect.provideService(making, Transport, subject.make({}))
        const peer = Peer.fromAddress(addressAt(subject, yield* listen, "plain"))
        const error = yield* Effect.flip(Stream.runDrain(observer.observe(peer)))
        assert.strictEqual(error.reason, "capability_missing")
        assert.include(error.detail, "too old (old@127.0.0.1)")
      })
    )
  })

  /** Returns a copy of a field of the identity. */
  const twice = (type: number): Buffer => {
    const record = G.identity(who)
    for (let at = 0; at < record.length; at += 3 + record.readUInt16BE(at + 1)) {
      if (record[at] === type) return record.subarray(at, at + 3 + record.readUInt16BE(at + 1))
    }
    throw new Error(`there is no field ${type}`)
  }

  describe("the metadata of a peer", () => {
    it.live("stores keys such as __proto__ like any other, and changes no object of the node", () =>
      withOwnMetrics(
        Effect.gen(function* () {
          const entries = ["__proto__", "constructor", "prototype", "toString", "hasOwnProperty"]
            .toSorted()
            .map((key): [string, string] => [key, `polluted ${key}`])
          const victim = yield* startVictim(subject, { security: "plain" })
          assert.isTrue(yield* dial(victim, G.identity(who), G.metaOf(entries)))
          yield* until(() => victim.events.some(({ member }) => member.name === who.name))
          const up = victim.events.find(({ member }) => member.name === who.name)!
          assert.deepStrictEqual(Object.entries(up.member.metadata), entries)
          assert.notProperty({}, "polluted")
          assert.strictEqual(Object.prototype.toString.call({}), "[object Object]")
          assert.strictEqual(Object.getPrototypeOf({}), Object.prototype)
          const own = victim.events[0]!.member.metadata
          assert.isEmpty(Object.keys(own))
        })
      )
    )

    it.live("reaches other members with __proto__ as an ordinary entry", () =>
      withOwnMetrics(
        Effect.gen(function* () {
          const metadata = JSON.parse('{"__proto__":"mine","zone":"z1"}') as Record<string, string>
          const a = yield* startVictim(subject, { security: "plain", node: "a@127.0.0.1", metadata })
          const b = yield* startVictim(subject, { security: "plain", node: "b@127.0.0.1" })
          const member = yield* b.connect(a.port)
          assert.deepStrictEqual(Object.entries(member.metadata), [
            ["__proto__", "mine"],
            ["zone", "z1"]
          ])
        })
      )
    )

    it.live("ends the link before the member is up if it is invalid", () =>
      withOwnMetrics(
        Effect.gen(function* () {
          const victim = yield* startVictim(subject, { security: "plain" })
          const wrong: ReadonlyArray<Buffer> = [
            G.metaOf([["a b", "x"]]),
            G.metaOf([["", "x"]]),
            G.metaOf([["k".repeat(65), "x"]]),
            G.metaOf([
              ["a", "1"],
              ["a", "2"]
            ]),
            G.metaOf([
              ["__proto__", "1"],
              ["__proto__", "2"]
            ]),
            G.metaOf([["a", "x".repeat(4_100)]]),
            G.frame(0x10, G.int(4, 1), G.int(2, 9)),
            G.frame(0x11, G.int(4, 1), Buffer.of(0), G.int(4, 0))
          ]
          for (const meta of wrong) yield* dial(victim, G.identity(who), meta)
          yield* Effect.sleep("50 millis")
          assert.deepStrictEqual(
            victim.events.map(({ member }) => member.name),
            ["victim@127.0.0.1"]
          )
          assert.lengthOf(yield* victim.service.members, 1)
        })
      )
    )
  })
}
