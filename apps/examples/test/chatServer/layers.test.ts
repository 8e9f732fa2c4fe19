import * as NodeHttpServer from "@effect/platform-node/NodeHttpServer"
import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import { assert, describe, it } from "@effect/vitest"
import { quotationsIn, root } from "@gc/harness/markdown"
import type { Cluster } from "@gc/node"
import { make } from "@gc/node/effect"
import { TestNodes } from "@gc/testkit"
import { ConfigProvider, Context, Effect, Exit, Layer, Logger } from "effect"
import { HttpClient, HttpRouter } from "effect/http"
import { SqlClient } from "effect/sql"
import { TestClock } from "effect/testing"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { Audit, AuditWriterLive } from "../../src/chat-server/audit.ts"
import { MailboxLive, ReportLive } from "../../src/chat-server/jobs.ts"
import { PageLive } from "../../src/chat-server/page.ts"
import { priceOf, SayLive, Shop } from "../../src/chat-server/procedures.ts"
import { Feed, Online, Rooms } from "../../src/chat-server/services.ts"
import { setTitle, Titles } from "../../src/chat-server/titles.ts"
import { WorkLive } from "../../src/chat-server/work.ts"

const DatabaseLive = SqliteClient.layer({ filename: ":memory:" })
const ServicesLive = Layer.mergeAll(Rooms.layer, Feed.layer, Online.layer)
const Plain = Context.Service<Cluster>("test/Plain")

/** Collects what layers log, with the name of their host in front. */
const makeLog = () => {
  const lines: Array<string> = []
  const of = (host: string) => Logger.layer([Logger.make(({ message }) => lines.push(`${host}: ${String(message)}`))])
  return { lines, of }
}

