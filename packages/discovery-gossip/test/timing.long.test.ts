import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as TestClock from "effect/testing/TestClock"
import { runOnFakeNetwork } from "./support/fakeNetwork.ts"
import { codeOf } from "./support/running.ts"

const b = "b@127.0.0.1 at tcp://127.0.0.1:4370"
const c = "c@127.0.0.1 at tcp://127.0.0.1:4370"

describe("beacons", () => {
  it.effect("are sent at once, and then every 1 to 5000 ms, like those of libcluster", () =>
    Effect.gen(function* () {
      const { sentAt } = yield* runOnFakeNetwork()
      assert.strictEqual(sentAt[0], 0, "the first one is sent at once")
      yield* TestClock.adjust("50 minutes")
      const gaps = sentAt.slice(1).map((at, index) => at - sentAt[index]!)
      assert.isAbove(gaps.length, 1_000)
      assert.isAtMost(Math.max(...gaps), 5_000)
      const mean = gaps.reduce((sum, gap) => sum + gap, 0) / gaps.length
      assert.isTrue(mean > 2_300 && mean < 2_700, `mean ${mean}`)
      assert.isBelow(Math.min(...gaps), 100)
    })
  )

  it.effect("are sent at the given interval, ± 20 %", () =>
    Effect.gen(function* () {
      const { sentAt } = yield* runOnFakeNetwork({ interval: "10 seconds" })
      yield* TestClock.adjust("1 hour")
      const gaps = sentAt.slice(2).map((at, index) => at - sentAt[index + 1]!)
      assert.isTrue(gaps.every((gap) => gap >= 7_999 && gap <= 12_001))
      assert.isAbove(new Set(gaps).size, 50)
    })
  )

  it.effect("answer new nodes at once, but at most every 50 ms", () =>
    Effect.gen(function* () {
      const { receive, sentAt } = yield* runOnFakeNetwork({ interval: "1 hour" })
      const startedAt = sentAt[0]!
      receive("b")
      yield* TestClock.adjust("1 millis")
      assert.lengthOf(sentAt, 2)
      for (const name of ["c", "d", "e"]) {
        receive(name)
        yield* TestClock.adjust("10 millis")
      }
      yield* TestClock.adjust("200 millis")
      assert.deepStrictEqual(
        sentAt.map((at) => at - startedAt),
        [0, 5, 55]
      )
      receive("b")
      yield* TestClock.adjust("200 millis")
      assert.lengthOf(sentAt, 3, "known nodes get no answer")
    })
  )
})

describe("lookups", () => {
  it.effect("report changes that happen within 10 ms together", () =>
    Effect.gen(function* () {
      const { receive, texts } = yield* runOnFakeNetwork()
      receive("b")
      yield* TestClock.adjust("5 millis")
      receive("c")
      assert.deepStrictEqual(texts(), [])
      yield* TestClock.adjust("5 millis")
      assert.deepStrictEqual(texts(), [`${b}, ${c}`])
    })
  )

  it.effect("report no peers only after the longest beacon interval has passed", () =>
    Effect.gen(function* () {
      const { texts } = yield* runOnFakeNetwork()
      yield* TestClock.adjust("4900 millis")
      assert.deepStrictEqual(texts(), [])
      yield* TestClock.adjust("2 seconds")
      assert.deepStrictEqual(texts(), [""])
    })
  )

  it.effect("remove only the peer that was silent for a lifetime", () =>
    Effect.gen(function* () {
      const { receive, texts } = yield* runOnFakeNetwork()
      receive("b")
      for (let second = 0; second < 29; second++) {
        receive("c")
        yield* TestClock.adjust("1 second")
      }
      assert.deepStrictEqual(texts(), [`${b}, ${c}`])
      yield* TestClock.adjust("3 seconds")
      assert.deepStrictEqual(texts(), [`${b}, ${c}`, c])
    })
  )

  it.effect("keep all peers while too many packets arrive", () =>
    Effect.gen(function* () {
      const { receive, texts } = yield* runOnFakeNetwork()
      receive("b")
      for (let second = 0; second < 120; second++) {
        receive("flood")
        yield* TestClock.adjust("1 second")
      }
      assert.deepStrictEqual(texts(), [b])
      yield* TestClock.adjust("40 seconds")
      assert.deepStrictEqual(texts(), [b, ""])
    })
  )
})

