/**
 * Measures the reads of one round, and prints their costs as JSON. The process runs one node of each API, which share their caches
 * over TCP. Its arguments are the number of turns and, if the rivals are installed, the URL of a Redis server.
 */
import * as ClusterCache from "@gc/cache"
import * as Address from "@gc/core/Address"
import * as Cluster from "@gc/core/Cluster"
import * as Static from "@gc/discovery-static"
import { join } from "@gc/node"
import * as Tcp from "@gc/transport-tcp"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as References from "effect/References"
import { createClient } from "redis"
import { awaited, type Batch, measure, shared, tcp } from "./measure.ts"
import { allKeys, capacity, evictedKeys, oneKey, recordKeys, valueOf, zipfKeys } from "./workloads.ts"

const turns = Number(process.argv[2])
const redisUrl = process.argv[3]

/** Redis only gets this many reads in a turn, because each takes as long as a hundred hits. */
const readsOfRedis = 500

const inFiber =
  (operation: (key: string) => Effect.Effect<unknown, unknown>): Batch =>
  (some) =>
    Effect.runPromise(Effect.forEach(some, operation, { discard: true }))

/** Only the benchmark installs BentoCache, so it has no types here. */
const load = (name: string) => import(name)

const openRivals = async (url: string) => {
  const [{ BentoCache, bentostore }, { memoryDriver }] = [
    await load("bentocache"),
    await load("bentocache/drivers/memory")
  ]
  // By default, it gives each reader its own copy, as gc does.
  const stores = { bench: bentostore().useL1Layer(memoryDriver({ maxItems: capacity })) }
  const bento = new BentoCache({ default: "bench", stores })
  const client = await createClient({ url }).connect()
  await client.mSet([...allKeys, ...recordKeys].map((key): [string, string] => [key, JSON.stringify(valueOf(key))]))
  const fromRedis = awaited(async (key) => JSON.parse((await client.get(key)) as string))
  const subjects: Record<string, Batch> = {
    bentocache: awaited((key) => bento.getOrSet({ key, factory: () => valueOf(key), ttl: "1h" })),
    "redis-get": (some) => fromRedis(some.slice(0, readsOfRedis)).then(() => readsOfRedis)
  }
  const timeOfRedis = async (): Promise<number> => {
    const seconds = (await client.info("cpu")).matchAll(/^used_cpu_(?:sys|user):(.*)/gm)
    return [...seconds].reduce((sum, [, each]) => sum + Number(each) * 1e6, 0)
  }
  return {
    subjects,
    othersTime: (subject: string) => (subject === "redis-get" ? timeOfRedis() : 0),
    close: () => client.close()
  }
}

const program = Effect.gen(function* () {
  const { self } = yield* Cluster.Cluster
  const nodes = self.addresses.map((address) => Address.format(address).replace(/^.*\/\//, ""))
  const cluster = yield* Effect.acquireRelease(
    Effect.promise(() => join({ ...shared, transport: { tcp }, discovery: { static: { nodes } } })),
    (joined) => Effect.promise(() => joined.leave())
  )
  yield* Effect.promise(() => cluster.awaitMembers(2))
  const limits = { capacity, maxAge: "1 hour" } as const
  const ofEffect = yield* ClusterCache.make("bench", { lookup: (key) => Effect.succeed(valueOf(key)), ...limits })
  const ofNode = yield* Effect.promise(() => cluster.cache("bench", { lookup: valueOf, ...limits }))
  const own = { "gc-cache": inFiber((key) => ofEffect.get(key)), "gc-node-cache": awaited((key) => ofNode.get(key)) }
  return yield* Effect.promise(async () => {
    const rivals = redisUrl === undefined ? undefined : await openRivals(redisUrl)
    const hits = (what: string, some: ReadonlyArray<string>) =>
      measure(what, some, turns, { ...own, ...rivals?.subjects }, rivals?.othersTime)
    const costs = [
      ...(await hits("a hit, all keys alike", allKeys)),
      ...(await hits("a hit, Zipf", zipfKeys)),
      ...(await hits("a hit, one key", oneKey)),
      ...(await hits("a hit on 110 records", recordKeys)),
      ...(await measure("a miss", evictedKeys, Math.min(turns, 5), own))
    ]
    await rivals?.close()
    return costs
  })
})

const ClusterLive = Layer.provide(Cluster.layer(shared), [Static.layer([]), Tcp.layer(tcp)])

const costs = await program.pipe(
  Effect.scoped,
  Effect.provide(ClusterLive),
  Effect.provideService(References.MinimumLogLevel, "Error"),
  Effect.runPromise
)
process.stdout.write(JSON.stringify(costs))
