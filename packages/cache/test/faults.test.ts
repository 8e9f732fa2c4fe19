/**
 * Runs three nodes through generated reads, writes and faults, against a database that commits a write whatever becomes of its
 * client. `maxAge` is a day, so that it can't hide a mistake.
 */
import { assert, describe, it } from "@effect/vitest"
import * as ClusterCache from "@gc/cache"
import { TestNodes } from "@gc/testkit"
import { Clock, Context, Effect, Fiber, Layer, Random, References } from "effect"
import { TestClock } from "effect/testing"

const hosts = ["a", "b", "c"] as const
const keys = ["tea", "milk", "cake"]

/** The longest times of a lookup and of a commit, and the time after which a late commit has to show, in milliseconds. */
const [slowestLookup, slowestCommit, settling] = [1_000, 2_000, 8_000]

const between = (low: number, high: number) => Random.nextIntBetween(low, high)
const oneOf = <A>(some: ReadonlyArray<A>) => Effect.map(between(0, some.length - 1), (index) => some[index]!)

const runFaults = Effect.fnUntraced(function* (seed: number) {
  const { network, nodes, run, start } = yield* TestNodes.make(hosts, {
    network: { seed, latency: "5 millis", jitter: "20 millis" },
    cluster: { drainTimeout: "100 millis" }
  })
  const clock = yield* Clock.Clock
  const scope = yield* Effect.scope
  const versions = new Map(keys.map((key) => [key, 0]))
  const problems: Array<string> = []
  const story: Array<string> = []

  class Versions extends ClusterCache.Service<Versions>()("Versions", {
    name: "versions",
    maxAge: "1 day",
    lookup: Effect.fnUntraced(function* (key: string) {
      const version = versions.get(key)!
      yield* Effect.sleep(yield* oneOf([1, 100, slowestLookup]))
      return (yield* between(1, 10)) === 1 ? yield* Effect.fail("no connection") : version
    })
  }) {}

  const open = Effect.fnUntraced(function* (node: TestNodes.TestNode) {
    const services = yield* node.build(Layer.merge(Versions.layer, Layer.effectContext(Effect.context<never>())))
    // This fiber stands still once its node has been killed, because it runs on that node's clock.
    const fork = (effect: Effect.Effect<unknown, unknown>) =>
      Effect.forkIn(Effect.provideContext(effect, services), scope, { startImmediately: true })
    return { node, fork, cache: Context.get(services, Versions) }
  })
  const running = new Map<string, Effect.Success<ReturnType<typeof open>>>()
  for (const host of hosts) running.set(host, yield* open(nodes[host]))

  const commit = (key: string, delay: number) =>
    Effect.sync(() => versions.set(key, versions.get(key)! + 1).get(key)!).pipe(
      Effect.delay(delay),
      Effect.provideService(Clock.Clock, clock),
      Effect.forkIn(scope, { startImmediately: true })
    )

  const change = Effect.fnUntraced(function* (host: string, key: string, end: "answer" | "fail" | "cancel") {
    const { cache, fork } = running.get(host)!
    const [commitAt, givenUpAt] = [yield* between(1, slowestCommit), yield* between(1, slowestCommit)]
    const write = Effect.gen(function* () {
      const committing = yield* commit(key, commitAt)
      if (end === "fail") return yield* Effect.delay(Effect.fail("connection reset"), givenUpAt)
      return yield* Effect.tap(Fiber.join(committing), Effect.sleep(10))
    })
    const changing = Effect.gen(function* () {
      const written = yield* cache.change(key, write)
      const read = yield* cache.get(key)
      if (read < written) problems.push(`${host} read version ${read} of ${key} after it had written ${written}`)
    })
    story.push(`${host} writes ${key} (${end})`)
    yield* fork(end === "cancel" ? Effect.timeout(changing, givenUpAt) : changing)
  })

  /** Lets time pass, during which the nodes keep reading. */
  const read = Effect.fnUntraced(function* (millis: number) {
    for (let left = millis; left > 0; left -= 500) {
      for (const { cache, fork } of running.values()) for (const key of keys) yield* fork(cache.get(key))
      yield* TestClock.adjust(Math.min(left, 500))
    }
  })

  const writeSome = Effect.gen(function* () {
    for (let count = yield* between(1, 3); count > 0; count--) {
      const host = yield* oneOf([...running.keys(), ...(running.has("a") ? ["a", "a", "a"] : [])])
      yield* change(host, yield* oneOf(keys), yield* oneOf(["answer", "answer", "fail", "cancel"] as const))
      yield* read(yield* between(0, 1_500))
    }
  })

  const split = yield* oneOf(["none", "none", "cut", "partition", "blackhole"] as const)
  const end = yield* oneOf(["none", "kill", "stop"] as const)
  story.push(`split: ${split}, end of a: ${end}`)
  yield* read(1_500)
  if (split === "partition") yield* network.partition([["a"]])
  if (split === "blackhole" || split === "cut") yield* network.blackhole(["a", "b"])
  if (split === "partition" || split === "blackhole") yield* read(yield* oneOf([0, 40_000, 40_000]))
  yield* writeSome
  if (yield* Random.nextBoolean) yield* read(slowestCommit + slowestLookup)
  if (split === "cut") yield* network.cut("a", "b")
  if (end !== "none") {
    const { node } = running.get("a")!
    running.delete("a")
    yield* node[end]
  }
  yield* read(slowestCommit)
  yield* network.heal
  // Nobody can know of the writes of a node that has ended in isolation, until its replacement joins.
  if (end !== "none" && split === "partition") running.set("a", yield* open(yield* start("a")))

  const isHealed = Effect.map(
    Effect.forEach(running.values(), ({ node }) => node.cluster.members),
    (views) => views.every((members) => members.length === running.size && members.every((m) => m.state === "alive"))
  )
  while (!(yield* isHealed)) yield* read(500)
  yield* read(settling)

  for (const [host, { cache }] of running) {
    const served = yield* run(Effect.forEach(keys, (key) => Effect.eventually(cache.get(key)), { concurrency: 3 }))
    const stored = [...versions.values()]
    if (served.join() !== stored.join()) problems.push(`${host} serves ${served.join()} instead of ${stored.join()}`)
  }
  assert.deepStrictEqual(problems, [], story.join("; "))
})

describe("a cache, once the faults have stopped", () => {
  it.effect.each(Array.from({ length: 60 }, (_, seed) => seed))("serves no old value on any node (seed %i)", (seed) =>
    runFaults(seed).pipe(Random.withSeed(seed), Effect.provideService(References.MinimumLogLevel, "None"))
  )
})
