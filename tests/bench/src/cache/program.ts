/**
 * Measures one round of the section about caches, and prints its costs as JSON. The process runs one node of each API, which
 * share their caches over TCP, so the cost of `change` includes that of its receiver.
 */
import * as ClusterCache from "@gc/cache"
import * as Address from "@gc/core/Address"
import * as Cluster from "@gc/core/Cluster"
import * as Static from "@gc/discovery-static"
import { join } from "@gc/node"
import * as Tcp from "@gc/transport-tcp"
import * as Cache from "effect/Cache"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as References from "effect/References"
import { setImmediate as nextTurn } from "node:timers/promises"
import type { Cost } from "./cache.ts"

/** Runs an operation once for each key. */
type Batch = (keys: ReadonlyArray<string>) => Promise<unknown>

const capacity = 1_000
const turns = Number(process.argv[2])
const shared = { cluster: "bench", cookie: `hex:${"5a".repeat(32)}` }
const tcp = { host: "127.0.0.1", port: 0 }

const keysOf = (count: number, length: number): ReadonlyArray<string> =>
  Array.from({ length: count }, (_, index) => Buffer.from(String(index).padStart(length, "k")).toString())

const inFiber =
  (operation: (key: string) => Effect.Effect<unknown, unknown>): Batch =>
  (keys) =>
    Effect.runPromise(Effect.forEach(keys, operation, { discard: true }))

const awaited =
  (operation: (key: string) => Promise<unknown>): Batch =>
  async (keys) => {
    for (const key of keys) await operation(key)
  }

/** Lets the subjects take short turns, and returns the median CPU time of an operation for each. */
const measure = async (
  what: string,
  keys: ReadonlyArray<string>,
  repeats: number,
  subjects: Readonly<Record<string, Batch>>
): Promise<ReadonlyArray<Cost>> => {
  const series = Object.entries(subjects).map(([subject, batch]) => ({ subject, batch, times: [] as Array<number> }))
  // The first half of the turns is the warm-up.
  for (let turn = -turns; turn < turns; turn++) {
    for (const { batch, times } of turn % 2 === 0 ? series : series.toReversed()) {
      const before = process.cpuUsage()
      for (let repeat = 0; repeat < repeats; repeat++) await batch(keys)
      await nextTurn()
      await nextTurn()
      const { system, user } = process.cpuUsage(before)
      if (turn >= 0) times.push(((system + user) * 1_000) / (keys.length * repeats))
    }
  }
  return series.map(({ subject, times }) => ({
    what,
    subject,
    nanos: times.toSorted((a, b) => a - b)[turns >> 1] ?? 0
  }))
}

const program = Effect.gen(function* () {
  const { self } = yield* Cluster.Cluster
  const nodes = self.addresses.map((address) => Address.format(address).replace(/^.*\/\//, ""))
  const cluster = yield* Effect.acquireRelease(
    Effect.promise(() => join({ ...shared, transport: { tcp }, discovery: { static: { nodes } } })),
    (joined) => Effect.promise(() => joined.leave())
  )
  yield* Effect.promise(() => cluster.awaitMembers(2))
  const lookup = (key: string) => Effect.succeed(key.length)
  const ofEffect = yield* Cache.make({ lookup, capacity, timeToLive: "1 minute" })
  const ofGc = yield* ClusterCache.make("bench", { lookup, capacity })
  const ofNode = yield* Effect.promise(() => cluster.cache("bench", { lookup: (key) => key.length, capacity }))
  const reads = {
    "effect-cache": inFiber((key) => Cache.get(ofEffect, key)),
    "gc-cache": inFiber((key) => ofGc.get(key)),
    "effect-cache-promise": awaited((key) => Effect.runPromise(Cache.get(ofEffect, key))),
    "gc-node-cache": awaited((key) => ofNode.get(key))
  }
  const changes = {
    "gc-cache": inFiber((key) => ofGc.change(key, Effect.void)),
    "gc-node-cache": awaited((key) => ofNode.change(key, () => {}))
  }
  return yield* Effect.promise(async () => [
    ...(await measure("a hit, key of 16 B", keysOf(capacity, 16), 20, reads)),
    ...(await measure("a hit, key of 4 KiB", keysOf(capacity, 4_096), 20, reads)),
    // With twice as many keys as there is room for, each has been evicted before its next read.
    ...(await measure("a miss, key of 16 B", keysOf(2 * capacity, 16), 1, reads)),
    ...(await measure("a change, on both nodes", keysOf(capacity, 16), 1, changes))
  ])
})

const ClusterLive = Layer.provide(Cluster.layer(shared), [Static.layer([]), Tcp.layer(tcp)])

const costs = await program.pipe(
  Effect.scoped,
  Effect.provide(ClusterLive),
  Effect.provideService(References.MinimumLogLevel, "Error"),
  Effect.runPromise
)
process.stdout.write(JSON.stringify(costs))
