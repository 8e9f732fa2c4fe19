import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as TestClock from "effect/testing/TestClock"
import { assertGrammar } from "../support/grammar.ts"
import { allSee, makeWorld, eventsAbout, until } from "../support/world.ts"
import { mesh, names } from "../support/mesh.ts"

describe("a node", () => {
  it.effect("is down at once after a crash, and up again after its restart", () =>
    Effect.gen(function* () {
      const { a, b, c, network, world } = yield* mesh()
      const { instance } = c.cluster.self
      yield* world.kill(c)
      yield* TestClock.adjust("1 second")
      for (const node of [a, b]) assert.deepStrictEqual(eventsAbout(node, "c"), ["Up", "Down closed"])
      yield* network.restart("c")
      const again = yield* world.start("c", { peers: names })
      assert.notStrictEqual(again.cluster.self.instance, instance)
      yield* until("a full mesh again", allSee([a, b, again], names), 2_000)
      yield* TestClock.adjust("1 minute")
      for (const node of [a, b]) {
        assert.deepStrictEqual(eventsAbout(node, "c"), ["Up", "Down closed", "Up"])
        assert.strictEqual(node.events.at(-1)?.member.instance, again.cluster.self.instance)
        assertGrammar(node.events)
      }
    })
  )

  it.effect("is reported as Down and then Up if it restarts before the others notice", () =>
    Effect.gen(function* () {
      const { a, b, c, network, world } = yield* mesh()
      yield* network.partition([["c"]])
      yield* world.kill(c)
      yield* network.restart("c")
      yield* TestClock.adjust("1 second")
      yield* network.heal
      const again = yield* world.start("c", { peers: names })
      yield* until("a full mesh again", allSee([a, b, again], names))
      yield* TestClock.adjust("1 minute")
      for (const node of [a, b]) {
        const [up, down, back, ...more] = eventsAbout(node, "c").filter(
          (event) => event !== "Suspected" && event !== "NameConflict"
        )
        assert.deepStrictEqual([up, back], ["Up", "Up"])
        assert.match(down ?? "", /^Down /)
        assert.lengthOf(more, 0)
        assertGrammar(node.events)
      }
    })
  )

  it.effect("is reported as Left by all members within 250 ms of leaving, without being suspected", () =>
    Effect.gen(function* () {
      const { a, b, c } = yield* mesh()
      yield* c.cluster.leave
      yield* TestClock.adjust("250 millis")
      for (const node of [a, b]) assert.deepStrictEqual(eventsAbout(node, "c"), ["Up", "Updated", "Left"])
      yield* TestClock.adjust("2 minutes")
      for (const node of [a, b]) assert.deepStrictEqual(eventsAbout(node, "c"), ["Up", "Updated", "Left"])
      assert.isTrue(yield* allSee([a, b], ["a", "b"]))
    })
  )

  it.effect("is reported as Left and then Up if it leaves and restarts", () =>
    Effect.gen(function* () {
      const { a, b, c, world } = yield* mesh()
      yield* c.stop
      yield* TestClock.adjust("1 second")
      const again = yield* world.start("c", { peers: names })
      yield* until("a full mesh again", allSee([a, b, again], names), 15_000)
      // Two dials may have crossed, and a node cannot leave on a stopped clock until the spare link has ended.
      yield* TestClock.adjust("2 seconds")
      for (const node of [a, b]) assert.deepStrictEqual(eventsAbout(node, "c"), ["Up", "Updated", "Left", "Up"])
    })
  )

  it.effect("reconnects within a second, without events, if all its links break", () =>
    Effect.gen(function* () {
      const { a, b, c, network } = yield* mesh()
      yield* network.cut("a", "c")
      yield* network.cut("b", "c")
      yield* TestClock.adjust("1 second")
      assert.isTrue(yield* allSee([a, b, c], names))
      yield* TestClock.adjust("1 minute")
      for (const node of [a, b, c]) assert.isTrue(node.events.every((event) => event._tag === "Up"))
    })
  )

  it.effect("is down for the others while it pauses, declares none down, and is up once it resumes", () =>
    Effect.gen(function* () {
      const { a, b, c, network } = yield* mesh()
      yield* network.pause("c")
      yield* TestClock.adjust("30 seconds")
      for (const node of [a, b]) assert.deepStrictEqual(eventsAbout(node, "c"), ["Up", "Suspected", "Down timeout"])
      yield* network.resume("c")
      yield* until("a full mesh again", allSee([a, b, c], names), 2_000)
      yield* TestClock.adjust("1 minute")
      for (const node of [a, b])
        assert.deepStrictEqual(eventsAbout(node, "c"), ["Up", "Suspected", "Down timeout", "Up"])
      for (const other of ["a", "b"]) assert.notInclude(eventsAbout(c, other), "Down timeout")
      for (const node of [a, b, c]) assertGrammar(node.events)
    })
  )

  it.effect("is unreachable, not down, for the only member that cannot reach it", () =>
    Effect.gen(function* () {
      const { a, b, c, network } = yield* mesh()
      yield* network.blackhole(["a", "c"])
      yield* TestClock.adjust("20 seconds")
      assert.deepStrictEqual(eventsAbout(a, "c"), ["Up", "Suspected", "Unreachable"])
      assert.deepStrictEqual(eventsAbout(c, "a"), ["Up", "Suspected", "Unreachable"])
      assert.deepStrictEqual(eventsAbout(b, "c"), ["Up"])
      const member = (yield* a.cluster.members).find((each) => each.name === c.cluster.self.name)
      assert.strictEqual(member?.state, "unreachable")
      yield* network.heal
      yield* TestClock.adjust("40 seconds")
      assert.deepStrictEqual(eventsAbout(a, "c"), ["Up", "Suspected", "Unreachable", "Reachable"])
      assert.deepStrictEqual(eventsAbout(c, "a"), ["Up", "Suspected", "Unreachable", "Reachable"])
    })
  )
})

describe("a partition", () => {
  it.effect("splits the cluster, which is complete again after it heals", () =>
    Effect.gen(function* () {
      const world = yield* makeWorld()
      const all = ["a", "b", "c", "d"]
      const nodes = yield* world.startAll(all)
      yield* until("a full mesh", allSee(nodes, all))
      yield* world.network.partition([
        ["a", "b"],
        ["c", "d"]
      ])
      yield* TestClock.adjust("1 minute")
      assert.isTrue(yield* allSee(nodes.slice(0, 2), ["a", "b"]))
      assert.isTrue(yield* allSee(nodes.slice(2), ["c", "d"]))
      yield* world.network.heal
      yield* until("a full mesh again", allSee(nodes, all), 35_000)
      yield* TestClock.adjust("1 minute")
      for (const node of nodes) {
        const others = all.filter((name) => name !== node.name)
        for (const other of others) {
          const together = "ab".includes(node.name) === "ab".includes(other)
          assert.deepStrictEqual(
            eventsAbout(node, other),
            together ? ["Up"] : ["Up", "Suspected", "Down timeout", "Up"]
          )
        }
      }
    })
  )
})
