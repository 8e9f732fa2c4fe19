/** Puts real queries into the three caches of docs/recipes/cache.md, and lets those queries fail. */
import { assert, describe, layer } from "@effect/vitest"
import { Cluster, Peer } from "@gc/core"
import * as Static from "@gc/discovery-static"
import { clientOf, postgres, type Server } from "@gc/harness/postgres"
import { until } from "@gc/harness/until"
import { make } from "@gc/node/effect"
import * as Tcp from "@gc/transport-tcp"
import { Context, Effect, Fiber, Layer, References, type Scope } from "effect"
import pg from "pg"
import { Titles } from "../src/chat-server/titles.ts"
import { importInProject } from "../test/support/project.ts"
import { codeOf } from "../test/support/snippets.ts"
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

const writeComment = /\/\/ Write to your database here.*/

const withEffect: Open = Effect.fnUntraced(function* (url) {
  const [page = ""] = codeOf("docs/recipes/cache.md", "ts")
  const code = page
    .replace(
      /Effect\.sync\(.* from query .*/,
      "SqlClient.use((sql) => sql`SELECT title FROM rooms WHERE name = ${key}`)"
    )
    .replace(writeComment, "yield* SqlClient.use((sql) => sql`UPDATE rooms SET title = ${next.title}`)")
    .replace(
      /^const program.*/ms,
      'import { SqlClient } from "effect/sql/SqlClient"; const next = {}; export { next, Products }'
    )
  const { next, Products } = yield* importInProject(code)
  const services = yield* Layer.build(Layer.provideMerge(Products.layer, clientOf(url)))
  const { change, get } = Context.get(services, Products)
  const write = (title: string) => {
    next.title = title
    return Effect.provide(change("lobby"), services)
  }
  return { read: Effect.map(get("lobby"), ([row]) => row.title), write }
})

const withReactivity: Open = Effect.fnUntraced(function* (url) {
  const services = yield* Layer.build(Layer.fresh(Layer.provide(Titles.layer, clientOf(url))))
  const { get, set } = Context.get(services, Titles)
  return {
    read: Effect.map(get("lobby"), ([row]) => row?.["title"]),
    write: (title: string) => Effect.provide(set("lobby", title), services)
  }
})

const withPlainNode: Open = Effect.fnUntraced(function* (url) {
  const [page = ""] = codeOf("docs/recipes/cache.md", "js")
  // The loop over the typed lines becomes a function, so that an error doesn't end it.
  const code = page
    .replace(/^.*?await join\(.*?^\}\)/ms, "export const open = async (cluster, pool, next) => {")
    .replace(/`.* from query .*`/, 'pool.query("SELECT title FROM rooms WHERE name = $1", [key])')
    .replace(writeComment, 'await pool.query("UPDATE rooms SET title = $1", [next.title])')
    .replace(/^for await .*/m, "return async (line) => {")
    .replace("console.log", "return ")
  const { open } = yield* importInProject(`${code}}`)
  const pool = new pg.Pool({ connectionString: url }).on("error", () => {})
  yield* Effect.addFinalizer(() => Effect.promise(() => pool.end()))
  const cluster = yield* make
  const next = { title: "" }
  const type = yield* Effect.promise(() => open(cluster, pool, next))
  const write = (title: string) => {
    next.title = title
    return Effect.tryPromise(() => type("change lobby"))
  }
  return { read: Effect.tryPromise(async () => (await type("read lobby")).rows[0].title), write }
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

layer(TestLive, { excludeTestServices: true, timeout: "2 minutes" })("the recipe for a cache", (it) => {
  describe.each([
    ["Effect", withEffect],
    ["Reactivity", withReactivity],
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
