import { assert, describe, it } from "@effect/vitest"
import * as ClusterCache from "@gc/cache"
import type { Options as ClusterOptions } from "@gc/core/Cluster"
import { beforeLeaving } from "@gc/core/unstable/Node"
import { TestNodes } from "@gc/testkit"
import {
  Cause,
  Clock,
  Context,
  type Duration,
  Effect,
  Exit,
  Fiber,
  Layer,
  Logger,
  Metric,
  Option,
  type Scope,
  Semaphore
} from "effect"
import { TestClock } from "effect/testing"
import { AsyncLocalStorage } from "node:async_hooks"
import { vi } from "vitest"

type Lookup = (key: string) => Effect.Effect<unknown, unknown, Scope.Scope>

const pass = (duration: Duration.Input = "100 millis") => TestClock.adjust(duration)

const start = <A, E>(effect: Effect.Effect<A, E>) => Effect.forkChild(effect, { startImmediately: true })

/** Starts two nodes with a cache each. By default, a value is the version that the database had when its lookup began. */
const setup = Effect.fnUntraced(function* (
  options: ClusterCache.Limits & { lookup?: Lookup } = {},
  cluster: Partial<ClusterOptions> = {}
) {
  const warnings: Array<string> = []
  const logger = Logger.layer([
    Logger.make(({ logLevel, message }) => void (logLevel === "Warn" && warnings.push(String(message))))
  ])
  const net = yield* Effect.provide(TestNodes.make(["a", "b"], { cluster }), logger)
  const database = { version: 1, lookups: 0, delay: 0 }
  const lookup: Lookup = () =>
    Effect.suspend(() => {
      database.lookups++
      const found = Effect.succeed(database.version)
      return database.delay > 0 ? Effect.delay(found, database.delay) : found
    })
  const open = (node: TestNodes.TestNode, name = "prices") => {
    class Prices extends ClusterCache.Service<Prices>()("Prices", { name, lookup, ...options }) {}
    return Effect.map(node.build(Prices.layer), Context.get(Prices))
  }
  const [a, b] = [yield* open(net.nodes.a), yield* open(net.nodes.b)]
  yield* pass()
  const write = Effect.sync(() => ++database.version)
  return { ...net, a, b, database, logger, open, warnings, write }
})