describe("the chat server", () => {
  it.effect("logs the lobby on every node, and counts the users on one, also after that one has left", () =>
    Effect.gen(function* () {
      const { lines, of } = makeLog()
      const { nodes, run } = yield* TestNodes.make(["a", "b"])
      const App = Layer.provideMerge(WorkLive, ServicesLive)
      yield* nodes.a.build(Layer.provide(App, of("a")))
      const b = yield* nodes.b.build(Layer.provide(App, of("b")))
      yield* Context.get(b, Online).publish("ada", null)
      yield* run(Context.get(b, Rooms).any.Say({ room: "lobby", text: "hello" }))
      yield* TestClock.adjust("11 seconds")
      assert.sameMembers(lines.splice(0), ["a: hello", "b: hello", "a: users online: 1"])
      yield* nodes.a.stop
      yield* TestClock.adjust("10 seconds")
      assert.deepStrictEqual(lines, ["b: users online: 1"])
    })
  )

  it.effect("polls the mailbox on one node", () =>
    Effect.gen(function* () {
      const { lines, of } = makeLog()
      const { nodes } = yield* TestNodes.make(["a", "b"])
      for (const host of ["a", "b"] as const) yield* nodes[host].build(Layer.provide(MailboxLive, of(host)))
      yield* TestClock.adjust("10 seconds")
      assert.deepStrictEqual(lines, ["a: polling the mailbox"])
    })
  )

  it.effect("writes the report that fell due while no node was running", () =>
    Effect.gen(function* () {
      const { lines, of } = makeLog()
      for (const time of ["2027-01-01T02:59:55Z", "2027-01-02T09:00Z"]) {
        yield* TestClock.setTime(Date.parse(time))
        const { nodes } = yield* TestNodes.make(["a"])
        yield* nodes.a.build(Layer.provide(ReportLive, of("a")))
        yield* TestClock.adjust("10 seconds")
        yield* nodes.a.stop
      }
      assert.deepStrictEqual(lines, [
        "a: writing the report for 2027-01-01T03:00:00.000Z",
        "a: writing the report for 2027-01-02T03:00:00.000Z"
      ])
    }).pipe(Effect.provide(DatabaseLive))
  )

  it.effect("writes the audit log on the node that has the handler", () =>
    Effect.gen(function* () {
      const { lines, of } = makeLog()
      const { nodes, run } = yield* TestNodes.make(["a", "b"])
      yield* nodes.a.build(Layer.provide(AuditWriterLive, [Audit.layer, of("a")]))
      yield* run(Context.get(yield* nodes.b.build(Audit.layer), Audit).broadcast("started"))
      yield* TestClock.adjust("1 second")
      assert.deepStrictEqual(lines, ["a: node@b: started"])
    })
  )

  it.effect("caches a title until any node changes it, but doesn't cache a failure", () =>
    Effect.gen(function* () {
      const sql = yield* SqlClient.SqlClient
      const { nodes, run } = yield* TestNodes.make(["a", "b"])
      const services = yield* nodes.a.build(Titles.layer)
      const a = Context.get(services, Titles)
      const b = Context.get(yield* nodes.b.build(Titles.layer), Titles)
      const titles = Effect.forEach([a, b], ({ get }) => Effect.map(get("lobby"), ([row]) => row?.["title"]))
      yield* TestClock.adjust("1 second")

      assert.isTrue(Exit.isFailure(yield* Effect.exit(titles)))
      yield* sql`CREATE TABLE rooms AS SELECT 'lobby' AS name, 'tea' AS title`
      assert.deepStrictEqual(yield* titles, ["tea", "tea"])
      yield* sql`UPDATE rooms SET title = 'unannounced'`
      assert.deepStrictEqual(yield* titles, ["tea", "tea"])
      yield* run(Effect.provide(setTitle("lobby", "cake"), services))
      assert.deepStrictEqual(yield* titles, ["cake", "cake"])
    }).pipe(Effect.provide(DatabaseLive))
  )

  it.effect("answers and makes calls of @gc/node, with the declared errors", () =>
    Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["a", "plain"])
      const App = Layer.mergeAll(WorkLive, SayLive, Shop.layer).pipe(Layer.provideMerge(ServicesLive))
      const services = yield* nodes.a.build(Layer.provide(App, makeLog().of("a")))
      const plain = Context.get(yield* nodes.plain.build(Layer.effect(Plain, make)), Plain)
      plain.serve("price", ({ product }: { product: string }) => {
        if (product === "tea") return 2.5
        throw Object.assign(new Error("sold out"), { code: "SoldOut", product })
      })
      const say = (room: string) =>
        run(Effect.promise(() => plain.call("Say", { room, text: "hello" }).catch(({ code }) => code)))

      assert.strictEqual(yield* run(Context.get(services, Rooms).any.Say({ room: "lobby", text: "hello" })), 1)
      assert.deepStrictEqual([yield* say("lobby"), yield* say("attic")], [2, "RoomClosed"])
      assert.strictEqual(yield* run(Effect.provide(priceOf("tea"), services)), 2.5)
      const soldOut = Effect.catchTag(priceOf("cake"), "SoldOut", ({ product }) => Effect.succeed(product))
      assert.strictEqual(yield* run(Effect.provide(soldOut, services)), "cake")
    })
  )

  it.live("serves the live page, and its data only with a token that is not in the log", () =>
    Effect.gen(function* () {
      const { lines, of } = makeLog()
      const { nodes } = yield* TestNodes.make(["a"])
      const token = "a-secret-of-the-test"
      const Env = ConfigProvider.layer(ConfigProvider.fromEnv({ env: { PAGE_TOKEN: token } }))
      const App = Layer.provideMerge(HttpRouter.serve(Layer.provide(PageLive, Env)), NodeHttpServer.layerTest)
      const client = Context.get(yield* nodes.a.build(Layer.provide(App, of("a"))), HttpClient.HttpClient)

      assert.notInclude(lines.join(), token)
      assert.include(yield* (yield* client.get("/cluster/")).text, "<title>")
      assert.strictEqual((yield* client.get("/cluster/presences")).status, 401)
      assert.strictEqual(
        (yield* client.get("/cluster/presences", { headers: { authorization: `Bearer ${token}` } })).status,
        200
      )
    })
  )

  it("is quoted by the manual as it is", () => {
    const read = (path: string) => readFileSync(join(root, path), "utf8").replaceAll("../../src/chat-server/", "./")
    const pages = ["guides/effect-app", "guides/cache", "deploy/observability"].map((page) => read(`docs/${page}.md`))
    const blocks = pages.flatMap(quotationsIn)
    assert.isAbove(blocks.length, 5)
    for (const { code, file } of blocks) assert.include(read(file), code, file)
  })
})
