import { assert, describe, it } from "@effect/vitest"
import { Cluster } from "@gc/core/Cluster"
import * as Observer from "@gc/core/Observer"
import * as Leader from "@gc/core/Leader"
import * as Peer from "@gc/core/Peer"
import * as Presence from "@gc/core/Presence"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Schema from "effect/Schema"
import * as TestClock from "effect/testing/TestClock"
import { observerOn } from "../support/watching.ts"
import { addressOf, allSee, makeWorld, type TestNode, until } from "../support/world.ts"

const open = Effect.fnUntraced(function* ({ cluster }: TestNode, name: string, ...keys: ReadonlyArray<string>) {
  const presence = yield* Effect.provideService(Presence.make(name, Schema.String), Cluster, cluster)
  for (const key of keys) yield* presence.publish(key, "a value")
})

const mesh = Effect.fnUntraced(function* (names: ReadonlyArray<string> = ["a", "b", "c"]) {
  const world = yield* makeWorld()
  const nodes = yield* world.startAll(names)
  yield* until("a full mesh", allSee(nodes, names))
  const [a, b, c] = nodes as [TestNode, TestNode, TestNode]
  const observer = yield* observerOn(world, "w")
  /** The members, once all changes have arrived. */
  const members = Effect.andThen(TestClock.adjust("1 second"), a.cluster.members)
  const count = Effect.fnUntraced(function* (query?: Observer.PresenceQuery, given?: Effect.Success<typeof members>) {
    const fiber = yield* Effect.forkScoped(observer.presences(given ?? (yield* members), query))
    yield* until(
      "the counts",
      Effect.sync(() => fiber.pollUnsafe() !== undefined)
    )
    return yield* Fiber.join(fiber)
  })
  return { world, nodes, a, b, c, count, members }
})

const nodesOf = (...names: ReadonlyArray<string>) => names.map((name) => ({ node: `${name}@${name}` }))

