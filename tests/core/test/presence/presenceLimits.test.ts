import { assert, describe, it } from "@effect/vitest"
import type * as Presence from "@gc/core/Presence"
import * as Effect from "effect/Effect"
import * as Schema from "effect/Schema"
import * as TestClock from "effect/testing/TestClock"
import { pair } from "../support/channels.ts"
import { held, openAtOnce, openNumbers } from "../support/presences.ts"
import { eventsAbout, makeWorld, type TestNode, until } from "../support/world.ts"

const soon = TestClock.adjust("100 millis")

const openTexts = (node: TestNode, name = "x") => openAtOnce(node, name, Schema.String)

const messageOf = <A, E extends Error, R>(effect: Effect.Effect<A, E, R>) =>
  Effect.map(Effect.flip(effect), ({ message }) => message)

const count = (presence: Presence.Presence<string>) => Effect.map(presence.entries, ({ length }) => length)

const alone = Effect.flatMap(makeWorld(), (world) => world.start("a"))

describe("opening a presence", () => {
  it.effect("fails for an invalid name, and for one that is open", () =>
    Effect.gen(function* () {
      const a = yield* alone
      for (const name of ["", "a b", "n".repeat(56), 5 as never]) {
        assert.match(yield* messageOf(openTexts(a, name)), /option "name" is .*: expected a string of 1 to 55 letters/)
      }
      yield* openTexts(a, "n".repeat(55))
      assert.include(yield* messageOf(openTexts(a, "n".repeat(55))), "already open on this node")
    })
  )

  it.effect("is the only way to use its reserved channel, which openChannel refuses", () =>
    Effect.gen(function* () {
      const { cluster } = yield* alone
      assert.include(
        yield* messageOf(cluster.unstableInternals().channels.open("gc/presence/x")),
        "gc reserves the channels whose names start with"
      )
    })
  )

  it.effect("fails while the metadata is full, and leaves the name free", () =>
    Effect.gen(function* () {
      const a = yield* alone
      yield* a.cluster.updateMetadata({ filler: "x".repeat(4_080) })
      assert.strictEqual((yield* Effect.flip(openNumbers(a)))._tag, "OptionInvalid")
      yield* a.cluster.updateMetadata({})
      yield* openNumbers(a)
    })
  )

  it.effect("fails on a node that cannot receive a whole map", () =>
    Effect.gen(function* () {
      const a = yield* (yield* makeWorld()).start("a", { maxMessageSize: 1_048_575 })
      assert.include(yield* messageOf(openNumbers(a)), 'option "maxMessageSize" is 1048575: expected at least 1048576')
    })
  )
})

describe("publishing an entry", () => {
  it.effect("fails for an invalid key or value, and changes nothing", () =>
    Effect.gen(function* () {
      const texts = yield* openTexts(yield* alone)
      for (const key of ["", "k".repeat(257), undefined as never]) {
        assert.include(yield* messageOf(texts.publish(key, "")), "the key must be a string of 1 to 256 characters")
      }
      assert.include(yield* messageOf(texts.publish(42 as never, "")), "is of type number")
      const entry = yield* held(texts.publish("k", "x".repeat(4_090)))
      assert.strictEqual(
        yield* messageOf(entry.it.update("x".repeat(4_091))),
        'presence x, key "k": the key and value are 4097 characters long as JSON, but the limit is 4096'
      )
      assert.match(yield* messageOf(texts.publish("k", 5 as never)), /does not match the schema: Expected string/)
      assert.lengthOf((yield* texts.get("k"))[0]?.value ?? "", 4_090)
      yield* entry.end
      assert.strictEqual(yield* count(texts), 0)
    })
  )

  it.effect("fails beyond 16 MiB of UTF-8, and a map of exactly that size reaches a new reader", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair({ maxMessageSize: 1_048_576 })
      const texts = yield* openTexts(a)
      const first = yield* held(texts.publish("999", "€".repeat(4_000)))
      for (let key = 1_000; key < 2_395; key++) yield* texts.publish(`${key}`, "€".repeat(4_000))
      const { reason } = yield* Effect.flip(Effect.scoped(texts.publish("end", "€".repeat(4_000))))
      assert(reason._tag === "PresenceFull")
      const room = 12_000 - (reason.bytes - reason.limit)
      const filling = "€".repeat(Math.floor(room / 3)) + "x".repeat(room % 3)
      const last = yield* texts.publish("end", filling)
      assert.include(yield* messageOf(last.update(`${filling}x`)), "16777217 bytes, but the limit is 16777216")
      const reader = yield* openTexts(b)
      yield* until(
        "b has all",
        Effect.map(count(reader), (entries) => entries === 1_397)
      )
      yield* first.end
      yield* until(
        "b has the refused value",
        Effect.map(reader.get("end"), ([entry]) => entry?.value === `${filling}x`)
      )
    })
  )
})

