/** The rows of the table: the faults that a cluster can have, and the changes after which it is still sound. */
import * as Channel from "@gc/core/Channel"
import type { Cluster, PeerStatus } from "@gc/core/Cluster"
import * as Leader from "@gc/core/Leader"
import * as Topics from "@gc/core/Topics"
import { freePort } from "@gc/harness/ports"
import * as Node from "@gc/node"
import * as ClusterRpc from "@gc/rpc"
import * as Procedures from "@gc/rpc/Procedures"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import type * as Scope from "effect/Scope"
import * as Stream from "effect/Stream"
import { setTimeout } from "node:timers/promises"
import { cookieOf, type Deployment, type Deviation, formed, namesOf, type Planned, type Running } from "./deployment.ts"
import * as Tools from "./tools.ts"
import { until } from "./until.ts"

type Setup<A> = (deployment: Deployment) => Effect.Effect<A, unknown, Scope.Scope>

export interface Broken {
  readonly sound: Running
  readonly faulty: Planned
  readonly page: Tools.Page
}

/** Two sound nodes, and a third that deviates from them. */
const beside = Effect.fnUntraced(function* ({ plan, run }: Deployment, deviation: Deviation, usual?: Deviation) {
  const planned = [yield* plan("a", usual), yield* plan("b", usual)] as const
  const faulty = yield* plan("c", deviation)
  const [sound, other] = [yield* run(planned[0]), yield* run(planned[1])]
  yield* formed([sound, other])
  yield* run(faulty)
  return { sound, faulty, page: yield* Tools.page(sound.settings()) }
})

/** Each fault, with the words for its real cause. */
export const faults: Readonly<Record<string, readonly [cause: RegExp, setUp: Setup<Broken>]>> = {
  "a wrong cookie": [/different cookie/, (deployment) => beside(deployment, { settings: { cookie: cookieOf("6b") } })],
  "a duplicate name": [
    /same name|already registered/,
    (deployment) => beside(deployment, { settings: { node: "b@127.0.0.1" } })
  ],
  "an address that others can't reach": [
    /nothing is listening/,
    (deployment) => Effect.flatMap(Effect.promise(freePort), (advertisedPort) => beside(deployment, { advertisedPort }))
  ],
  "a paused process": [
    /paused|accepts connections but does not respond/,
    Effect.fnUntraced(function* ({ plan, run, spawn }) {
      const quick = { settings: { detector: "lan" } }
      const [planned, faulty] = [yield* plan("a", quick), yield* plan("c", quick)]
      const [sound, { pause }] = [yield* run(planned), yield* spawn(faulty)]
      yield* formed([sound], [sound, faulty])
      const page = yield* Tools.page(sound.settings())
      yield* until("the page shows both nodes", () => page().names.length === 2)
      yield* pause
      yield* until("a dial has failed", () =>
        Effect.map(sound.cluster.peers, (all) => all.some(({ failure }) => failure))
      )
      return { sound, faulty, page }
    })
  ],
  "different security modes": [
    /security mode/,
    (deployment) => beside(deployment, { settings: { security: "plain" } })
  ],
  "a wildcard certificate": [
    /wildcard/,
    (deployment) => {
      const { exact, wildcard } = deployment.certificates
      return beside(
        deployment,
        { settings: { security: "mtls", node: "c@web-1.web.localhost" }, transport: { tls: wildcard } },
        { settings: { security: "mtls" }, transport: { tls: exact } }
      )
    }
  ]
}

export interface Sound {
  readonly nodes: ReadonlyArray<Running>
  /** It has been open since before the change. */
  readonly page: Tools.Page
}

/** A static list can't follow new addresses, so it names two seeds that stay, and the other nodes come and go. */
const afterChange = (
  change: (
    deployment: Deployment,
    start: (base: string) => Effect.Effect<Running, unknown, Scope.Scope>,
    nodes: Array<Running>,
    page: Tools.Page
  ) => Effect.Effect<void, unknown, Scope.Scope>
): Setup<Sound> =>
  Effect.fnUntraced(function* (deployment) {
    const { plan, run } = deployment
    const nodes = yield* Effect.forEach([yield* plan("a"), yield* plan("b")], run)
    const page = yield* Tools.page(nodes[0]!.settings())
    const start = Effect.fnUntraced(function* (base: string) {
      const started = yield* Effect.flatMap(plan(base, { isUnlisted: true }), run)
      nodes.push(started)
      yield* shown(page, nodes)
      return started
    })
    yield* start("c")
    yield* change(deployment, start, nodes, page)
    yield* formed(nodes)
    return { nodes, page }
  })

