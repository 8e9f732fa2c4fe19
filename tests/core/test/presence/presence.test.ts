import { assert, describe, it } from "@effect/vitest"
import * as Presence from "@gc/core/Presence"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import { MaxOpsBeforeYield } from "effect/Scheduler"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import { nodes, on, pair } from "../support/channels.ts"
import { follow, held, openNumbers, textOf, untilShown } from "../support/presences.ts"
import { allSee, eventsAbout, makeWorld, type Settings, type TestNode, until } from "../support/world.ts"

const soon = TestClock.adjust("50 millis")

/** Two nodes with an open presence each. */
const opened = Effect.fnUntraced(function* (settings: Settings = {}) {
  const started = yield* pair(settings)
  return { ...started, atA: yield* openNumbers(started.a), atB: yield* openNumbers(started.b) }
})

describe("the presence entries of a member", () => {
  it.effect("reach a member that joins later, followed by each change", () =>
    Effect.gen(function* () {
      const { atA, atB, world } = yield* opened()
      const entry = yield* held(atA.publish("ada", 1))
      yield* atB.publish("ada", 5)
      const c = yield* world.start("c", { peers: ["a", "b"] })
      yield* until("c is a member", allSee([c], ["a", "b", "c"]))
      const opening = yield* on(c, Presence.make("x", Schema.Finite)).pipe(
        Effect.flatMap((presence) => Effect.map(presence.get("ada"), (found) => ({ atC: presence, found }))),
        Effect.forkChild({ startImmediately: true })
      )
      yield* soon
      const { atC, found } = yield* Fiber.join(opening)
      assert.sameDeepMembers<object>(
        [...found],
        [
          { node: "a@a", key: "ada", value: 1 },
          { node: "b@b", key: "ada", value: 5 }
        ]
      )
      const { lines } = yield* follow(atC)
      yield* Effect.andThen(entry.it.update(2), soon)
      yield* Effect.andThen(entry.end, soon)
      yield* Effect.andThen(entry.it.update(3), soon)
      assert.sameMembers(lines.slice(0, 2), ["+a:ada=1", "+b:ada=5"])
      assert.deepStrictEqual(lines.slice(2), ["+a:ada=2", "-a:ada=2"])
    })
  )

  it.effect("show the latest value of a key, and disappear when its last publication ends", () =>
    Effect.gen(function* () {
      const { atA, atB } = yield* opened()
      const { lines } = yield* follow(atB)
      const first = yield* Effect.tap(held(atA.publish("ada", 1)), soon)
      const second = yield* Effect.tap(held(atA.publish("ada", 1)), soon)
      yield* Effect.andThen(second.it.update(2), soon)
      yield* Effect.andThen(second.end, soon)
      assert.deepStrictEqual(lines, ["+a:ada=1", "+a:ada=2", "+a:ada=1"])
      yield* Effect.andThen(first.end, soon)
      assert.deepStrictEqual(lines, ["+a:ada=1", "+a:ada=2", "+a:ada=1", "-a:ada=1"])
    })
  )

  it.effect.each(["leaves", "is killed", "closes its presence"] as const)("are removed when the member %s", (how) =>
    Effect.gen(function* () {
      const { a, b, world } = yield* pair()
      const [atA, atB] = [yield* held(openNumbers(a)), yield* openNumbers(b)]
      const [own, other] = [yield* follow(atA.it), yield* follow(atB)]
      yield* atA.it.publish("ada", 1)
      yield* untilShown(atB, "a:ada=1")
      yield* Effect.forkChild({ leaves: a.stop, "is killed": world.kill(a), "closes its presence": atA.end }[how])
      yield* untilShown(atB, "")
      yield* until(
        "its own stream ends",
        Effect.sync(() => own.fiber.pollUnsafe()?._tag === "Success")
      )
      yield* soon
      assert.deepStrictEqual(other.lines, ["+a:ada=1", "-a:ada=1"])
      assert.deepStrictEqual([yield* atA.it.entries, yield* Stream.runCollect(atA.it.changes)], [[], []])
    })
  )

  it.effect("cause no warning at a reader that closes its presence while they are in flight", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair()
      const [atA, atB] = [yield* openNumbers(a), yield* held(openNumbers(b))]
      yield* soon
      yield* atB.end
      yield* atA.publish("x", 1)
      yield* TestClock.adjust("10 seconds")
      assert.deepStrictEqual(b.warnings, [])
      yield* untilShown(yield* openNumbers(b), "a:x=1")
    })
  )

  it.effect("are removed during a partition, and return with their current values", () =>
    Effect.gen(function* () {
      const { atA, atB, network } = yield* opened()
      const changes = yield* follow(atB)
      const entry = yield* atA.publish("x", 1)
      yield* atB.publish("x", 9)
      yield* untilShown(atB, "a:x=1 b:x=9")
      yield* network.partition([["a"], ["b"]])
      yield* untilShown(atB, "b:x=9")
      yield* untilShown(atA, "a:x=1")
      yield* entry.update(2)
      yield* network.heal
      for (const each of [atA, atB]) yield* untilShown(each, "a:x=2 b:x=9")
      yield* soon
      assert.strictEqual(changes.text(), "a:x=2 b:x=9")
    })
  )

  it.effect("stay while the member is unreachable, and `synced` does not wait for it", () =>
    Effect.gen(function* () {
      const { network, started } = yield* nodes(["a", "b", "c"])
      const [a, b] = started as [TestNode, TestNode]
      const [atA, atB] = [yield* openNumbers(a), yield* held(openNumbers(b))]
      const entry = yield* atA.publish("x", 1)
      yield* untilShown(atB.it, "a:x=1")
      yield* network.blackhole(["a", "b"])
      yield* entry.update(2)
      yield* until(
        "a is unreachable",
        Effect.sync(() => eventsAbout(b, "a").includes("Unreachable"))
      )
      assert.strictEqual(yield* textOf(atB.it), "a:x=1")
      yield* atB.end
      const again = yield* openNumbers(b)
      yield* again.synced
      yield* network.heal
      yield* untilShown(again, "a:x=2")
    })
  )

  it.effect("are only visible while the incarnation that published them is in `members`", () =>
    Effect.gen(function* () {
      const world = yield* makeWorld()
      const b = yield* world.start("b")
      const checks: Array<Effect.Effect<void>> = []
      const seen = new Set<string>()
      // This subscriber precedes the presence, so it is notified first.
      yield* Stream.runForEach(b.cluster.events, () => Effect.all(checks, { discard: true })).pipe(
        Effect.forkScoped({ startImmediately: true })
      )
      const atB = yield* openNumbers(b)
      const instances: Array<string> = []
      const check = Effect.map(Effect.all([atB.entries, b.cluster.members]), ([entries, members]) => {
        for (const { node, value } of entries) {
          seen.add(`${value} ${members.some(({ instance, name }) => name === node && instance === instances[value])}`)
        }
      })
      checks.push(check)
      yield* follow(atB, () => check)
      for (const life of [0, 1, 2]) {
        const a = yield* world.start("a", { peers: ["b"] })
        instances.push(a.cluster.self.instance)
        yield* (yield* openNumbers(a)).publish(`life${life}`, life)
        yield* untilShown(atB, `a:life${life}=${life}`)
        yield* soon
        // The second incarnation ends unnoticed.
        if (life === 1) yield* world.network.partition([["a"], ["b"]])
        yield* Effect.forkChild(world.kill(a), { startImmediately: true })
        yield* soon
        yield* world.network.restart("a")
        yield* world.network.heal
      }
      assert.deepStrictEqual([...seen], ["0 true", "1 true", "2 true"])
    })
  )

  it.effect("arrive if the fiber that opens the presence yields at each step", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair()
      const atB = yield* Effect.tap(openNumbers(b), soon)
      const atA = yield* Effect.provideService(openNumbers(a), MaxOpsBeforeYield, 4)
      yield* atA.publish("x", 1)
      yield* untilShown(atB, "a:x=1")
    })
  )

  it.effect("reach a reader that reopens its presence without its metadata entry disappearing", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair()
      yield* (yield* openNumbers(a)).publish("x", 1)
      const first = yield* held(openNumbers(b))
      yield* untilShown(first.it, "a:x=1")
      // This entry stays when the presence closes, so that a sees only the next session.
      const [self] = yield* b.cluster.members
      yield* b.cluster.annotate("presence.x", self?.metadata["presence.x"] ?? "")
      yield* first.end
      yield* untilShown(yield* openNumbers(b), "a:x=1")
    })
  )
})