describe("get", () => {
  it.effect("shares one lookup, which survives the interruption of the reader that began it", () =>
    Effect.gen(function* () {
      const { a, database } = yield* setup()
      database.delay = 50
      const [first, second] = [yield* start(a.get("tea")), yield* start(a.get("tea"))]
      yield* Fiber.interrupt(first)
      yield* pass()
      assert.deepStrictEqual([yield* Fiber.join(second), yield* a.get("tea"), database.lookups], [1, 1, 1])
    })
  )

  it.effect("stops a lookup that has no reader left, and closes its scope", () =>
    Effect.gen(function* () {
      let closed = 0
      const lookup = () =>
        Effect.andThen(
          Effect.addFinalizer(() => Effect.sync(() => closed++)),
          Effect.never
        )
      const { a } = yield* setup({ lookup })
      for (const count of [1, 2]) {
        yield* Fiber.interrupt(yield* start(a.get("tea")))
        assert.strictEqual(closed, count)
      }
    })
  )

  it.effect("doesn't cache a failure, a defect or an interruption", () =>
    Effect.gen(function* () {
      const ends = [Effect.fail("down"), Effect.die("bug"), Effect.interrupt, Effect.succeed("tea")]
      const { a } = yield* setup({ lookup: () => ends.shift()! })
      const exits = yield* Effect.replicateEffect(Effect.exit(a.get("tea")), 5)
      assert.deepStrictEqual(exits.map(Exit.isSuccess), [false, false, false, true, true])
    })
  )

  it.effect("keeps a value for a minute by default", () =>
    Effect.gen(function* () {
      const { a, write } = yield* setup()
      yield* Effect.andThen(a.get("tea"), write)
      yield* pass("59 seconds")
      assert.strictEqual(yield* a.get("tea"), 1)
      yield* pass("1 second")
      assert.strictEqual(yield* a.get("tea"), 2)
    })
  )

  it.effect("forgets the value that has gone longest without a read when it is full", () =>
    Effect.gen(function* () {
      const { a, write } = yield* setup({ capacity: 2 })
      yield* Effect.forEach(["tea", "milk", "tea", "cake"], a.get)
      yield* write
      assert.deepStrictEqual(yield* Effect.forEach(["tea", "milk"], a.get), [1, 2])
    })
  )

  it.effect("starts another lookup for a later reader if one is stuck, and gives its value to all readers", () =>
    Effect.gen(function* () {
      const ends = [Effect.never, Effect.succeed("tea")]
      const { a } = yield* setup({ lookup: () => ends.shift()! })
      const first = yield* start(a.get("tea"))
      yield* pass("3 seconds")
      assert.deepStrictEqual([yield* a.get("tea"), yield* Fiber.join(first)], ["tea", "tea"])
    })
  )

  it.effect("doesn't let a stuck lookup hold up the readers that came after a write", () =>
    Effect.gen(function* () {
      const ends = [Effect.never, Effect.succeed("tea")]
      const { a, run } = yield* setup({ lookup: () => ends.shift()! })
      yield* Effect.andThen(start(a.get("tea")), run(a.invalidate("tea")))
      const later = yield* start(a.get("tea"))
      yield* pass("3 seconds")
      assert.deepStrictEqual(later.pollUnsafe(), Exit.succeed("tea"))
    })
  )

  it.effect("doesn't take a lookup for stuck because its node was paused", () =>
    Effect.gen(function* () {
      const { a, database, network, run } = yield* setup()
      database.delay = 500
      yield* Effect.all([start(a.get("tea")), network.pause("a"), pass("5 seconds")])
      const later = yield* start(a.get("tea"))
      assert.strictEqual(database.lookups, 1)
      yield* Effect.andThen(network.resume("a"), run(Fiber.join(later)))
    })
  )

  it.effect("starts few lookups for a key that is merely slow, and answers everyone with the first", () =>
    Effect.gen(function* () {
      const { a, database } = yield* setup()
      database.delay = 20_000
      const readers = yield* Effect.replicateEffect(Effect.tap(start(a.get("tea")), pass("1 second")), 20)
      assert.deepStrictEqual([readers.filter((reader) => reader.pollUnsafe() === undefined), database.lookups], [[], 3])
    })
  )

  it.effect("gives each reader its own copy, which neither another reader nor the lookup can change", () =>
    Effect.gen(function* () {
      const row = { price: { cents: 100 } }
      const { a, run } = yield* setup({ lookup: () => Effect.delay(Effect.succeed(row), 10) })
      const discount = Effect.map(a.get("tea"), (value) => ((value as typeof row).price.cents -= 10))
      assert.deepStrictEqual(yield* run(Effect.all([discount, discount], { concurrency: 2 })), [90, 90])
      row.price.cents = 1
      assert.deepStrictEqual(yield* Effect.all([discount, discount]), [90, 90])
    })
  )

  it.effect("warns once about slow copies, and shares a value that the lookup has frozen", () =>
    Effect.gen(function* () {
      const texts = Object.fromEntries(Array.from({ length: 50_000 }, (_, index) => [`text ${index}`, "Tea"]))
      const frozen = Object.freeze({ ...texts })
      const { a, warnings } = yield* setup({ lookup: (key) => Effect.succeed(key === "frozen" ? frozen : texts) })
      for (const value of yield* Effect.replicateEffect(a.get("frozen"), 8)) assert.strictEqual(value, frozen)
      assert.deepStrictEqual(warnings, [])
      yield* Effect.replicateEffect(a.get("plain"), 8, { discard: true })
      assert.lengthOf(warnings, 1)
      assert.match(warnings.join(), /own copy of a value with 50000 fields.*Object\.freeze/)
    })
  )

  it.effect("fails the readers of a lookup that waits for itself, and not those of a slow one", () =>
    Effect.gen(function* () {
      const lookup: Lookup = (key) => (key === "slow" ? Effect.sleep("59 seconds") : cache.get(key))
      const { a } = yield* setup({ lookup })
      const cache: ClusterCache.ClusterCache<string, unknown, unknown> = a
      const [slow, stuck] = [yield* start(a.get("slow")), yield* start(a.get("tea"))]
      yield* pass("61 seconds")
      assert.deepStrictEqual(slow.pollUnsafe(), Exit.void)
      assert.match(String(stuck.pollUnsafe()), /a lookup of the cache prices has not finished after 60 s/)
    })
  )

  it.effect("frees a reader that holds the connection for which its lookup waits without interruption", () =>
    Effect.gen(function* () {
      const connection = yield* Semaphore.make(1)
      const { a } = yield* setup({ lookup: () => Effect.uninterruptible(connection.withPermit(Effect.succeed(1))) })
      const transaction = yield* start(connection.withPermit(a.get("tea")))
      yield* pass("61 seconds")
      assert.match(String(transaction.pollUnsafe()), /has not finished after 60 s/)
      assert.strictEqual(yield* a.get("tea"), 1)
    })
  )

  it.effect("lets a reader time out while its lookup can't be interrupted", () =>
    Effect.gen(function* () {
      const connection = yield* Semaphore.make(1)
      const { a } = yield* setup({ lookup: () => Effect.uninterruptible(connection.withPermit(Effect.succeed(1))) })
      const read = connection.withPermit(Effect.timeoutOption(a.get("tea"), "1 second"))
      const transaction = yield* Effect.forkDetach(read, { startImmediately: true })
      yield* pass("2 seconds")
      assert.deepStrictEqual(transaction.pollUnsafe(), Exit.succeed(Option.none()))
      assert.strictEqual(yield* a.get("tea"), 1)
    })
  )

  it.effect("hides the reader's services and AsyncLocalStorage from the lookup, but continues its trace", () =>
    Effect.gen(function* () {
      const Transaction = Context.Service<string>("Transaction")
      const storage = new AsyncLocalStorage<string>()
      const lookup = () =>
        Effect.all([
          Effect.serviceOption(Transaction),
          Effect.sync(() => storage.getStore()),
          Effect.map(Effect.currentSpan, ({ name }) => name)
        ])
      const { a } = yield* setup({ lookup })
      const read = a.get("tea").pipe(Effect.provideService(Transaction, "open"), Effect.withSpan("request"))
      const seen = yield* Effect.promise(() => storage.run("request", () => Effect.runPromise(read)))
      assert.deepStrictEqual(seen, [Option.none(), undefined, "request"])
    })
  )
})

