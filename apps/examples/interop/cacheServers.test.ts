/** Runs caches in real processes on PostgreSQL, and judges every read against the writes that had returned before it began. */
import { assert, layer } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { asReleased, unpackReleased } from "@gc/harness/lastRelease"
import { postgres, type Server } from "@gc/harness/postgres"
import { until } from "@gc/harness/until"
import { Worker } from "@gc/harness/Worker"
import { Context, Effect, Fiber, Layer, Random } from "effect"

type Order =
  | { readonly order: "state" }
  | { readonly order: "read"; readonly keys: ReadonlyArray<string> }
  | { readonly order: "write"; readonly key: string }

interface Answers {
  readonly state: Readonly<Record<"port" | "members" | "lookups" | "peak" | "peakOfKey", number>>
  readonly read: ReadonlyArray<number>
  readonly write: number
}

type Api = "effect" | "node"

const program = new URL("support/cacheServer.mjs", import.meta.url)
const keys = Array.from({ length: 50 }, (_, index) => `user/${index}`)
const patiently = { timeout: "2 minutes" } as const

const Postgres = Context.Service<Server>("test/Postgres")

const makeFleet = Effect.gen(function* () {
  const database = yield* (yield* Postgres).newDatabase
  yield* database.query(
    `CREATE TABLE versions AS SELECT 'user/' || n AS key, 0 AS version FROM generate_series(0, ${keys.length - 1}) n`
  )
  const ports = new Set<number>()
  const start = Effect.fnUntraced(function* (api: Api, isReleased = false) {
    const command = node(program, JSON.stringify({ api, ports: [...ports], url: database.url }))
    const worker = yield* Effect.acquireRelease(
      Effect.sync(() => new Worker<Order, Answers>(isReleased ? asReleased(command) : command, {})),
      (each) => Effect.promise(() => each.kill())
    )
    const ask = <const O extends Order>(order: O) =>
      Effect.promise(async () => (await worker.ask(order)) ?? Promise.reject(worker.problem("did not answer")))
    const { port } = yield* ask({ order: "state" })
    ports.add(port)
    const stop = Effect.promise(async () => assert.isTrue(ports.delete(port) && (await worker.leave(60_000))))
    const hasMembers = (count: number) =>
      until(
        `a server has ${count} members`,
        () => Effect.map(ask({ order: "state" }), ({ members }) => members === count),
        patiently
      )
    return { api, ask, hasMembers, stop, worker }
  })
  return { start }
})

layer(Layer.effect(Postgres, postgres()), { excludeTestServices: true, timeout: "2 minutes" })(
  "caches in real processes",
  (it) => {
    it.effect(
      "answer 100,000 reads without an old value, beside writes, a freeze and a deploy",
      () =>
        Effect.gen(function* () {
          const { start } = yield* makeFleet
          const returned = new Map(keys.map((key) => [key, 0]))
          const seen = { reads: 0, writes: 0, stale: 0, longestWrite: 0, lookups: 0, peakOfLookups: 0, peakOfOneKey: 0 }
          const oneKey = Effect.map(Random.nextIntBetween(0, keys.length - 1), (index) => keys[index]!)

          /** Starts a server, with two clients that read from it and one that writes. */
          const serve = Effect.fnUntraced(function* (api: Api) {
            const server = yield* start(api)
            const flags = { isServing: true, freezes: 0 }
            const read = Effect.gen(function* () {
              const some = yield* Effect.replicateEffect(oneKey, 20)
              const oldest = some.map((key) => returned.get(key)!)
              const versions = yield* server.ask({ order: "read", keys: some })
              seen.reads += versions.length
              seen.stale += versions.filter((version, index) => version < oldest[index]!).length
            })
            const write = Effect.gen(function* () {
              const [key, startedAt, freezes] = [yield* oneKey, performance.now(), flags.freezes]
              const version = yield* server.ask({ order: "write", key })
              returned.set(key, Math.max(version, returned.get(key)!))
              seen.writes++
              if (flags.freezes === freezes)
                seen.longestWrite = Math.max(seen.longestWrite, Math.round(performance.now() - startedAt))
            })
            const clients = [read, read, write].map((client) => Effect.repeat(client, { while: () => flags.isServing }))
            const serving = yield* Effect.forkScoped(Effect.all(clients, { concurrency: "unbounded" }))
            const retire = Effect.gen(function* () {
              flags.isServing = false
              yield* Fiber.join(serving)
              const { lookups, peak, peakOfKey } = yield* server.ask({ order: "state" })
              seen.lookups += lookups
              seen.peakOfLookups = Math.max(seen.peakOfLookups, peak)
              seen.peakOfOneKey = Math.max(seen.peakOfOneKey, peakOfKey)
              yield* server.stop
            })
            return { ...server, flags, retire }
          })

          const moreReads = (count: number) =>
            Effect.flatMap(
              Effect.sync(() => seen.reads + count),
              (goal) => until(`${goal} reads`, () => seen.reads >= goal, patiently)
            )

          const [first, second, frozen] = [yield* serve("node"), yield* serve("effect"), yield* serve("node")]
          yield* moreReads(30_000)

          frozen.worker.signal("SIGSTOP")
          yield* Effect.all([first.hasMembers(2), second.hasMembers(2), moreReads(10_000)])
          // These reads wait in the frozen process, which handles them as soon as it resumes.
          const oldest = [...returned.values()]
          const waiting = yield* Effect.forkChild(frozen.ask({ order: "read", keys }), { startImmediately: true })
          frozen.flags.freezes++
          frozen.worker.signal("SIGCONT")
          seen.stale += (yield* Fiber.join(waiting)).filter((version, index) => version < oldest[index]!).length
          yield* Effect.all([frozen.hasMembers(3), moreReads(15_000)])

          const replacements = yield* Effect.forEach([first, second, frozen], ({ api, retire }) =>
            Effect.tap(Effect.andThen(retire, serve(api)), moreReads(15_000))
          )
          yield* Effect.forEach(replacements, ({ retire }) => retire)
          yield* Effect.log(JSON.stringify(seen))
          assert.strictEqual(seen.stale, 0)
          assert.isAbove(seen.writes, 100)
          assert.isBelow(seen.lookups, seen.reads / 2)
        }),
      600_000
    )

    it.effect(
      "invalidate the values of the last release, and the other way round",
      () =>
        Effect.gen(function* () {
          yield* Effect.promise(unpackReleased)
          const { start } = yield* makeFleet
          const servers = [
            yield* start("node", true),
            yield* start("effect"),
            yield* start("effect", true),
            yield* start("node")
          ]
          for (const server of servers) yield* server.hasMembers(servers.length)
          const readAll = Effect.forEach(servers, ({ ask }) => ask({ order: "read", keys: ["user/0"] }))
          // A first write can cause a gap, which would clear the caches whatever became of its key.
          for (const writer of [...servers, ...servers, ...servers]) {
            const version = yield* writer.ask({ order: "write", key: "user/0" })
            assert.deepStrictEqual((yield* readAll).flat(), [version, version, version, version])
          }
        }),
      300_000
    )
  }
)