describe("a map that takes several messages", () => {
  it.effect("appears as a whole, even if the link breaks while it is on its way", () =>
    Effect.gen(function* () {
      const { a, b, network } = yield* pair()
      const texts = yield* openTexts(a)
      for (let key = 0; key < 1_500; key++) yield* texts.publish(`${key}`, "x".repeat(4_000))
      yield* soon
      yield* network.latency({ latency: "20 millis" })
      const reader = yield* openTexts(b)
      // This is enough for the announcement and the first part, but not for the credit that the others need.
      yield* TestClock.adjust("70 millis")
      const counts = new Set([yield* count(reader)])
      yield* network.cut("a", "b")
      yield* until(
        "b has all",
        Effect.map(count(reader), (entries) => counts.add(entries).has(1_500)),
        20_000,
        5
      )
      assert.deepStrictEqual([...counts], [0, 1_500])
    })
  )
})

describe("a node that reads a presence", () => {
  /** The node a announces the session 7, and sends messages by hand. */
  const byHand = Effect.fnUntraced(function* (announced = "1 7") {
    const { a, b } = yield* pair()
    const reader = yield* openTexts(b)
    yield* a.cluster.annotate("presence.x", announced)
    const sender = yield* a.cluster.openSender("gc/presence/x")
    const send = (from: number, to: number, json: unknown, session = 7) => {
      const head = Buffer.alloc(16)
      head.writeUInt32BE(session)
      head.writeUIntBE(from, 4, 6)
      head.writeUIntBE(to, 10, 6)
      const bytes = Buffer.concat([head, Buffer.from(JSON.stringify(json))])
      return Effect.forkChild(sender.send("b@b", bytes)).pipe(Effect.andThen(soon), Effect.andThen(count(reader)))
    }
    return { b, reader, send }
  })

  const many = (prefix: string) => Array.from({ length: 150 }, (_, key) => [prefix + key, "x".repeat(4_000)]).flat()

  it.effect.each<readonly [string, unknown, string]>([
    ["have too many parts", [[], [], [0, 18]], "a count of up to 17"],
    ["have a value that is too long", [["k", "x".repeat(4_091)]], "the limit is 4096"],
    ["have a key that is too long", [["k".repeat(257), ""]], "keys of 1 to 256 characters"],
    ["are malformed", { k: "" }, "expected a list"]
  ])("drops the entries of a member until its next whole map if they %s", (row) =>
    Effect.gen(function* () {
      const [, json, reason] = row
      const { b, send } = yield* byHand()
      assert.strictEqual(yield* send(0, 2, [many("first")]), 150)
      assert.strictEqual(yield* send(2, 3, json), 0)
      assert.strictEqual(yield* send(2, 3, [["k", ""]]), 0)
      assert.strictEqual(yield* send(0, 4, [["k", ""]]), 1)
      assert.lengthOf(b.warnings, 1)
      assert.include(b.warnings[0], "dropped the entries from a@a in the presence x")
      assert.include(b.warnings[0], reason)
      assert.notInclude(eventsAbout(b, "a"), "Suspected")
    })
  )

  it.effect("ignores the messages of another session than the announced one", () =>
    Effect.gen(function* () {
      const { send } = yield* byHand()
      assert.strictEqual(yield* send(0, 2, [["k", ""]], 8), 0)
      assert.strictEqual(yield* send(0, 2, [["k", ""]]), 1)
    })
  )

  it.effect("neither reads nor awaits a member with another format", () =>
    Effect.gen(function* () {
      const { reader, send } = yield* byHand("2 7")
      assert.strictEqual(yield* send(0, 2, [["k", ""]]), 0)
      yield* reader.synced
    })
  )
})