describe("change", () => {
  it.effect("makes each node look up the key once more, and leaves other keys and caches alone", () =>
    Effect.gen(function* () {
      const { a, b, database, nodes, open, run, write } = yield* setup()
      const [twin, other] = [yield* open(nodes.a), yield* open(nodes.b, "users")]
      const readAll = Effect.all([a.get("tea"), b.get("tea"), twin.get("tea"), b.get("milk"), other.get("tea")])
      yield* readAll
      assert.strictEqual(yield* run(a.change("tea", write)), 2)
      assert.strictEqual(yield* a.get("tea"), 2)
      assert.deepStrictEqual(yield* readAll, [2, 2, 2, 1, 1])
      assert.strictEqual(database.lookups, 5 + 3)
    })
  )

  it.effect("doesn't keep or share a lookup that was under way, even if that ends last", () =>
    Effect.gen(function* () {
      const { a, b, database, run, write } = yield* setup()
      database.delay = 500
      const early = yield* start(Effect.all([a.get("tea"), b.get("tea")], { concurrency: 2 }))
      yield* pass()
      database.delay = 0
      yield* run(a.change("tea", write))
      assert.strictEqual(yield* run(a.get("tea")), 2)
      yield* pass("1 second")
      assert.deepStrictEqual(yield* Fiber.join(early), [1, 1])
      assert.deepStrictEqual([yield* a.get("tea"), yield* b.get("tea")], [2, 2])
    })
  )

  it.effect("looks a key up after 1, 2, 4 and 8 seconds if its write was interrupted", () =>
    Effect.gen(function* () {
      const { a, b, database } = yield* setup()
      yield* Fiber.interrupt(yield* start(a.change("tea", Effect.never)))
      yield* pass("1 millis")
      const seconds: Array<number> = []
      for (let second = 0; second < 12; second++) {
        const before = database.lookups
        yield* b.get("tea")
        if (database.lookups > before) seconds.push(second)
        yield* pass("1 second")
      }
      assert.deepStrictEqual(seconds, [0, 1, 2, 4, 8])
    })
  )

  it.effect("looks up each changed key twice more, and no other, at 1,000 writes a second", () =>
    Effect.gen(function* () {
      const lookups = new Map<string, Array<number>>()
      const lookup: Lookup = (key) =>
        Effect.map(Clock.currentTimeMillis, (now) => lookups.getOrInsert(key, []).push(now))
      const { a, b, run } = yield* setup({ lookup })
      const watched = ["tea", "7/milk", "70/milk", ...Array.from({ length: 200 }, (_, index) => `steady/${index}`)]
      yield* Effect.forEach(watched, b.get)
      yield* run(a.change(["tea", { prefix: "7/" }], Effect.void))
      const changedAt = yield* Clock.currentTimeMillis
      for (let step = 0; step < 100; step++) {
        yield* Effect.forEach(watched, b.get)
        for (let index = 0; index < 100; index++) yield* start(a.change(`order/${step}/${index}`, Effect.void))
        yield* pass()
      }
      const again = watched.flatMap((key) => {
        const seconds = lookups.get(key)!.map((at) => Math.round((at - changedAt) / 1_000))
        return seconds.length > 1 ? [[key, seconds.slice(1)]] : []
      })
      assert.deepStrictEqual(again, [
        ["tea", [0, 1, 5]],
        ["7/milk", [0, 1, 5]]
      ])
    })
  )

  it.effect("reaches the other nodes with an empty, an ill-formed and an oversized key", () =>
    Effect.gen(function* () {
      const { a, b, run, write } = yield* setup({}, { maxMessageSize: 4_096 })
      for (const key of ["", "\ud800", "__proto__", "x".repeat(2_000), "x".repeat(1_000_000)]) {
        yield* b.get(key)
        const version = yield* run(a.change(key, write))
        assert.strictEqual(yield* b.get(key), version)
      }
    })
  )
})

