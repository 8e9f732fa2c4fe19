import { assert, describe, it } from "@effect/vitest"
import * as Gossip from "@gc/discovery-gossip"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import * as TestClock from "effect/testing/TestClock"
import { beaconOf, contextOf, freeGroup, tap } from "./support/network.ts"
import { runOnFakeNetwork } from "./support/fakeNetwork.ts"
import { codeOf, run, textOf, untilLookup } from "./support/running.ts"

const b = "b@127.0.0.1 at tcp://127.0.0.1:4370"
const c = "c@127.0.0.1 at tcp://127.0.0.1:4370"

const listen = (options?: Gossip.Options) => runOnFakeNetwork(options, false)

describe("a node with `announce: false`", () => {
  it.effect("sends no beacons, not even to new nodes", () =>
    Effect.gen(function* () {
      const { receive, texts, sentAt } = yield* listen()
      receive("b")
      yield* TestClock.adjust("1 minute")
      receive("c")
      yield* TestClock.adjust("1 minute")
      assert.deepStrictEqual(sentAt, [])
      assert.deepStrictEqual(texts()[0], b)
    })
  )

  it.effect(
    "fails its lookup once if no beacon arrives within the longest interval, and finds the first node that sends one",
    () =>
      Effect.gen(function* () {
        const { lookups, receive, texts } = yield* listen()
        yield* TestClock.adjust("5 seconds")
        assert.deepStrictEqual(texts(), [])
        yield* TestClock.adjust("1 second")
        assert.lengthOf(texts(), 1)
        assert.include(texts()[0], "unknown: discovery gossip: received no beacons for 5 s; this node only listens")
        assert.deepStrictEqual(lookups.map(codeOf), ["nobody_heard"])
        assert.include(
          texts()[0],
          "no other node is announcing itself, or the network drops multicast to 230.1.1.251 on port 45892"
        )
        yield* TestClock.adjust("10 minutes")
        assert.lengthOf(texts(), 1)
        receive("b")
        yield* TestClock.adjust("10 millis")
        assert.deepStrictEqual(texts().slice(1), [b])
      })
  )

  it.effect("says which foreign beacons it has received, if none is from its own cluster", () =>
    Effect.gen(function* () {
      const { lookups, receive, texts } = yield* listen()
      receive("stranger")
      yield* TestClock.adjust("6 seconds")
      assert.include(
        texts()[0],
        "received no beacons from this cluster for 5 s, only beacons made with a different cookie"
      )
      assert.deepStrictEqual(lookups.map(codeOf), ["wrong_cookie"])
    })
  )

  it.effect("names the sender of a beacon with a different cookie beside its peers, until that sender is silent", () =>
    Effect.gen(function* () {
      const { receive, texts } = yield* listen()
      receive("b")
      receive("stranger")
      for (let second = 0; second < 120; second++) {
        yield* TestClock.adjust("1 second")
        receive("b")
      }
      assert.lengthOf(texts(), 3)
      assert.deepStrictEqual([texts()[0], texts()[2]], [b, b])
      assert.include(texts()[1], "10.0.0.1 sent beacons made with a different cookie")
    })
  )

  it.effect("removes a peer that is silent for a lifetime, unless it is the only peer left", () =>
    Effect.gen(function* () {
      const { receive, texts } = yield* listen()
      receive("b")
      for (let second = 0; second < 32; second++) {
        receive("c")
        yield* TestClock.adjust("1 second")
      }
      assert.deepStrictEqual(texts(), [`${b}, ${c}`, c])
      yield* TestClock.adjust("28 seconds")
      assert.lengthOf(texts(), 2)
      yield* TestClock.adjust("10 minutes")
      assert.lengthOf(texts(), 3)
      assert.include(texts()[2], "unknown: discovery gossip: received no beacons for 30 s")
      receive("c")
      yield* TestClock.adjust("10 millis")
      assert.strictEqual(texts()[3], c)
    })
  )

  it.live("finds the nodes on a real network without sending anything", () =>
    Effect.gen(function* () {
      const group = yield* freeGroup
      const tapped = yield* tap(group)
      const source = yield* Gossip.make({ ...group, interval: "20 millis" })
      const listener = yield* run(source, { ...contextOf("o"), announce: false })
      const node = yield* run(source, contextOf("a", { port: 7 }))
      yield* untilLookup(listener, "a@127.0.0.1 at tcp://127.0.0.1:7")
      const count = () => tapped.packets.length
      yield* until("20 beacons", () => count() > 20)
      yield* node.stop
      yield* Effect.sleep("50 millis")
      const before = count()
      // Every node that announces itself answers a new one at once.
      tapped.send(beaconOf("b", { addresses: ["tcp://h:1"] }))
      yield* until("b", () => textOf(listener.lookups.at(-1)).includes("b@127.0.0.1 at tcp://h:1"))
      yield* Effect.sleep("200 millis")
      assert.strictEqual(count(), before + 1, "only the beacon of b")
      assert.deepStrictEqual(
        node.lookups.filter((lookup) => textOf(lookup).includes("o@")),
        []
      )
    })
  )

  it.live("opens no socket for sending", () =>
    Effect.gen(function* () {
      const group = yield* freeGroup
      const tapped = yield* tap(group)
      const running = yield* run(yield* Gossip.make(group), { ...contextOf("o"), announce: false })
      tapped.send(beaconOf("b", { addresses: ["tcp://h:1"] }))
      yield* until("b", () => running.lookups.length > 0)
      const sockets = process.getActiveResourcesInfo().filter((kind) => kind === "UDPWrap")
      assert.lengthOf(sockets, 2, "the tap and the receiver")
    })
  )
})