const shown = (page: Tools.Page, nodes: ReadonlyArray<Running>, all: ReadonlyArray<Planned> = nodes) =>
  Effect.andThen(
    formed(nodes, all),
    until("the page shows all nodes", () => page().names.join() === namesOf(all), page)
  )

export const changes: Readonly<Record<string, Setup<Sound>>> = {
  "after a rolling deploy with new addresses": afterChange(
    Effect.fnUntraced(function* ({ discovery }, start, nodes) {
      for (const old of nodes.slice(discovery === "static" ? 2 : 0)) {
        yield* start(`new-${old.port}`)
        nodes.splice(nodes.indexOf(old), 1)
        yield* old.stop
      }
    })
  ),
  "after scaling down": afterChange((_, __, nodes) => nodes.pop()!.stop),
  "after a crashed node was replaced": afterChange(
    Effect.fnUntraced(function* ({ discovery, plan, spawn }, start, nodes, page) {
      const planned = yield* plan("d", { isUnlisted: true, lease: "5 seconds" })
      const { crash } = yield* spawn(planned)
      yield* shown(page, nodes, [...nodes, planned])
      const isListed = ({ name, sources }: PeerStatus) =>
        name === planned.name && sources.some((each) => each.startsWith(discovery))
      const hasLookedUp = Effect.map(nodes[0]!.cluster.peers, (all) => discovery === "static" || all.some(isListed))
      yield* until("discovery lists the node", () => hasLookedUp)
      yield* crash
      yield* shown(page, nodes)
      yield* start("e")
    })
  ),
  "beside an unrelated cluster": afterChange(
    Effect.fnUntraced(function* ({ plan, run }, _, nodes) {
      const settings = { cluster: `blog-${nodes[0]!.port}`, cookie: cookieOf("6b") }
      yield* formed(yield* Effect.forEach([yield* plan("x", { settings }), yield* plan("y", { settings })], run))
    })
  )
}

/** A fault of the app, in both APIs. Another node keeps sending strings to the topics and the channel `orders`. */
export interface AppFault {
  readonly cause: RegExp
  readonly dropsMessages: boolean
  /** What the other node does instead of sending. */
  readonly other?: Effect.Effect<unknown, unknown, Cluster | Scope.Scope>
  readonly effect: Effect.Effect<unknown, unknown, Cluster | Scope.Scope>
  readonly node: (cluster: Node.Cluster) => unknown
}

const schema = Schema.toStandardSchemaV1(Schema.Finite)
const cron = "* * * * * *"
const fail = (): never => {
  throw new Error("the database is down")
}

const totalsOf = (success: Schema.Codec<unknown>) => RpcGroup.make(Rpc.make("total", { success }))
const servedTotals = totalsOf(Schema.String)
class Totals extends Procedures.Service<Totals>()("verdicts/Totals", { group: servedTotals }) {}

const Prices = RpcGroup.make(Rpc.make("price", { payload: Schema.Finite }))
class PriceProcedures extends Procedures.Service<PriceProcedures>()("verdicts/Prices", { group: Prices }) {}
const NewPrices = RpcGroup.make(
  Rpc.make("price", { payload: Schema.Union([Schema.Finite, Schema.String]) }),
  Rpc.make("discount")
)
class NewPriceProcedures extends Procedures.Service<NewPriceProcedures>()("verdicts/NewPrices", { group: NewPrices }) {}

/** Serves `price` both as a group and as a procedure, with a handler that fails for 0. */
export const servePrices = {
  effect: Layer.merge(ClusterRpc.layerServer("price", Prices), PriceProcedures.layerServer()).pipe(
    Layer.provide(Prices.toLayer({ price: (item) => (item === 0 ? Effect.sync(fail) : Effect.void) })),
    Layer.launch
  ),
  node: (cluster: Node.Cluster) =>
    cluster.serve(Node.procedure("price", { input: schema }), (item) => (item === 0 ? fail() : undefined))
}