describe("invalidate and invalidateAll", () => {
  it.effect("make every node forget one key, or all of them", () =>
    Effect.gen(function* () {
      const { a, b, run, write } = yield* setup()
      const readAll = Effect.all([a.get("tea"), a.get("milk"), b.get("tea"), b.get("milk")])
      yield* Effect.all([readAll, write, run(a.invalidate("tea"))])
      assert.deepStrictEqual(yield* readAll, [2, 1, 2, 1])
      yield* Effect.all([write, run(b.invalidateAll)])
      assert.deepStrictEqual(yield* readAll, [3, 3, 3, 3])
    })
  )

  it.effect("load everything only once after invalidateAll", () =>
    Effect.gen(function* () {
      const { a, b, database, run } = yield* setup()
      yield* run(a.invalidateAll)
      yield* Effect.replicateEffect(Effect.andThen(b.get("tea"), pass("1 second")), 8)
      assert.strictEqual(database.lookups, 1)
    })
  )

  it.effect("take several keys and prefixes", () =>
    Effect.gen(function* () {
      const { a, b, run, write } = yield* setup()
      const readAll = Effect.forEach(["7/tea", "7/milk", "70/tea", "8/tea", "cake"], b.get)
      yield* Effect.all([readAll, write, run(a.invalidate({ prefix: "7/" }))])
      assert.deepStrictEqual(yield* readAll, [2, 2, 1, 1, 1])
      yield* Effect.all([run(a.change(["cake", { prefix: "8/" }], write)), a.invalidate([])])
      assert.deepStrictEqual(yield* readAll, [2, 2, 1, 3, 3])
    })
  )

  it.effect("apply a prefix to a lookup that is under way, and to values that are only read after many more", () =>
    Effect.gen(function* () {
      const { a, database, run, write } = yield* setup()
      yield* Effect.forEach(["7/milk", "8/milk"], a.get)
      database.delay = 500
      const early = yield* start(a.get("7/tea"))
      database.delay = 0
      yield* Effect.andThen(write, run(a.invalidate({ prefix: "7/" })))
      assert.strictEqual(yield* run(Fiber.join(early)), 1)
      yield* run(a.invalidate(Array.from({ length: 100 }, (_, index) => ({ prefix: `9${index}/` }))))
      assert.deepStrictEqual(yield* Effect.forEach(["7/tea", "7/milk", "8/milk"], a.get), [2, 2, 1])
    })
  )

  it.effect("keep the other keys when their own fill many frames", () =>
    Effect.gen(function* () {
      const { a, b, run, write } = yield* setup()
      const keys = Array.from({ length: 20_000 }, (_, index) => `${"product/".repeat(5)}${index}`)
      const readAll = Effect.forEach([keys[0]!, keys.at(-1)!, "tea"], b.get)
      yield* Effect.all([readAll, write, run(Effect.forEach(keys, a.invalidate, { concurrency: "unbounded" }))])
      assert.deepStrictEqual(yield* readAll, [2, 2, 1])
    })
  )
})