describe("a network that does not work", () => {
  it.effect("gives one failed lookup with the remedy, and no peer is removed", () =>
    Effect.gen(function* () {
      const { lookups, network, receive, texts } = yield* runOnFakeNetwork()
      receive("b")
      yield* TestClock.adjust("1 second")
      network.returnsBeacons = false
      yield* TestClock.adjust("10 minutes")
      assert.lengthOf(texts(), 2)
      assert.strictEqual(texts()[0], b)
      assert.match(
        texts()[1] ?? "",
        /received no beacons for 30 s, not even this node's own.*multicast to 230\.1\.1\.251 on port 45892.*broadcastOnly: true/
      )
      assert.deepStrictEqual(lookups.map(codeOf), [undefined, "no_multicast"])
      network.returnsBeacons = true
      yield* TestClock.adjust("6 seconds")
      assert.strictEqual(texts()[2], b, "the known peers are reported again")
      yield* TestClock.adjust("20 seconds")
      assert.lengthOf(texts(), 3, "each peer gets a whole lifetime again")
      yield* TestClock.adjust("15 seconds")
      assert.deepStrictEqual(texts().slice(3), [""])
    })
  )

  it.effect("does not shorten the lifetime of peers if it recovers soon", () =>
    Effect.gen(function* () {
      const { network, receive, texts } = yield* runOnFakeNetwork()
      receive("b")
      yield* TestClock.adjust("8 seconds")
      network.returnsBeacons = false
      yield* TestClock.adjust("20 seconds")
      network.returnsBeacons = true
      yield* TestClock.adjust("25 seconds")
      assert.deepStrictEqual(texts(), [b])
    })
  )

  it.effect("still lets silent peers expire if it only drops this node's own beacons", () =>
    Effect.gen(function* () {
      const { network, receive, texts } = yield* runOnFakeNetwork()
      network.returnsBeacons = false
      receive("b")
      for (let second = 0; second < 40; second++) {
        receive("c")
        yield* TestClock.adjust("1 second")
      }
      assert.deepStrictEqual(texts(), [`${b}, ${c}`, c])
    })
  )

  it.effect("is reported once if the interface is missing, and retried with growing delays", () =>
    Effect.gen(function* () {
      const { lookups, network, receive, texts, scannedAt, sentAt } = yield* runOnFakeNetwork({ multicastIf: "eth7" })
      network.scan = { joined: 0, problems: ["no interface eth7"] }
      yield* TestClock.adjust("1 minute")
      assert.deepStrictEqual(texts(), [
        "unknown: discovery gossip: no network is available for 230.1.1.251 (no interface eth7); retrying"
      ])
      assert.deepStrictEqual(lookups.map(codeOf), ["no_multicast"])
      const gaps = scannedAt.slice(2).map((at, index) => at - scannedAt[index + 1]!)
      assert.isAtMost(Math.max(...gaps), 3_601)
      const sent = sentAt.length
      network.scan = { joined: 1, problems: [] }
      yield* TestClock.adjust("4 seconds")
      assert.isAbove(sentAt.length, sent, "a beacon is sent as soon as the interface exists")
      receive("b")
      yield* TestClock.adjust("20 millis")
      assert.strictEqual(texts().at(-1), b)
    })
  )

  it.effect("is retried if the port is taken or the socket has failed", () =>
    Effect.gen(function* () {
      const { breakSocket, lookups, network, openedAt, receive, texts } = yield* runOnFakeNetwork()
      receive("b")
      yield* TestClock.adjust("20 millis")
      network.canBind = false
      breakSocket()
      yield* TestClock.adjust("1 minute")
      assert.deepStrictEqual(texts(), [b, "unknown: discovery gossip: the receiving socket failed (EBADF); retrying"])
      assert.deepStrictEqual(lookups.map(codeOf), [undefined, "cannot_listen"])
      assert.isTrue(openedAt.length > 15 && openedAt.length < 40, `${openedAt.length} tries`)
      network.canBind = true
      yield* TestClock.adjust("10 seconds")
      assert.strictEqual(texts().at(-1), b)
      assert.lengthOf(texts(), 3)
    })
  )
})
