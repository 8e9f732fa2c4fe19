import { assert, describe, it } from "@effect/vitest"
import * as Peer from "@gc/core/Peer"
import { TestDiscovery } from "@gc/testkit"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as TestClock from "effect/testing/TestClock"
import { addressOf, allSee, makeWorld, peersOf, seenBy, until } from "../support/world.ts"

describe("a node that joins through one seed", () => {
  for (const [count, busyFor] of [
    [3, 0],
    [16, 0],
    [20, 0],
    [3, 300],
    [16, 300]
  ] as const) {
    it.effect(`has met all of ${count} nodes when awaitDiscovery returns, if the seed pauses for ${busyFor} ms`, () =>
      Effect.gen(function* () {
        const world = yield* makeWorld({ latency: "5 millis" })
        const names = Array.from({ length: count }, (_, index) => `n${index}`)
        yield* until("a mesh", allSee(yield* world.startAll(names), names))
        yield* TestClock.adjust("6 seconds")
        const script = yield* world.start("script", { peers: ["n0"] })
        const seen = yield* Effect.forkChild(Effect.andThen(script.cluster.awaitDiscovery(), seenBy(script)))
        yield* until("a link to the seed", allSee([script], ["n0", "script"]), 1_000, 5)
        yield* world.network.pause("n0")
        yield* TestClock.adjust(busyFor)
        yield* world.network.resume("n0")
        yield* TestClock.adjust("2 seconds")
        assert.isDefined(seen.pollUnsafe())
        assert.lengthOf(yield* Fiber.join(seen), count + 1)
      })
    )
  }

  it.effect.each([1, 3])("only waits for a few round trips to meet %i running nodes", (count) =>
    Effect.gen(function* () {
      const world = yield* makeWorld({ latency: "1 millis" })
      const names = Array.from({ length: count }, (_, index) => `n${index}`)
      const nodes = yield* world.startAll(names)
      yield* until("a mesh", allSee(nodes, names))
      yield* TestClock.adjust("6 seconds")
      const script = yield* world.start("script", { peers: ["n0"] })
      const seen = Effect.forEach([script, ...nodes], (node) => Effect.map(seenBy(node), ({ length }) => length))
      const joining = yield* Effect.forkChild(Effect.andThen(script.cluster.awaitDiscovery(), seen))
      yield* TestClock.adjust("90 millis")
      assert.isDefined(joining.pollUnsafe())
      assert.deepStrictEqual(new Set(yield* Fiber.join(joining)), new Set([count + 1]))
    })
  )

  it.effect.each([3, 16])("has met all of %i nodes when awaitDiscovery returns, if the seed is dialling", (count) =>
    Effect.gen(function* () {
      const world = yield* makeWorld({ latency: "5 millis" })
      const names = Array.from({ length: count }, (_, index) => `n${index}`)
      const nodes = yield* world.startAll(names)
      yield* until("a mesh", allSee(nodes, names))
      yield* world.start("lost", { peers: [] })
      yield* world.network.blackhole(["n0", "lost"])
      yield* TestClock.adjust("6 seconds")
      yield* Effect.forkChild(Effect.ignore(nodes[0]!.cluster.connect(Peer.fromAddress(addressOf("lost")))))
      const script = yield* world.start("script", { peers: ["n0"] })
      const seen = yield* Effect.forkChild(Effect.andThen(script.cluster.awaitDiscovery(), seenBy(script)))
      yield* TestClock.adjust("2 seconds")
      assert.lengthOf(yield* Fiber.join(seen), count + 1)
    })
  )

  it.effect.each([0, 30, 500])("has met a node that came %i ms earlier, if the seed is dialling", (gap) =>
    Effect.gen(function* () {
      const world = yield* makeWorld()
      const seed = yield* world.start("seed")
      yield* world.start("lost")
      yield* world.network.blackhole(["seed", "lost"])
      yield* TestClock.adjust("6 seconds")
      yield* Effect.forkChild(Effect.ignore(seed.cluster.connect(Peer.fromAddress(addressOf("lost")))))
      yield* world.start("first", { peers: ["seed"] })
      yield* TestClock.adjust(gap)
      const second = yield* world.start("second", { peers: ["seed"] })
      const seen = yield* Effect.forkChild(Effect.andThen(second.cluster.awaitDiscovery(), seenBy(second)))
      yield* TestClock.adjust("2 seconds")
      assert.deepStrictEqual(yield* Fiber.join(seen), ["first", "second", "seed"])
    })
  )
})

describe("a node whose first lookup fails", () => {
  it.effect("meets a peer that the source finds a moment later, as gossip does on a machine without a network", () =>
    Effect.gen(function* () {
      const world = yield* makeWorld()
      yield* world.start("a")
      const discovery = yield* TestDiscovery.make()
      yield* discovery.fail("only loopback is available")
      const script = yield* world.start("script", { peers: discovery.source })
      const seen = yield* Effect.forkChild(Effect.andThen(script.cluster.awaitDiscovery(), seenBy(script)))
      yield* TestClock.adjust("20 millis")
      yield* discovery.set(peersOf(["a"]))
      yield* TestClock.adjust("2 seconds")
      assert.deepStrictEqual(yield* Fiber.join(seen), ["a", "script"])
    })
  )
})

describe("the log of a node", () => {
  it.effect("names the node that answers in place of a listed one, as peers does", () =>
    Effect.gen(function* () {
      const world = yield* makeWorld()
      yield* world.start("b")
      const listed = { ...Peer.fromAddress(addressOf("b")), name: "web@b" } as Peer.Peer
      const a = yield* world.start("a", { peers: (yield* TestDiscovery.make({ peers: [listed] })).source })
      yield* TestClock.adjust("22 seconds")
      const [{ failure } = {}] = yield* a.cluster.peers
      assert.include(failure?.detail, "(b@b)")
      assert.lengthOf(a.warnings, 1)
      assert.include(a.warnings[0], `${failure?.detail}; ${failure?.remedy} [another_node]`)
    })
  )

  it.effect("has no warning if the node returns quickly after a power loss", () =>
    Effect.gen(function* () {
      const world = yield* makeWorld()
      const names = ["a", "b"]
      const nodes = yield* world.startAll(names)
      yield* until("a link", allSee(nodes, names))
      // The old run stays silent on its connections, and the new one has another host.
      yield* world.network.blackhole(["a", "b"])
      yield* TestClock.adjust("200 millis")
      const again = yield* world.start("b", { host: "b2", peers: ["a"] })
      yield* until("the node is back", allSee([again], names))
      yield* TestClock.adjust("10 seconds")
      assert.deepStrictEqual(again.warnings, [])
    })
  )
})