describe("a member that doesn't answer", () => {
  it.effect("delays a write until it is down, which its caller can cut short", () =>
    Effect.gen(function* () {
      const { a, network, write } = yield* setup()
      yield* network.pause("b")
      const changing = yield* start(a.change("tea", write))
      const impatient = yield* start(Effect.timeoutOption(a.change("tea", write), "1 second"))
      yield* pass("5 seconds")
      assert.deepStrictEqual([changing.pollUnsafe(), impatient.pollUnsafe()], [undefined, Exit.succeed(Option.none())])
      yield* pass("2 seconds")
      assert.deepStrictEqual(changing.pollUnsafe(), Exit.succeed(2))
    })
  )

  it.effect(
    "has stopped using its values when a write returns, if the writer has declared it down, but a member without a cache reaches it",
    () =>
      Effect.gen(function* () {
        const { a, b, network, nodes, run, start: startNode, write } = yield* setup()
        yield* run((yield* startNode("worker")).cluster.awaitMembers(3))
        yield* b.get("tea")
        yield* Effect.andThen(network.blackhole(["a", "b"]), nodes.a.cluster.disconnect(nodes.b.cluster.self.name))
        yield* run(a.change("tea", write))
        assert.lengthOf(yield* nodes.a.cluster.members, 2)
        assert.strictEqual(yield* b.get("tea"), 2)
      })
  )

  it.effect("delays no write after it has left", () =>
    Effect.gen(function* () {
      const { a, b, nodes, write } = yield* setup()
      yield* Effect.andThen(b.get("tea"), nodes.b.stop)
      const changing = yield* start(a.change("tea", write))
      yield* pass()
      assert.deepStrictEqual(changing.pollUnsafe(), Exit.succeed(2))
    })
  )

  it.effect("no longer delays writes once it is unreachable, and the lasting doubt is logged", () =>
    Effect.gen(function* () {
      const { a, database, network, open, run, start: startNode, warnings, write } = yield* setup()
      yield* open(yield* startNode("c"))
      yield* network.blackhole(["a", "b"])
      yield* pass("16 seconds")
      const changing = yield* start(a.change("tea", write))
      yield* pass()
      assert.deepStrictEqual(changing.pollUnsafe(), Exit.succeed(2))
      assert.match(warnings.join(), /look up every read, because node@b does not answer/)
      database.delay = 50
      yield* run(
        Effect.all(
          Array.from({ length: 100 }, () => a.get("tea")),
          { concurrency: "unbounded" }
        )
      )
      assert.strictEqual(database.lookups, 2)
    })
  )
})

