/** An app that uses each feature of the Effect API, as the manual shows it. */
import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import { Address, Channel, Cluster, Leader, Presence, Topics } from "@gc/core"
import * as Dns from "@gc/discovery-dns"
import * as Epmd from "@gc/discovery-epmd"
import * as Gossip from "@gc/discovery-gossip"
import * as Static from "@gc/discovery-static"
import * as EffectCluster from "@gc/effect-cluster"
import * as ClusterReactivity from "@gc/reactivity"
import * as ClusterRpc from "@gc/rpc"
import * as Procedures from "@gc/rpc/Procedures"
import { TestNodes } from "@gc/testkit"
import * as Tcp from "@gc/transport-tcp"
import * as Ws from "@gc/transport-ws"
import * as LivePage from "@gc/ui"
import { ConfigProvider, Context, Effect, Layer, Schema, type Scope, Stream } from "effect"
import { Entity } from "effect/cluster"
import { Reactivity } from "effect/reactivity"
import { Rpc, RpcGroup } from "effect/rpc"
import { TestClock } from "effect/testing"
import assert from "node:assert/strict"
import { reportSuccess, until } from "./support/checks.ts"
import { cookie, joinAs, runQuietly, seededBy, startAs } from "./support/nodes.ts"

type Node = Cluster.Service

const on = (node: Node) => Effect.provideService(Cluster.Cluster, node)

const build = <A, E>(node: Node, layer: Layer.Layer<A, E, Cluster.Cluster>) =>
  Layer.build(Layer.fresh(layer)).pipe(on(node))

const soon = (what: string, holds: () => unknown) => Effect.promise(() => until(what, holds))

class Feed extends Topics.Service<Feed>()("app/Feed", { name: "feed", schema: Schema.String }) {}
class Orders extends Channel.Service<Orders>()("app/Orders", { name: "orders", schema: Schema.String }) {}
class Online extends Presence.Service<Online>()("app/Online", { name: "online", schema: Schema.Int }) {}

const members = Effect.fnUntraced(function* (a: Node, b: Node) {
  yield* b.annotate("role", "worker")
  yield* Stream.runHead(Stream.filter(a.events, ({ member }) => member.metadata["role"] === "worker"))
  assert.deepEqual(
    (yield* a.members).map(({ name, self, state }) => [name, self, state]),
    [
      ["a@127.0.0.1", true, "alive"],
      ["b@127.0.0.1", false, "alive"]
    ]
  )
  assert.equal((yield* Effect.flip(a.awaitMembers(3, { timeout: "10 millis" })))._tag, "AwaitTimeout")
})

const messages = Effect.fnUntraced(function* (a: Node, b: Node) {
  const heard = new Set<string>()
  const hear = (what: string) => Effect.sync(() => heard.add(what))
  const HandlersLive = Layer.mergeAll(
    Feed.layerHandler("lobby", (event) => hear(event._tag === "Gap" ? "gap" : `${event.from} posts ${event.message}`)),
    Orders.layerHandler(({ from, message }) => hear(`${from} orders ${message}`))
  )
  const ServicesLive = Layer.merge(Feed.layer, Orders.layer)
  yield* build(a, Layer.provide(HandlersLive, ServicesLive))
  const services = yield* build(b, ServicesLive)
  yield* Context.get(services, Feed).publish("lobby", "hello")
  assert.deepEqual(yield* Context.get(services, Orders).broadcast("tea"), [a.self.name])
  yield* soon("both handlers", () => heard.has("b@127.0.0.1 posts hello") && heard.has("b@127.0.0.1 orders tea"))

  const error = yield* Effect.flip(Context.get(services, Orders).send("nobody@nowhere", "tea"))
  assert.deepEqual([error._tag, error.reason._tag], ["ChannelError", "NotConnected"])

  const [here, there] = [yield* Channel.bytes("files").pipe(on(a)), yield* Channel.bytes("files").pipe(on(b))]
  yield* there.send(a.self.name, Uint8Array.of(1, 2, 3))
  assert.deepEqual([...(yield* here.receive)[0].message], [1, 2, 3])
})

