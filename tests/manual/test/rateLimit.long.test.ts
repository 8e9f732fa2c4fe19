/** Runs the rate limit of docs/from-redis.md on three simulated nodes, and checks each part of its guarantee with both APIs. */
import { afterAll, assert, describe, it } from "@effect/vitest"
import type { Cluster } from "@gc/core"
import type { Cluster as NodeCluster } from "@gc/node"
import { testCluster } from "@gc/node/testing"
import { TestNodes } from "@gc/testkit"
import { Context, Effect, type Layer, type Scope } from "effect"
import { TestClock } from "effect/testing"
import { mkdirSync, rmSync, writeFileSync } from "node:fs"
import { vi } from "vitest"
import { codeOf } from "@gc/harness/markdown"

/** A folder in this package, where imports find the packages. */
const place = new URL("../.limits/", import.meta.url)
afterAll(() => rmSync(place, { recursive: true, force: true }))

const load = <Exports>(language: string) =>
  Effect.promise(() => {
    const file = new URL(`rateLimit.${language}`, place)
    mkdirSync(place, { recursive: true })
    writeFileSync(file, codeOf("docs/from-redis.md", language).join("\n"))
    return import(file.href) as Promise<Exports>
  })

const hosts = ["a", "b", "c"] as const
type Host = (typeof hosts)[number]

interface Servers {
  /** Makes one request for each item, all at the same moment, and returns whether each was allowed. */
  readonly ask: (requests: ReadonlyArray<Host>, key: string) => Effect.Effect<ReadonlyArray<boolean>>
  readonly wait: (millis: number) => Effect.Effect<unknown>
  readonly isolate: (host: Host) => Effect.Effect<unknown>
  readonly stop: (host: Host) => Effect.Effect<unknown>
}

const withEffect: Effect.Effect<Servers, unknown, Scope.Scope> = Effect.gen(function* () {
  type Limit = { readonly isAllowed: (key: string) => Effect.Effect<boolean> }
  type Exports = { RateLimit: Context.Key<never, Limit> & { layer: Layer.Layer<never, unknown, Cluster.Cluster> } }
  const { RateLimit } = yield* load<Exports>("ts")
  const { network, nodes, run } = yield* TestNodes.make(hosts)
  const start = (host: Host) => Effect.map(nodes[host].build(RateLimit.layer), (all) => Context.get(all, RateLimit))
  const limits = yield* Effect.all({ a: start("a"), b: start("b"), c: start("c") })
  return {
    ask: (requests, key) =>
      run(Effect.forEach(requests, (host) => limits[host].isAllowed(key), { concurrency: "unbounded" })),
    wait: (millis) => TestClock.adjust(millis),
    isolate: (host) => network.partition([[host], hosts.filter((other) => other !== host)]),
    stop: (host) => nodes[host].stop
  }
})

const withPlainNode: Effect.Effect<Servers, unknown, Scope.Scope> = Effect.gen(function* () {
  type Exports = { createRateLimit: (cluster: NodeCluster) => (key: string) => Promise<boolean> }
  const { createRateLimit } = yield* load<Exports>("js")
  yield* Effect.acquireRelease(
    Effect.sync(() => vi.useFakeTimers({ now: 0, toFake: ["Date"] })),
    () => Effect.sync(() => vi.useRealTimers())
  )
  const net = yield* Effect.acquireRelease(
    Effect.promise(() => testCluster(hosts, { advanceTimers: vi.advanceTimersByTime })),
    (started) => Effect.promise(() => started.close())
  )
  const limits = { a: createRateLimit(net.nodes.a), b: createRateLimit(net.nodes.b), c: createRateLimit(net.nodes.c) }
  return {
    ask: (requests, key) => Effect.promise(() => net.run(Promise.all(requests.map((host) => limits[host](key))))),
    wait: (millis) => Effect.promise(() => net.advance(millis)),
    isolate: (host) => Effect.promise(async () => net.partition([host])),
    stop: (host) => Effect.promise(() => net.run(net.nodes[host].leave()))
  }
})

describe.each([
  ["Effect", withEffect],
  ["plain Node", withPlainNode]
] as const)("the rate limit with %s", (_, make) => {
  const start = Effect.gen(function* () {
    const servers = yield* make
    yield* servers.wait(1_000)
    /** Sends 60 requests to each of the hosts, and counts those that are allowed. */
    const allowed = (key: string, to: ReadonlyArray<Host> = hosts) =>
      Effect.map(
        servers.ask(Array.from({ length: 60 }, () => to).flat(), key),
        (answers) => answers.filter(Boolean).length
      )
    return { ...servers, allowed }
  })

  it.effect("allows exactly 50 simultaneous requests for each key, and 50 more in the next minute", () =>
    Effect.gen(function* () {
      const { allowed, wait } = yield* start
      for (const key of ["ada", "", "x".repeat(2_000)]) assert.strictEqual(yield* allowed(key), 50)
      assert.strictEqual(yield* allowed("ada"), 0)
      yield* wait(60_000)
      assert.strictEqual(yield* allowed("ada"), 50)
    })
  )

  it.effect("starts again from zero only for the keys of a server that leaves", () =>
    Effect.gen(function* () {
      const { allowed, stop, wait } = yield* start
      const keys = ["1", "2", "3", "4", "5", "6", "7", "8"]
      for (const key of keys) yield* allowed(key, ["a"])
      yield* stop("c")
      yield* wait(1_000)
      const counts = yield* Effect.forEach(keys, (key) => allowed(key, ["a"]))
      assert.sameMembers([...new Set(counts)], [0, 50])
    })
  )

  it.effect("grants the limit on each server that gets no answer, and then on each side of a partition", () =>
    Effect.gen(function* () {
      const { allowed, isolate, wait } = yield* start
      yield* isolate("c")
      // Nobody has noticed the partition yet. For a key that belongs to c, both a and b count for themselves.
      const counts = yield* Effect.forEach(["1", "2", "3", "4", "5", "6", "7", "8"], (key) => allowed(key))
      assert.sameMembers([...new Set(counts)], [100, 150])
      yield* wait(30_000)
      assert.deepStrictEqual([yield* allowed("ada", ["a", "b"]), yield* allowed("ada", ["c"])], [50, 50])
    })
  )
})