describe("a cache that nobody reads", () => {
  it.effect("sends nothing, and still has its values afterwards", () =>
    Effect.gen(function* () {
      const { a, database, nodes, warnings } = yield* setup({ maxAge: "1 hour" })
      const links = (
        [
          ["a", "node@b"],
          ["b", "node@a"]
        ] as const
      ).map(([host, peer]) => vi.spyOn(nodes[host].cluster.unstableInternals().links.to(peer)!, "trySend"))
      yield* Effect.andThen(a.get("tea"), pass("61 seconds"))
      assert.isAbove(links[0]!.mock.calls.length, 0)
      for (const link of links) link.mockClear()
      yield* pass("5 minutes")
      assert.deepStrictEqual(
        links.flatMap(({ mock }) => mock.calls),
        []
      )
      yield* Effect.all([a.get("milk"), pass(), a.get("tea")])
      assert.deepStrictEqual([database.lookups, warnings], [2, []])
    })
  )
})

describe("a script without a cache", () => {
  it.effect("causes no doubts when it leaves", () =>
    Effect.gen(function* () {
      const { a, database, run, start: startNode } = yield* setup()
      const script = yield* startNode("script")
      yield* Effect.andThen(run(script.cluster.awaitMembers(3)), script.stop)
      yield* Effect.replicateEffect(Effect.andThen(pass("1 second"), a.get("tea")), 20)
      assert.strictEqual(database.lookups, 1)
    })
  )
})

describe("the metrics", () => {
  it.effect("count reads, lookups, writes and their times", () =>
    Effect.gen(function* () {
      const { a, database, nodes, run, write } = yield* setup()
      database.delay = 250
      yield* run(Effect.all([a.get("tea"), a.get("tea"), a.get("tea"), a.change("tea", write)]))
      yield* pass("1 second")
      const series = (yield* Metric.snapshot).filter(
        ({ attributes, id }) => id.startsWith("gc_cache_") && attributes?.["node"] === "node@a"
      )
      const counts = Object.fromEntries(
        series.map(({ attributes, id, state }) => [
          `${id} ${attributes?.["outcome"] ?? ""}`.trim(),
          "value" in state ? state.value : (state as { count: number }).count
        ])
      )
      assert.deepStrictEqual(counts, {
        gc_cache_waiting_writes: 0,
        "gc_cache_reads_total hit": 2,
        "gc_cache_reads_total miss": 1,
        "gc_cache_lookups_total ok": 1,
        "gc_cache_lookups_total failed": 0,
        "gc_cache_lookups_total cancelled": 0,
        gc_cache_lookup_seconds_total: 0.25,
        gc_cache_writes_total: 1,
        gc_cache_write_wait_seconds_total: 0.002
      })
      const reported = nodes.a.cluster.unstableInternals().tools.readRows()["caches"]?.[0]
      assert.deepStrictEqual(reported, {
        name: "prices",
        hits: 2,
        misses: 1,
        lookups: 1,
        failedLookups: 0,
        waitingWrites: 0
      })
    }).pipe(Effect.provideService(Metric.MetricRegistry, new Map()))
  )
})