describe("a presence whose node has left", () => {
  it.effect("fails to publish", () =>
    Effect.gen(function* () {
      const { a, atA } = yield* opened()
      const stopping = yield* Effect.forkChild(a.stop)
      yield* until(
        "a has left",
        Effect.sync(() => stopping.pollUnsafe() !== undefined)
      )
      const { message, reason } = yield* Effect.flip(atA.publish("ada", 1))
      assert.deepStrictEqual(
        [reason._tag, message],
        ["NotConnected", 'presence x, key "ada": the presence has closed, or this node has left the cluster']
      )
    })
  )

  it.effect("fails to open, instead of showing nobody", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair()
      // This member says that it has opened the presence, but never sends its entries, as if it were paused.
      yield* b.cluster.annotate("presence.x", "1 1")
      yield* soon
      const opening = yield* Effect.forkChild(on(a, Presence.make("x", Schema.Finite)), { startImmediately: true })
      yield* Effect.forkChild(a.stop)
      yield* until(
        "the opening has ended",
        Effect.sync(() => opening.pollUnsafe() !== undefined)
      )
      assert.strictEqual(
        (yield* Effect.flip(Fiber.join(opening))).message,
        "channel gc/presence/x: the presence has closed, or this node has left the cluster"
      )
    })
  )
})

