import { assert, describe, it } from "@effect/vitest"
import * as Peer from "@gc/core/Peer"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as TestClock from "effect/testing/TestClock"
import { bytesOf, nameOf, nodes, openBytes } from "../support/channels.ts"
import { observerOn } from "../support/watching.ts"
import { addressOf, type TestNode } from "../support/world.ts"

describe("the links of a node", () => {
  it.effect("have round-trip times, for the program and for observers", () =>
    Effect.gen(function* () {
      const { network, started, world } = yield* nodes(["a", "b", "c"])
      const [a, b, c] = started as [TestNode, TestNode, TestNode]
      yield* network.latency({ latency: "40 millis" }, ["a", "c"])
      const first = yield* a.cluster.links
      assert.deepStrictEqual(
        first.map(({ name, rtt }) => [name, rtt]),
        [
          [nameOf(b), undefined],
          [nameOf(c), undefined]
        ]
      )
      yield* TestClock.adjust("1 second")
      const links = yield* a.cluster.links
      const rounded = (all: typeof links) => all.map(({ name, rtt }) => [name, Math.round(rtt ?? 0)])
      assert.deepStrictEqual(rounded(links), [
        [nameOf(b), 2],
        [nameOf(c), 80]
      ])
      const observer = yield* observerOn(world, "w")
      const asking = yield* Effect.forkScoped(observer.peers(Peer.fromAddress(addressOf("a"))), {
        startImmediately: true
      })
      yield* TestClock.adjust("1 second")
      const status = yield* Fiber.join(asking)
      assert.deepStrictEqual(rounded(status.links), [
        [nameOf(c), 80],
        [nameOf(b), 2]
      ])
      assert.deepStrictEqual(status.links[0], { ...links[1], ...status.links[0] })
    })
  )

  it.effect("count the messages that wait for a slow reader", () =>
    Effect.gen(function* () {
      const { started } = yield* nodes(["a", "b"])
      const [a, b] = started as [TestNode, TestNode]
      const channel = yield* openBytes(a)
      const reader = yield* openBytes(b)
      yield* Effect.forkScoped(
        Effect.forEach(Array.from({ length: 30 }), () => channel.send(nameOf(b), bytesOf(20_000))),
        { startImmediately: true }
      )
      yield* TestClock.adjust("1 second")
      const [link] = yield* a.cluster.links
      const { bytes = 0, messages = 0 } = link?.waiting ?? {}
      // 256 KiB are in flight.
      assert.isAbove(messages, 5)
      assert.strictEqual(bytes, messages * 20_000)
      let read = 0
      while (read < 30) {
        read += (yield* reader.receive).length
        yield* TestClock.adjust("100 millis")
      }
      assert.deepStrictEqual((yield* a.cluster.links)[0]?.waiting, { messages: 0, bytes: 0 })
    })
  )
})
