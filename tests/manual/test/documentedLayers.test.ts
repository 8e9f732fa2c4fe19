/** Builds the layers that the manual shows for Effect on simulated nodes, and checks that they do what their pages say. */
import * as NodeFileSystem from "@effect/platform-node/NodeFileSystem"
import * as NodeHttpServer from "@effect/platform-node/NodeHttpServer"
import { afterAll, assert, describe, it } from "@effect/vitest"
import { Cluster, type Presence, Readiness } from "@gc/core"
import * as Static from "@gc/discovery-static"
import { logTo } from "@gc/harness/logs"
import { freePort } from "@gc/harness/ports"
import { folder } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import { TestNodes } from "@gc/testkit"
import * as Ws from "@gc/transport-ws"
import { ConfigProvider, Context, type Duration, Effect, Layer, Queue, Redacted, References, Stream } from "effect"
import { HttpClient, HttpRouter } from "effect/http"
import { randomBytes } from "node:crypto"
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { createServer, type Server as HttpServer } from "node:http"
import type { AddressInfo } from "node:net"
import { join } from "node:path"
import type { Server } from "socket.io"
import { codeOf } from "@gc/harness/markdown"

/** A folder in this package, where imports find the packages. */
const place = new URL("../.layers/", import.meta.url)
afterAll(() => rmSync(place, { recursive: true, force: true }))

/** The exports of an example. snippets.long.test.ts checks their real types. */
type App = Layer.Layer<never, unknown, Cluster.Cluster>
type Service<A = unknown> = Context.Key<never, A> & { readonly layer: App }
type Work<A = void> = Effect.Effect<A, unknown>

/** Imports the example of a page that exports this name. */
const load = <Exports>(page: string, name: keyof Exports & string, edit = (code: string) => code) =>
  Effect.promise(() => {
    const code = codeOf(`docs/${page}`, "ts").find((one) => new RegExp(`^export \\w+ ${name}\\b`, "m").test(one))
    assert(code !== undefined, `no example in ${page} exports ${name}`)
    const file = new URL(`${name}-${randomBytes(4).toString("hex")}.ts`, place)
    mkdirSync(place, { recursive: true })
    writeFileSync(file, edit(code))
    return import(file.href) as Promise<Exports>
  })

const withoutDelay = (code: string) => code.replace("closeOnShutdown(io)", "closeOnShutdown(io, { drainDelay: 0 })")

/** Builds a server on the node b and a service on a. `call` runs an effect with that service, and `lines` is what it has logged. */
const connect = Effect.fnUntraced(function* (server: App, service: Service) {
  const { nodes, run } = yield* TestNodes.make(["a", "b"])
  yield* nodes.b.build(server)
  const lines: Array<string> = []
  const log = logTo(lines)
  const services = yield* nodes.a.build(Layer.merge(service.layer, log))
  yield* run(Effect.sleep("1 second"))
  return { lines, b: nodes.b.cluster.self.name, call: <A>(work: Work<A>) => run(Effect.provide(work, services)) }
})

describe("the examples of calls for Effect", () => {
  const basics = "guides/calls.md"
  const advanced = "guides/advanced-calls.md"

  it.effect("return a quote with a date", () =>
    Effect.gen(function* () {
      type Exports = { Shop: Service; ShopLive: App; quote: Work<{ cents: number; validUntil: Date }> }
      const { quote, Shop, ShopLive } = yield* load<Exports>(basics, "quote")
      const { cents, validUntil } = yield* (yield* connect(ShopLive, Shop)).call(quote)
      assert.strictEqual(cents, 500)
      assert.instanceOf(validUntil, Date)
    })
  )

  it.effect("ask one node and all nodes for their memory", () =>
    Effect.gen(function* () {
      type Exports = { Stats: Service; StatsLive: App; logMemory: Work; memoryOf: (node: string) => Work<number> }
      const { logMemory, memoryOf, Stats, StatsLive } = yield* load<Exports>(basics, "logMemory")
      const { b, call, lines } = yield* connect(StatsLive, Stats)
      assert.isAbove(yield* call(memoryOf(b)), 0)
      yield* call(logMemory)
      assert.match(lines.join("\n"), new RegExp(`^${b},\\d+$`))
    })
  )

  it.effect("report that a charge which nobody serves can be retried", () =>
    Effect.gen(function* () {
      const { Billing, charge } = yield* load<{ Billing: Service; charge: Work }>(basics, "charge")
      const { call, lines } = yield* connect(Layer.empty, Billing)
      yield* call(charge)
      assert.deepStrictEqual(lines, ["it is safe to try again"])
    })
  )

  it.effect("stream a countdown", () =>
    Effect.gen(function* () {
      type Exports = { Clock: Service; ClockLive: App; counts: Work<Array<number>> }
      const { Clock, ClockLive, counts } = yield* load<Exports>(advanced, "counts")
      assert.deepStrictEqual(yield* (yield* connect(ClockLive, Clock)).call(counts), [3, 2, 1])
    })
  )

  it.effect("stream every byte of a file of several chunks", () =>
    Effect.gen(function* () {
      const [path, content] = [join(yield* folder, "report.pdf"), randomBytes(200_000)]
      writeFileSync(path, content)
      type Exports = { Files: Service; FilesLive: App; download: Stream.Stream<Uint8Array, unknown> }
      const { download, Files, FilesLive } = yield* load<Exports>(advanced, "download", (code) =>
        code.replace('"report.pdf"', () => JSON.stringify(path))
      )
      const { nodes } = yield* TestNodes.make(["a"])
      const App = Layer.merge(Files.layer, Layer.provide(FilesLive, NodeFileSystem.layer))
      // The file is read in real time, so the test clock must not rush ahead.
      const chunks = yield* Effect.provide(Stream.runCollect(download), yield* nodes.a.build(App))
      assert.isTrue(Buffer.concat(chunks).equals(content))
    })
  )

  it.effect("pass the tenant in a header", () =>
    Effect.gen(function* () {
      type Exports = { Invoices: Service; InvoicesLive: App; list: Work<string> }
      const { Invoices, InvoicesLive, list } = yield* load<Exports>(advanced, "list")
      assert.strictEqual(yield* (yield* connect(InvoicesLive, Invoices)).call(list), "the invoices of acme")
    })
  )
})

