/** Puts real queries into the caches of both APIs, and lets those queries fail. */
import { assert, describe, layer } from "@effect/vitest"
import { Cluster, Peer } from "@gc/core"
import * as Static from "@gc/discovery-static"
import { clientOf, postgres, type Server } from "@gc/harness/postgres"
import { until } from "@gc/harness/until"
import { make } from "@gc/node/effect"
import * as Tcp from "@gc/transport-tcp"
import { Context, Effect, Fiber, Layer, References, type Scope } from "effect"
import { SqlClient } from "effect/sql/SqlClient"
import pg from "pg"
import { Titles } from "../src/chat-server/titles.ts"
import { blockedProcess, holdLocks, proxyTo } from "./support/databaseFaults.ts"

/** Opens a cache for the title of the lobby. */
type Open = (url: string) => Effect.Effect<
  {
    readonly read: Effect.Effect<unknown, unknown>
    readonly write: (title: string) => Effect.Effect<unknown, unknown>
  },
  unknown,
  Cluster.Cluster | Scope.Scope
>

const withEffect: Open = Effect.fnUntraced(function* (url) {
  const services = yield* Layer.build(Layer.fresh(Layer.provideMerge(Titles.layer, clientOf(url))))
  const titles = Context.get(services, Titles)
  const sql = Context.get(services, SqlClient)
  return {
    read: Effect.map(titles.get("lobby"), ([row]) => row?.["title"]),
    write: (title: string) => titles.change("lobby", sql`UPDATE rooms SET title = ${title}`)
  }
})

const withPlainNode: Open = Effect.fnUntraced(function* (url) {
  const pool = new pg.Pool({ connectionString: url }).on("error", () => {})
  yield* Effect.addFinalizer(() => Effect.promise(() => pool.end()))
  const cluster = yield* make
  const lookup = (room: string) => pool.query("SELECT title FROM rooms WHERE name = $1", [room])
  const titles = yield* Effect.promise(() => cluster.cache("titles", { lookup }))
  return {
    read: Effect.tryPromise(async () => (await titles.get("lobby")).rows[0].title),
    write: (title: string) =>
      Effect.tryPromise(() => titles.change("lobby", () => pool.query("UPDATE rooms SET title = $1", [title])))
  }
})

const Postgres = Context.Service<Server>("test/Postgres")

const startNode = (peers: ReadonlyArray<Peer.Peer>) =>
  Cluster.layer({ cluster: "shop", cookie: `hex:${"5a".repeat(32)}` }).pipe(
    Layer.provide([Static.layer(peers), Tcp.layer({ host: "127.0.0.1", port: 0 })]),
    Layer.build
  )

/** Starts two nodes, which have both cached the title "old". The writer reaches the database through a proxy. */
const startTwo = Effect.fnUntraced(function* (open: Open) {
  const database = yield* (yield* Postgres).newDatabase
  yield* database.query("CREATE TABLE rooms AS SELECT 'lobby' AS name, 'first' AS title")
  const proxy = yield* proxyTo(database)
  const first = yield* startNode([])
  const cluster = Context.get(first, Cluster.Cluster)
  const second = yield* startNode(cluster.self.addresses.map(Peer.fromAddress))
  yield* cluster.awaitMembers(2)
  const writer = yield* Effect.provide(open(proxy.url), first)
  const reader = yield* Effect.provide(open(database.url), second)
  const bothRead = (title: string) =>
    until(`both nodes read "${title}"`, () =>
      Effect.map(Effect.all([writer.read, reader.read]), (titles) => titles.every((each) => each === title))
    )
  // The first message can cause a gap, which would clear the caches in the middle of a test.
  for (const title of ["oldest", "older", "old"]) yield* Effect.andThen(writer.write(title), bothRead(title))
  return { bothRead, database, proxy, writer }
})

const TestLive = Layer.merge(Layer.effect(Postgres, postgres()), Layer.succeed(References.MinimumLogLevel, "Error"))

layer(TestLive, { excludeTestServices: true, timeout: "2 minutes" })("a cache", (it) => {
  describe.each([
    ["Effect", withEffect],
    ["plain Node", withPlainNode]
  ])("with %s", { concurrent: true }, (_, open) => {
    it.effect("repeats a lookup that has failed", () =>
      Effect.gen(function* () {
        const { query, url } = yield* (yield* Postgres).newDatabase
        const { read } = yield* Effect.provide(open(url), yield* startNode([]))
        assert.isTrue(yield* Effect.isFailure(read))
        yield* query("CREATE TABLE rooms AS SELECT 'lobby' AS name, 'tea' AS title")
        assert.strictEqual(yield* read, "tea")
      })
    )

    it.effect("clears both caches after a write that commits, but loses its answer", () =>
      Effect.gen(function* () {
        const { bothRead, proxy, writer } = yield* startTwo(open)
        yield* proxy.holdAnswer("UPDATE 1")
        const writing = yield* Effect.forkChild(writer.write("new"))
        yield* proxy.answerHeld
        yield* proxy.loseAnswer
        assert.isTrue(yield* Effect.isFailure(Fiber.join(writing)))
        yield* bothRead("new")
      })
    )

    // Nothing can interrupt an async function.
    if (open === withPlainNode) return

    it.effect("clears both caches after a write that commits, but is interrupted", () =>
      Effect.gen(function* () {
        const { bothRead, proxy, writer } = yield* startTwo(open)
        yield* proxy.holdAnswer("UPDATE 1")
        const writing = yield* Effect.forkDetach(writer.write("new"))
        yield* proxy.answerHeld
        writing.interruptUnsafe()
        yield* bothRead("new")
      })
    )

    it.effect("lets a caller give up a write that is waiting for a locked row", () =>
      Effect.gen(function* () {
        const { bothRead, database, writer } = yield* startTwo(open)
        yield* holdLocks(database, "SELECT * FROM rooms FOR UPDATE")
        const writing = yield* Effect.forkDetach(writer.write("new"))
        yield* blockedProcess(database)
        writing.interruptUnsafe()
        yield* until("the write has ended", () => writing.pollUnsafe() !== undefined)
        yield* bothRead("old")
      })
    )
  })
})