describe("a node that leaves", () => {
  it.effect.each(["stop", "leave"])("waits for a change in progress at %s", (how) =>
    Effect.gen(function* () {
      const { a, logger, nodes, run, warnings, write } = yield* setup()
      const changing = yield* start(Effect.provide(a.change("tea", Effect.delay(write, "2 seconds")), logger))
      yield* how === "stop" ? nodes.a.stop : run(nodes.a.cluster.leave)
      assert.deepStrictEqual([changing.pollUnsafe(), warnings], [Exit.succeed(2), []])
    })
  )

  it.effect("returns the result of a change that outlasts drainTimeout, which the others then see", () =>
    Effect.gen(function* () {
      const { a, b, logger, nodes, run, warnings, write } = yield* setup({ maxAge: "1 hour" })
      const changing = yield* start(Effect.provide(a.change("tea", Effect.delay(write, "1 minute")), logger))
      yield* run(nodes.a.cluster.leave)
      assert.isUndefined(changing.pollUnsafe())
      yield* Effect.replicateEffect(Effect.andThen(b.get("tea"), pass("10 seconds")), 12)
      assert.deepStrictEqual([yield* Fiber.join(changing), yield* b.get("tea"), warnings], [2, 2, []])
    })
  )

  it.effect.each([
    ["has only used change", 1],
    ["has used invalidate", 2],
    ["has used invalidateAll", 2],
    ["has cut off work", 2]
  ] as const)(
    "only lets the others keep their values if no write can have escaped them, which is tried with one that %s",
    ([how, version]) =>
      Effect.gen(function* () {
        const { a, b, nodes, run, write } = yield* setup()
        if (how === "has used invalidate") yield* run(a.invalidate("milk"))
        if (how === "has used invalidateAll") yield* run(a.invalidateAll)
        if (how === "has cut off work")
          yield* nodes.a.build(Layer.effectDiscard(beforeLeaving(nodes.a.cluster, Effect.never)))
        yield* Effect.andThen(run(a.change("milk", Effect.void)), pass("7 seconds"))
        // The stop comes between this write and its invalidation.
        yield* Effect.all([b.get("tea"), write, nodes.a.stop, pass()])
        assert.strictEqual(yield* b.get("tea"), version)
      })
  )

  it.effect("looks up every key afterwards, and refuses to write", () =>
    Effect.gen(function* () {
      const { a, database, nodes, run, write } = yield* setup()
      yield* a.get("tea")
      yield* run(nodes.a.cluster.leave)
      for (const version of [2, 3]) assert.strictEqual(yield* Effect.andThen(write, a.get("tea")), version)
      for (const effect of [a.change("tea", write), a.invalidate("tea"), a.invalidateAll])
        assert.strictEqual((yield* Effect.flip(effect)).reason._tag, "NotConnected")
      assert.strictEqual(database.version, 3)
    })
  )
})

describe("bad input", () => {
  it.effect("is a defect if a key isn't a string, before any write", () =>
    Effect.gen(function* () {
      const { a, database, write } = yield* setup()
      for (const effect of [
        a.get(7 as never),
        a.invalidate(null as never),
        a.invalidate(["tea", { prefix: 7 }] as never),
        a.change(7 as never, write)
      ]) {
        const cause = yield* Effect.flip(Effect.sandbox(effect))
        assert.match(String(Cause.squash(cause)), /"key" is of type \w+: expected a string/)
      }
      assert.strictEqual(database.version, 1)
    })
  )

  it.effect("fails with the name of a wrong option", () =>
    Effect.gen(function* () {
      const { nodes } = yield* TestNodes.make(["a"])
      const lookup = Effect.succeed
      for (const [name, options, key] of [
        ["user/7", { lookup }, "name"],
        ["users", {}, "lookup"],
        ["users", { lookup, capacity: 0 }, "capacity"],
        ["users", { lookup, maxAge: 0 }, "maxAge"],
        ["users", { lookup, timeToLive: 5 }, "timeToLive"]
      ] as const) {
        const error = yield* Effect.flip(nodes.a.build(Layer.effectDiscard(ClusterCache.make(name, options as never))))
        assert.include(error.message, `"${key}"`)
      }
    })
  )
})