describe("the examples of presence for Effect", () => {
  it.effect("find a user only while the scope of the entry is open", () =>
    Effect.gen(function* () {
      type Online = Presence.Presence<{ status: string }>
      const page = "guides/presence.md"
      const { Online, visit } = yield* load<{ Online: Service<Online>; visit: Work }>(page, "visit")
      const { isOnline } = yield* load<{ isOnline: (online: Online, user: string) => Work<boolean> }>(page, "isOnline")
      const { call } = yield* connect(Online.layer, Online)
      const online = yield* call(Effect.service(Online))
      yield* online.publish("bob", { status: "away" })
      yield* call(visit)
      assert.deepStrictEqual(
        [yield* call(isOnline(online, "ada")), yield* call(isOnline(online, "bob"))],
        [false, true]
      )
    })
  )
})

describe("the servers of the recipes for Effect", () => {
  it.live("send a reload and then the messages of a room as server-sent events", () =>
    Effect.gen(function* () {
      type Exports = { Chat: Service; RoomRoutes: Layer.Layer<never, never, HttpRouter.HttpRouter> }
      const { Chat, RoomRoutes } = yield* load<Exports>("recipes/server-sent-events.md", "RoomRoutes")
      const { nodes } = yield* TestNodes.make(["a"])
      const HttpLive = HttpRouter.serve(RoomRoutes, { disableLogger: true, disableListenLog: true })
      const App = Readiness.around(HttpLive, { drainDelay: 0 }).pipe(
        Layer.provideMerge([NodeHttpServer.layerTest, Chat.layer])
      )
      const client = Context.get(yield* nodes.a.build(App), HttpClient.HttpClient)
      const response = yield* client.get("/rooms/red")
      const lines = yield* Stream.toQueue(Stream.splitLines(Stream.decodeText(response.stream)), { capacity: 16 })
      assert.strictEqual(response.headers["content-type"], "text/event-stream")
      assert.deepStrictEqual(yield* Queue.takeN(lines, 3), ["event: reload", "data: {}", ""])
      assert.strictEqual((yield* client.post("/rooms/red/hello")).status, 204)
      assert.match(yield* Queue.take(lines), /^data: \{"id":"[\w-]+","text":"hello"\}$/)
    })
  )

  it.live("finish background work before its layer closes, and log its failures", () =>
    Effect.gen(function* () {
      type Exports = { Background: Service<{ run: (work: Work) => Work<unknown> }> }
      const { Background } = yield* load<Exports>("guides/effect-app.md", "Background")
      const lines: Array<string> = []
      const works = [Effect.fail("the disk is full"), Effect.delay(Effect.log("exported"), 50)]
      const start = Effect.flatMap(Background, ({ run }) => Effect.forEach(works, run))
      yield* Effect.provide(start, Layer.provideMerge(Background.layer, logTo(lines))) as Work<unknown>
      assert.lengthOf(lines, 2)
      assert.include(lines[1], "exported")
    })
  )

  it.live("open a socket.io server, and close it with the node", () =>
    Effect.gen(function* () {
      const { Sockets } = yield* load<{ Sockets: Service<Server> }>("guides/websockets.md", "Sockets", withoutDelay)
      const { nodes } = yield* TestNodes.make(["a"])
      const settings = ConfigProvider.layer(ConfigProvider.fromUnknown({ PORT: yield* Effect.promise(freePort) }))
      const io = Context.get(yield* nodes.a.build(Layer.provide(Sockets.layer, settings)), Sockets)
      assert.deepStrictEqual(yield* Effect.promise(() => io.fetchSockets()), [])
      assert.isTrue(io.httpServer.listening)
      yield* nodes.a.stop
      assert.isFalse(io.httpServer.listening)
    })
  )

  it.live("tell the clients of socket.io who is online", () =>
    Effect.gen(function* () {
      const [addition = ""] = codeOf("docs/guides/websockets.md", "typescript")
      const { Sockets } = yield* load<{ Sockets: Service<Server> }>("guides/websockets.md", "Sockets", (code) =>
        withoutDelay(code).replace('yield* Config.Port("PORT")', "0").replace("return io", `${addition}return io`)
      )
      const { nodes } = yield* TestNodes.make(["a"])
      const { port } = Context.get(yield* nodes.a.build(Sockets.layer), Sockets).httpServer.address() as AddressInfo
      const connectAs = (name: string) => {
        const socket = new WebSocket(`ws://127.0.0.1:${port}/socket.io/?EIO=4&transport=websocket&name=${name}`)
        // This packet of socket.io joins the main namespace.
        socket.addEventListener("open", () => socket.send("40"))
        return socket
      }
      let list = ""
      connectAs("ada").addEventListener("message", ({ data }) => (list = data))
      const bob = connectAs("bob")
      yield* until("both are online", () => list.includes('"ada"') && list.includes('"bob"'))
      bob.close()
      yield* until("only Ada is online", () => list.includes('"ada"') && !list.includes('"bob"'))
    })
  )
})