const presence = Effect.fnUntraced(function* (a: Node, b: Node) {
  const here = Context.get(yield* build(a, Online.layer), Online)
  const there = Context.get(yield* build(b, Online.layer), Online)
  const publication = yield* there.publish("ada", 1)
  yield* publication.update(2)
  yield* Stream.runHead(Stream.filter(here.changes, ({ _tag, value }) => _tag === "Set" && value === 2))
  assert.deepEqual(yield* here.get("ada"), [{ node: b.self.name, key: "ada", value: 2 }])
})

class SoldOut extends Schema.TaggedError<SoldOut>()("SoldOut", { product: Schema.String }) {}

const group = RpcGroup.make(
  Rpc.make("quote", {
    payload: { product: Schema.String },
    success: Schema.Struct({ caller: Schema.String, validUntil: Schema.Date }),
    error: SoldOut
  }).annotate(ClusterRpc.Repeatable, true),
  Rpc.make("rows", { payload: { count: Schema.Int }, success: Schema.Int, stream: true })
)

const HandlersLive = group.toLayer({
  quote: ({ product }, { headers }) =>
    product === "tea"
      ? Effect.succeed({ caller: `${ClusterRpc.callerOf(headers)}`, validUntil: new Date(7) })
      : Effect.fail(new SoldOut({ product })),
  rows: ({ count }) => Stream.range(1, count)
})

class Shop extends ClusterRpc.Service<Shop>()("app/Shop", { name: "shop", group }) {}

const calls = Effect.fnUntraced(function* (a: Node, b: Node) {
  yield* build(a, Layer.provide(Shop.layerServer({ concurrency: 4 }), HandlersLive))
  const shop = Context.get(yield* build(b, Shop.layer), Shop)
  assert.deepEqual(yield* shop.any.quote({ product: "tea" }), { caller: b.self.name, validUntil: new Date(7) })
  assert.ok((yield* Effect.flip(shop.for("milk").quote({ product: "milk" }))) instanceof SoldOut)
  assert.deepEqual(yield* Stream.runCollect(shop.to(a.self.name).rows({ count: 3 })), [1, 2, 3])
  const error = yield* Effect.flip(shop.to("nobody@nowhere").rows({ count: 1 }).pipe(Stream.runDrain))
  assert.equal(ClusterRpc.failureOf(error)?.reason, "notSent")
})

class Quotes extends Procedures.Service<Quotes>()("app/Quotes", { group }) {}

const procedures = Effect.fnUntraced(function* (a: Node) {
  const quotes = Context.get(yield* build(a, Quotes.layer), Quotes)
  yield* build(a, Layer.provide(Quotes.layerServer(), HandlersLive))
  const c = yield* Effect.acquireRelease(
    Effect.promise(() => joinAs("c", { discovery: { static: { nodes: a.self.addresses.map(Address.format) } } })),
    (cluster) => Effect.promise(() => cluster.leave())
  )
  yield* Effect.promise(async () => {
    await c.awaitMembers(3)
    const answer = await c.call("quote", { product: "tea" })
    assert.deepEqual(answer, { caller: c.self.name, validUntil: "1970-01-01T00:00:00.007Z" })
    await assert.rejects(c.call("quote", { product: "milk" }), { code: "SoldOut" })
    await assert.rejects(c.call("quote", { product: 7 }), { code: "InputInvalid" })
  })
  c.serve("quote", (_, { from }) => ({ caller: from, validUntil: new Date(8) }))
  const answer = yield* quotes.to(c.self.name).quote({ product: "tea" })
  assert.deepEqual(answer, { caller: a.self.name, validUntil: new Date(8) })
})

const jobs = Effect.fnUntraced(function* (a: Node) {
  const stored = new Map<string, string>()
  const store = Effect.succeed({
    get: (key: string) => Effect.sync(() => stored.get(key)),
    set: (key: string, value: string) => Effect.sync(() => void stored.set(key, value))
  })
  const started = new Set<string>()
  const start = (what: string) => Effect.sync(() => started.add(what))
  const JobsLive = Layer.mergeAll(
    Leader.layer("mailbox", start("mailbox"), { settle: "50 millis" }),
    Leader.layerSchedule("report", { cron: "* * * * * *", settle: "50 millis", store }, (due) =>
      start(due.toISOString())
    )
  )
  yield* build(a, JobsLive)
  yield* soon("the job", () => started.has("mailbox"))
  yield* soon("a stored run", () => started.has(stored.get("gc/schedule/shop/report") ?? ""))
})