/** The clients of a newer version of the app. */
export const priceClients = Effect.all({
  group: ClusterRpc.makeClients("price", NewPrices),
  procedures: Effect.map(Layer.build(NewPriceProcedures.layer), Context.get(NewPriceProcedures))
})

/** Calls that fail, with the APIs that can serve them and the line that the server has to log. */
export const failingCalls: Readonly<
  Record<
    string,
    readonly [
      apis: ReadonlyArray<string>,
      line: RegExp,
      call: (clients: Effect.Success<typeof priceClients>) => Effect.Effect<unknown, unknown>
    ]
  >
> = {
  "calls that fail a group's schema": [
    ["Effect"],
    /warn.*rpc.price.*schema.*a@127.*price: /i,
    ({ group }) => group.any.price("tea")
  ],
  "calls with an unknown tag": [["Effect"], /warn.*rpc.price.*a@127.*discount/i, ({ group }) => group.any.discount()],
  "calls that fail a procedure's schema": [
    ["Effect", "@gc/node"],
    /warn.*call.price.*schema.*a@127/i,
    ({ procedures }) => procedures.any.price("tea")
  ],
  "calls whose handler throws": [
    ["Effect", "@gc/node"],
    /call.price failed/,
    ({ procedures }) => procedures.any.price(0)
  ]
}

export const appFaults: Readonly<Record<string, AppFault>> = {
  "messages of topics that fail their schema": {
    cause: /orders.* match the schema/,
    dropsMessages: true,
    effect: Effect.flatMap(Topics.make("orders", Schema.Finite), (topics) =>
      Effect.flatMap(topics.subscribe("all"), Stream.runDrain)
    ),
    node: async (cluster) => {
      for await (const _ of await cluster.topics("orders", { schema }).subscribe("all"));
    }
  },
  "messages of a channel that fail their schema": {
    cause: /orders.* match the schema/,
    dropsMessages: true,
    effect: Effect.flatMap(Channel.make("orders", Schema.Finite), ({ messages }) => Stream.runDrain(messages)),
    node: (cluster) => cluster.channel("orders", { schema }).on("message", () => {})
  },
  "messages that nothing reads": {
    cause: /orders.* nothing reads it/,
    dropsMessages: true,
    effect: Effect.void,
    node: (cluster) => cluster.channel("orders")
  },
  "answers that fail the caller's schema": {
    cause: /total.* match the schema/,
    dropsMessages: true,
    other: Layer.merge(ClusterRpc.layerServer("total", servedTotals), Totals.layerServer()).pipe(
      Layer.provide(servedTotals.toLayer({ total: () => Effect.succeed("tea") })),
      Layer.launch
    ),
    effect: Effect.flatMap(ClusterRpc.makeClients("total", totalsOf(Schema.Finite)), ({ any }) =>
      Effect.forever(Effect.delay(Effect.exit(any.total()), "200 millis"))
    ),
    node: async (cluster) => {
      const total = Node.procedure("total", { input: Schema.toStandardSchemaV1(Schema.Void), output: schema })
      const mayRecur = (error: unknown) => error instanceof Node.CallError && (error.retryable || error.mayHaveRun)
      // This ends when the node has left, because the failure is then permanent.
      while (await cluster.call(total, undefined).catch(mayRecur)) await setTimeout(200)
    }
  },
  "a schedule that always fails": {
    cause: /job backup failed/,
    dropsMessages: false,
    effect: Layer.launch(Leader.layerSchedule("backup", { cron }, () => Effect.sync(fail))),
    node: (cluster) => cluster.schedule("backup", { cron }, fail)
  },
  "a job that keeps failing": {
    cause: /job backup failed/,
    dropsMessages: false,
    effect: Layer.launch(Leader.layer("backup", Effect.sync(fail))),
    node: async (cluster) => {
      // This ends when the node has left, because `leader` then throws.
      for (;;)
        await cluster
          .leader("backup")
          .run(fail)
          .catch(() => setTimeout(1_000))
    }
  }
}