describe("an app that shares its HTTP server with gc, and has accepted a link", () => {
  const nodeOf = (name: string, peers: ReadonlyArray<string>, transport: Ws.Options) =>
    Cluster.layer({
      cluster: "shared",
      node: `${name}@127.0.0.1`,
      cookie: Redacted.make(`hex:${"5a".repeat(32)}`),
      security: "plain",
      allowPlaintext: true,
      detector: "wan"
    }).pipe(Layer.provide([Static.layer(peers), Ws.layer(transport)]))

  /** Starts an app and then a peer that dials it, and stops the app first. */
  const assertQuietStop = Effect.fnUntraced(function* (server: HttpServer, appAt: (port: number) => App) {
    const port = yield* Effect.promise(freePort)
    const advertise = `ws://127.0.0.1:${port}/gc`
    const warnings: Array<string> = []
    const outer = yield* Effect.scope
    const peer = Layer.buildWithScope(nodeOf("peer", [advertise], { host: "127.0.0.1", port: 0 }), outer)
    yield* Effect.andThen(
      peer,
      Cluster.Cluster.use((cluster) => cluster.awaitMembers(2))
    ).pipe(
      // Plain mode has its own warning at the start.
      Effect.tap(() => Effect.sync(() => warnings.splice(0))),
      Effect.provide(
        appAt(port).pipe(
          Layer.provideMerge(nodeOf("app", [], { server, advertise })),
          Layer.provideMerge(logTo(warnings))
        )
      ),
      Effect.provideService(References.MinimumLogLevel, "Warn")
    )
    assert.isFalse(server.listening)
    assert.deepStrictEqual(warnings, [])
  })

  it.live("stops without a warning with the guide's server of socket.io", () =>
    Effect.gen(function* () {
      type Exports = { Sockets: Service; shared: HttpServer }
      const { shared, Sockets } = yield* load<Exports>(
        "guides/websockets.md",
        "Sockets",
        (code) => `${withoutDelay(code).replace("createServer()", "shared")}\nexport const shared = createServer()`
      )
      yield* assertQuietStop(shared, (PORT) =>
        Layer.provide(Sockets.layer, ConfigProvider.layer(ConfigProvider.fromUnknown({ PORT })))
      )
    })
  )

  it.live("stops without a warning with the guide's timeout for Effect's server", () => {
    const guide = readFileSync(new URL("../../../docs/guides/effect-app.md", import.meta.url), "utf8")
    const [, timeout] = /gracefulShutdownTimeout: "(.*)"/.exec(guide) ?? []
    const options = { host: "127.0.0.1", gracefulShutdownTimeout: timeout as Duration.Input }
    const server = createServer()
    return assertQuietStop(server, (port) =>
      Layer.provide(
        HttpRouter.serve(Layer.empty),
        NodeHttpServer.layer(() => server, { ...options, port })
      )
    )
  })
})