const Cart = Entity.make("Cart", [Rpc.make("Add", { payload: { item: Schema.String }, success: Schema.Int })])

const CartLive = Cart.toLayer(
  Effect.sync(() => {
    const items = new Set<string>()
    return Cart.of({ Add: ({ payload }) => Effect.sync(() => items.add(payload.item).size) })
  })
)

const entities = Effect.fnUntraced(function* (a: Node, b: Node) {
  const DatabaseLive = SqliteClient.layer({ filename: "shop.sqlite" })
  const runner = yield* build(a, CartLive.pipe(Layer.provideMerge(EffectCluster.layer()), Layer.provide(DatabaseLive)))
  const caller = yield* build(b, Layer.provide(EffectCluster.layerClientOnly(), DatabaseLive))
  const [here, there] = [yield* Effect.provide(Cart.client, runner), yield* Effect.provide(Cart.client, caller)]
  assert.equal(yield* here("ada").Add({ item: "apple" }), 1)
  assert.equal(yield* there("ada").Add({ item: "pear" }), 2)
})

const reactivity = Effect.fnUntraced(function* (a: Node, b: Node) {
  const [here, there] = [yield* build(a, ClusterReactivity.layer()), yield* build(b, ClusterReactivity.layer())]
  let reads = 0
  const query = Reactivity.stream(
    Effect.sync(() => ++reads),
    ["guests"]
  )
  yield* Effect.forkScoped(Effect.provide(Stream.runDrain(query), there))
  yield* soon("the first read", () => reads > 0)
  const before = reads
  yield* Effect.provide(Reactivity.invalidate(["guests"]), here)
  yield* soon("another read", () => reads > before)
})

const livePage = Effect.fnUntraced(function* (a: Node) {
  const { handler, token } = yield* LivePage.fromCluster(a, { token: "a secret of some length" })
  assert.deepEqual([typeof handler, token], ["function", "a secret of some length"])
})

const environment = Effect.fnUntraced(function* (a: Node) {
  const env = {
    GC_CLUSTER: "shop",
    GC_NODE_NAME: "d@127.0.0.1",
    GC_COOKIE: cookie,
    GC_TRANSPORT_TCP_HOST: "127.0.0.1",
    GC_TRANSPORT_TCP_PORT: "0",
    GC_DISCOVERY_STATIC_NODES: a.self.addresses.map(Address.format).join()
  }
  const ClusterLive = Cluster.layerEnvironment({
    discovery: [Dns.plugin, Epmd.plugin, Gossip.plugin, Static.plugin],
    transport: [Tcp.plugin, Ws.plugin]
  })
  yield* Layer.build(Layer.provide(ClusterLive, ConfigProvider.layer(ConfigProvider.fromEnv({ env }))))
  yield* Stream.runHead(Stream.filter(a.events, ({ _tag, member }) => _tag === "Up" && member.name === "d@127.0.0.1"))
})

const simulation = Effect.gen(function* () {
  const { network, nodes, run } = yield* TestNodes.make(["a", "b", "c"])
  yield* network.partition([["a"], ["b", "c"]])
  yield* TestClock.adjust("10 seconds")
  assert.equal((yield* nodes.a.cluster.members).length, 1)
  yield* network.heal
  yield* run(nodes.a.cluster.awaitMembers(3))
})

const program = Effect.gen(function* () {
  const a = yield* startAs("a", seededBy())
  const b = yield* startAs("b", seededBy(a))
  yield* Effect.all([a.awaitMembers(2), b.awaitMembers(2)])
  for (const part of [
    members,
    messages,
    presence,
    calls,
    jobs,
    entities,
    reactivity,
    livePage,
    procedures,
    environment
  ]) {
    yield* Effect.scoped<void, unknown, Scope.Scope>(part(a, b))
  }
})

await runQuietly(program)
await runQuietly(Effect.provide(Effect.scoped(simulation), TestClock.layer()))
reportSuccess()