describe("a presence whose link has broken", () => {
  it.effect("delivers the value that was in flight, without another write", () =>
    Effect.gen(function* () {
      const { atA, atB, b, network } = yield* opened()
      const { lines } = yield* follow(atB)
      yield* network.latency({ latency: "20 millis" })
      yield* atA.publish("same", 0)
      const entry = yield* atA.publish("x", 0)
      for (let value = 1; value <= 10; value++) {
        yield* TestClock.adjust("3 seconds")
        yield* entry.update(value)
        yield* TestClock.adjust(2 * value - 1)
        yield* network.cut("a", "b")
        yield* untilShown(atB, `a:same=0 a:x=${value}`)
      }
      assert.deepStrictEqual(
        lines.filter((line) => line.includes("same")),
        ["+a:same=0"]
      )
      assert.notInclude(eventsAbout(b, "a").join(), "Down")
    })
  )

  it.effect("never shows an entry that has ended during a long outage", () =>
    Effect.gen(function* () {
      const { network, started } = yield* nodes(["a", "b", "c"])
      const [atA, atB] = [yield* openNumbers(started[0]!), yield* openNumbers(started[1]!)]
      const { lines } = yield* follow(atB)
      const tick = yield* atA.publish("tick", 0)
      yield* untilShown(atB, "a:tick=0")
      yield* network.blackhole(["a", "b"])
      const ghost = yield* held(atA.publish("ghost", 1))
      yield* soon
      yield* network.cut("a", "b")
      yield* TestClock.adjust("20 seconds")
      yield* ghost.end
      yield* TestClock.adjust("40 seconds")
      yield* network.heal
      // Frequent changes keep the first update from arriving together with the next one.
      for (let value = 1; !(yield* textOf(atB)).match(/tick=[1-9]/); value++) {
        yield* tick.update(value)
        yield* TestClock.adjust(15)
      }
      assert.notInclude(lines.join(), "ghost")
    })
  )

  it.effect("delivers a write from the outage within 100 ms after the reader has reconnected", () =>
    Effect.gen(function* () {
      const { network, start } = yield* makeWorld()
      const a = yield* start("a", {
        transport: { ...network.transport("a", { port: 4370 }), dial: () => Effect.never }
      })
      const b = yield* start("b", { peers: ["a"] })
      const [atA, atB] = [yield* openNumbers(a), yield* openNumbers(b)]
      const entry = yield* atA.publish("x", 0)
      yield* untilShown(atB, "a:x=0")
      const hasLinks = (count: number) => Effect.map(a.cluster.links, (links) => links.length === count)
      for (let value = 1; value <= 5; value++) {
        const latency = 5 * value
        yield* network.latency({ latency })
        yield* TestClock.adjust("10 seconds")
        yield* network.cut("a", "b")
        yield* until("the link is lost", hasLinks(0), 1_000, 1)
        yield* entry.update(value)
        yield* until("a link is back", hasLinks(1), 5_000, 5)
        assert.isAtMost(yield* untilShown(atB, `a:x=${value}`), 100 + 2 * latency)
      }
    })
  )
})

describe("a subscriber to a presence", () => {
  it.effect("sees only states that the member had, whatever happens to its links", () =>
    Effect.gen(function* () {
      const { atA, atB, network } = yield* opened()
      const differences: Array<number> = []
      yield* follow(atB, (entries) =>
        Effect.sync(() => void differences.push((entries.get("a:x") ?? 0) - (entries.get("a:y") ?? 0)))
      )
      const [x, y] = [yield* atA.publish("x", 0), yield* atA.publish("y", 0)]
      for (let value = 1; value <= 200; value++) {
        yield* x.update(value)
        yield* TestClock.adjust((value * 7) % 11)
        yield* y.update(value)
        if (value % 29 === 0) yield* network.cut("a", "b")
        yield* TestClock.adjust((value * 5) % 7)
      }
      yield* untilShown(atB, "a:x=200 a:y=200")
      assert.sameMembers([...new Set(differences)], [0, 1])
    })
  )

  it.effect("gets only the latest value of each key if it is slow, and no short-lived entries", () =>
    Effect.gen(function* () {
      const { atA, atB } = yield* opened()
      const { lines } = yield* follow(atB, () => Effect.sleep("5 seconds"))
      const [x, y] = [yield* atA.publish("x", 0), yield* held(atA.publish("y", 0))]
      yield* soon
      for (let value = 1; value <= 20; value++) {
        yield* Effect.andThen(x.update(value), y.it.update(value))
        yield* Effect.scoped(Effect.andThen(atA.publish("short", value), soon))
      }
      yield* y.end
      yield* TestClock.adjust("10 seconds")
      assert.deepStrictEqual(lines, ["+a:x=0", "+a:y=0", "+a:x=20", "-a:y=0"])
    })
  )
})

