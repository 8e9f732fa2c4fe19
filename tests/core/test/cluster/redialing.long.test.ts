import { assert, describe, it } from "@effect/vitest"
import * as Discovery from "@gc/core/Discovery"
import { TestDiscovery } from "@gc/testkit"
import * as Effect from "effect/Effect"
import * as TestClock from "effect/testing/TestClock"
import { assertGrammar } from "../support/grammar.ts"
import { allSee, makeWorld, peersOf, type Settings, eventsAbout, until } from "../support/world.ts"
import { mesh, names } from "../support/mesh.ts"

describe("redialing", () => {
  it.effect("continues for a listed node that is down", () =>
    Effect.gen(function* () {
      const { a, c, network, world } = yield* mesh()
      yield* world.kill(c)
      yield* TestClock.adjust("2 minutes")
      const before = world.dials("c")
      yield* TestClock.adjust("2 minutes")
      const dials = world.dials("c") - before
      assert.isAtLeast(dials, 4, "two nodes, each within 30 s of the last time")
      assert.isAtMost(dials, 60)
      yield* network.restart("c")
      yield* world.start("c")
      yield* until("a full mesh, though it dials no peer", allSee([a], names), 31_000)
    })
  )

  it.effect("follows the option reconnect", () =>
    Effect.gen(function* () {
      const reconnect = { initial: "1 second", factor: 1, max: "1 second" } as const
      const { c, world } = yield* mesh({ reconnect })
      yield* world.kill(c)
      yield* TestClock.adjust("10 seconds")
      const before = world.dials("c")
      yield* TestClock.adjust("60 seconds")
      const dials = world.dials("c") - before
      assert.isAtLeast(dials, 80, "two nodes, each after 0 to 1 s, and the second of them half a second later")
      assert.isAtMost(dials, 320)
    })
  )

  it.effect('does not happen with reconnect: "never"', () =>
    Effect.gen(function* () {
      const { a, b, c, world } = yield* mesh({ reconnect: "never" })
      yield* world.kill(c)
      yield* TestClock.adjust("10 seconds")
      assert.isTrue(yield* allSee([a, b], ["a", "b"]))
      const before = world.dials("c")
      yield* TestClock.adjust("2 minutes")
      assert.strictEqual(world.dials("c"), before)
    })
  )

  it.effect("does not happen with an infinite refresh interval, which looks once", () =>
    Effect.gen(function* () {
      let lookups = 0
      const world = yield* makeWorld()
      const source = Discovery.poll({
        name: "counted",
        lookup: () =>
          Effect.sync(() => {
            lookups++
            return peersOf(["b"])
          })
      })
      const b = yield* world.start("b")
      const a = yield* world.start("a", { peers: source, refreshInterval: Infinity })
      yield* until("a link", allSee([a, b], ["a", "b"]))
      yield* TestClock.adjust("3 minutes")
      assert.strictEqual(lookups, 1)
      yield* world.kill(b)
      yield* TestClock.adjust("10 seconds")
      const before = world.dials("b")
      yield* TestClock.adjust("3 minutes")
      assert.strictEqual(world.dials("b"), before)
      assert.strictEqual(lookups, 1)
    })
  )

  it.effect("happens with an infinite refresh interval if reconnect is set", () =>
    Effect.gen(function* () {
      const world = yield* makeWorld()
      const b = yield* world.start("b")
      const a = yield* world.start("a", { peers: ["b"], refreshInterval: Infinity, reconnect: {} })
      yield* until("a link", allSee([a, b], ["a", "b"]))
      yield* world.kill(b)
      yield* TestClock.adjust("1 minute")
      yield* world.network.restart("b")
      const again = yield* world.start("b")
      yield* until("a link again", allSee([a, again], ["a", "b"]), 31_000)
    })
  )
})

describe("discovery", () => {
  it.effect("removes no member while its lookups fail", () =>
    Effect.gen(function* () {
      const discovery = yield* TestDiscovery.make({ peers: peersOf(names) })
      const { a, b, c } = yield* mesh({ peers: discovery.source, onRemoved: "disconnect" })
      for (let lookup = 0; lookup < 20; lookup++) {
        yield* discovery.fail("the registry is down")
        yield* TestClock.adjust("5 seconds")
      }
      yield* discovery.break("the registry's client broke")
      yield* TestClock.adjust("2 minutes")
      assert.isTrue(yield* allSee([a, b, c], names))
      for (const node of [a, b, c]) assert.isTrue(node.events.every((event) => event._tag === "Up"))
    })
  )

  /** Removes `c` from the list, in each lookup. */
  const unlisted = Effect.fnUntraced(function* (settings: Settings) {
    const discovery = yield* TestDiscovery.make({ peers: peersOf(names) })
    const started = yield* mesh({ ...settings, peers: discovery.source, peerExchange: false })
    const lookups = (times: number) =>
      Effect.forEach(Array.from({ length: times }), () =>
        Effect.andThen(discovery.set(peersOf(["a", "b"])), TestClock.adjust("5 seconds"))
      )
    return { ...started, discovery, lookups }
  })

  it.effect("keeps a member that it no longer lists, but does not redial it", () =>
    Effect.gen(function* () {
      const { a, b, c, lookups, world } = yield* unlisted({})
      yield* lookups(20)
      assert.isTrue(yield* allSee([a, b, c], names))
      yield* world.kill(c)
      yield* TestClock.adjust("20 seconds")
      const before = world.dials()
      yield* lookups(60)
      assert.strictEqual(world.dials(), before)
      assert.isTrue(yield* allSee([a, b], ["a", "b"]))
    })
  )

  it.effect('disconnects an unlisted member after three lookups with onRemoved: "disconnect"', () =>
    Effect.gen(function* () {
      const { a, b, c, lookups } = yield* unlisted({ onRemoved: "disconnect" })
      yield* lookups(2)
      assert.isTrue(yield* allSee([a, b, c], names))
      yield* lookups(2)
      assert.isTrue(yield* allSee([a, b], ["a", "b"]))
      for (const node of [a, b]) {
        assert.deepStrictEqual(eventsAbout(node, "c").slice(0, 2), ["Up", "Down disconnected"])
        assertGrammar(node.events)
      }
      assert.isTrue(yield* allSee([c], ["c"]))
      yield* TestClock.adjust("2 minutes")
      assert.isTrue(yield* allSee([c], ["c"]), "neither redials")
    })
  )

  it.effect("disconnects an unlisted member after disconnectAfter, unless it is listed again", () =>
    Effect.gen(function* () {
      const { a, b, c, discovery, lookups } = yield* unlisted({ onRemoved: { disconnectAfter: "30 seconds" } })
      yield* lookups(5)
      assert.isTrue(yield* allSee([a, b, c], names))
      yield* discovery.set(peersOf(names))
      yield* TestClock.adjust("1 minute")
      assert.isTrue(yield* allSee([a, b, c], names))
      yield* lookups(12)
      assert.isTrue(yield* allSee([a, b], ["a", "b"]))
    })
  )
})