describe("an observer that counts presences", () => {
  it.effect("dials no node if there is no presence, and asks a node once for all its presences", () =>
    Effect.gen(function* () {
      const { a, b, c, count, world } = yield* mesh()
      const before = world.dials()
      assert.deepStrictEqual([yield* count(), world.dials()], [[], before])
      yield* open(a, "online", "ann", "bob")
      yield* open(b, "online", "bob")
      yield* open(a, "rooms")
      yield* open(c, "workers", "thumbnails")
      assert.deepStrictEqual<unknown>(yield* count(), [
        { name: "online", participants: nodesOf("a", "b"), counted: 2, entries: 3, seenBy: "a@a" },
        { name: "rooms", participants: nodesOf("a"), counted: 1, entries: 0, seenBy: "a@a" },
        { name: "workers", participants: nodesOf("c"), counted: 1, entries: 1, seenBy: "c@c" }
      ])
      assert.strictEqual(world.dials(), before + 2)
      assert.deepStrictEqual([...a.warnings, ...b.warnings, ...c.warnings], [])
    })
  )

  it.effect("includes the entries of groups, and finds a key in any group", () =>
    Effect.gen(function* () {
      const { a, b, count } = yield* mesh()
      yield* open(a, "online", "ann")
      const online = yield* Effect.provideService(Presence.make("online", Schema.String), Cluster, b.cluster)
      yield* online.group("shop").publish("ann", "a value")
      yield* online.group("bank").publish("bob", "a value")
      const [found] = yield* count({ name: "online", key: "bob" })
      assert.deepStrictEqual<unknown>(found?.participants, [
        { node: "a@a", entries: 1, hasKey: false },
        { node: "b@b", entries: 2, hasKey: true }
      ])
    })
  )

  it.effect("counts the entries of each participant, and looks up a key, at the node that it has reached", () =>
    Effect.gen(function* () {
      const { a, b, c, count } = yield* mesh()
      const longest = "\u0001".repeat(256)
      yield* open(a, "online", "ann", longest)
      yield* open(b, "online", "ann")
      yield* open(c, "online")
      const reached = new Map([["b@b", Peer.fromAddress(addressOf("b"))]])
      const lookUp = (key: string, ...holders: ReadonlyArray<string>) =>
        Effect.map(count({ name: "online", key, reached }), (found) => {
          const participants = nodesOf("a", "b", "c").map(({ node }, index) => ({
            node,
            entries: 2 - index,
            hasKey: holders.includes(node)
          }))
          assert.deepStrictEqual<unknown>(found, [
            { name: "online", participants, counted: 3, entries: 3, seenBy: "b@b" }
          ])
        })
      yield* lookUp("ann", "a@a", "b@b")
      yield* lookUp("eve")
      yield* lookUp(longest, "a@a")
      yield* lookUp(longest.repeat(1_000))
      assert.deepStrictEqual(yield* count({ name: "other" }), [])
    })
  )

  it.effect("asks the next node if one is gone, and has no count for the entries of the lost one", () =>
    Effect.gen(function* () {
      const { a, b, count, members, world } = yield* mesh()
      yield* open(a, "online", "ann")
      yield* open(b, "online", "bob")
      const before = yield* members
      yield* world.kill(a)
      yield* until("a is down", allSee([b], ["b", "c"]))
      const participants = [{ node: "a@a" }, { node: "b@b", entries: 1, hasKey: false }]
      assert.deepStrictEqual<unknown>(yield* count({ name: "online", key: "ann" }, before), [
        { name: "online", participants, counted: 1, entries: 1, seenBy: "b@b" }
      ])
    })
  )

  it.effect("gives up after three participants have failed, with the reason and without a count", () =>
    Effect.gen(function* () {
      const { count, members, nodes, world } = yield* mesh(["a", "b", "c", "d"])
      for (const node of nodes) yield* open(node, "online", "ann")
      const before = yield* members
      for (const node of nodes) yield* world.kill(node)
      const dials = world.dials()
      const [status] = yield* count({}, before)
      assert.hasAllKeys(status, ["name", "participants", "counted", "failure"])
      assert.match(String(status?.failure), /^c@c: ./)
      assert.strictEqual(world.dials(), dials + 3)
    })
  )

  it.effect("has no count for a participant whose entries have not arrived, and none for a closed presence", () =>
    Effect.gen(function* () {
      const { a, b, count, members } = yield* mesh()
      const before = yield* Effect.scoped(
        Effect.gen(function* () {
          yield* open(a, "online", "ann")
          // b announces a session, and never sends its entries.
          yield* b.cluster.updateMetadata({ "presence.online": "1 7" })
          const participants = [{ node: "a@a", entries: 1 }, { node: "b@b" }]
          assert.deepStrictEqual<unknown>(yield* count({ name: "online" }), [
            { name: "online", participants, counted: 1, entries: 1, seenBy: "a@a" }
          ])
          return yield* members
        })
      )
      assert.hasAllKeys((yield* count({}, before))[0], ["name", "participants", "counted", "failure"])
    })
  )

  it.effect("reports a failure instead of a count if a node announces a presence that isn't open", () =>
    Effect.gen(function* () {
      const { a, count } = yield* mesh()
      yield* a.cluster.updateMetadata({ "presence.online": "1 7", "presence.note": "of the program" })
      assert.deepStrictEqual<unknown>(yield* count(), [
        {
          name: "online",
          participants: nodesOf("a"),
          counted: 0,
          failure: "a@a: the presence is not open on that node"
        }
      ])
    })
  )
})

describe("Observer.jobsOf", () => {
  it.effect("lists no leader of a job until it runs, then the member that runs it", () =>
    Effect.gen(function* () {
      const { b, c, members } = yield* mesh()
      const participate = ({ cluster }: TestNode) =>
        Effect.forkScoped(Effect.provideService(Leader.run("report", Effect.never), Cluster, cluster))
      yield* participate(c)
      assert.deepStrictEqual(Observer.jobsOf(yield* members), [{ name: "report", leaders: [], waiting: ["c@c"] }])
      yield* participate(b)
      yield* TestClock.adjust("5 seconds")
      assert.deepStrictEqual(Observer.jobsOf(yield* members), [{ name: "report", leaders: ["c@c"], waiting: ["b@b"] }])
    })
  )
})