describe("a member that often writes to a presence", () => {
  it.effect("sends the first change at once, and then one message in 20 ms", () =>
    Effect.gen(function* () {
      const { atA, atB } = yield* opened()
      const { lines } = yield* follow(atB)
      yield* soon
      const entry = yield* atA.publish("x", 0)
      yield* TestClock.adjust(5)
      assert.deepStrictEqual(lines, ["+a:x=0"])
      for (let value = 1; value <= 100; value++) yield* Effect.andThen(entry.update(value), TestClock.adjust(2))
      yield* soon
      assert.strictEqual(lines.at(-1), "+a:x=100")
      assert.closeTo(lines.length, 12, 1)
    })
  )

  it.effect("queues nothing more for a hung reader once its link is full, and does not delay others", () =>
    Effect.gen(function* () {
      const { network, started } = yield* nodes(["a", "b", "c"], { detector: "erlang" })
      const [atA, atB, atC] = yield* Effect.forEach(started, (node) => on(node, Presence.make("x", Schema.String)))
      assert(atA !== undefined && atB !== undefined && atC !== undefined)
      const entries = yield* Effect.forEach(Array.from({ length: 25 }), (_, key) => atA.publish(`${key}`, ""))
      yield* soon
      yield* network.pause("b")
      const write = Effect.fnUntraced(function* (from: number, to: number) {
        for (let round = from; round <= to; round++) {
          yield* Effect.forEach(entries, ({ update }) => update(`${round}`.padEnd(4_000)))
          yield* soon
        }
        return (yield* (started[0] as TestNode).cluster.links).find(({ name }) => name === "b@b")?.waiting.bytes
      })
      const shows = (presence: Presence.Presence<string>) =>
        Effect.map(presence.entries, (all) => all.filter(({ value }) => value.trim() === "60").length === 25)
      const waiting = yield* write(1, 40)
      const [later, hasOtherAll] = [yield* write(41, 60), yield* shows(atC)]
      yield* network.resume("b")
      assert.isAbove(waiting ?? 0, 0)
      assert.deepStrictEqual([later, hasOtherAll], [waiting, true])
      yield* until("b has the last values", shows(atB))
    })
  )
})

describe("the schema of a presence", () => {
  it.effect("hides an entry that does not match until a value does, with one warning", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair()
      const older = yield* openNumbers(a)
      const newer = yield* on(b, Presence.make("x", Schema.Union([Schema.Finite, Schema.String])))
      const { lines } = yield* follow(older)
      yield* newer.publish("good", 1)
      const entry = yield* Effect.tap(newer.publish("odd", "one"), soon)
      assert.strictEqual(yield* textOf(older), "b:good=1")
      for (const value of [2, "three", "four", 5]) yield* Effect.andThen(entry.update(value), soon)
      assert.deepStrictEqual(lines, ["+b:good=1", "+b:odd=2", "-b:odd=2", "+b:odd=5"])
      assert.deepStrictEqual(a.warnings, [
        "skipped an entry from b@b, because it does not match the schema of the presence x; use the same schema on all nodes"
      ])
    })
  )

  it.effect("converts the types that JSON lacks", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair()
      const make = Presence.make("x", Schema.Struct({ since: Schema.Date, id: Schema.BigInt }))
      const [atA, atB] = [yield* on(a, make), yield* on(b, make)]
      const value = { since: new Date(5), id: 7n }
      yield* Effect.andThen(atA.publish("ada", value), soon)
      for (const each of [atA, atB]) assert.deepStrictEqual((yield* each.get("ada"))[0]?.value, value)
    })
  )

  it.effect("may be `Void`, for keys without values", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair()
      const make = Presence.make("x", Schema.Void)
      const [atA, atB] = [yield* on(a, make), yield* on(b, make)]
      yield* Effect.andThen(atA.publish("ada", undefined), soon)
      assert.deepStrictEqual<unknown>(yield* atB.entries, [{ node: "a@a", key: "ada", value: undefined }])
    })
  )
})
