import { assert, describe, it } from "@effect/vitest"
import {
  Channel,
  Cluster,
  Configuration,
  Discovery,
  Field,
  Leader,
  Observer,
  Plugin,
  Presence,
  Program,
  Topics
} from "@gc/core"
import * as Static from "@gc/discovery-static"
import { join, procedure } from "@gc/node"
import { livePage } from "@gc/node/page"
import { testCluster } from "@gc/node/testing"
import * as ClusterRpc from "@gc/rpc"
import * as Procedures from "@gc/rpc/Procedures"
import { SimulatedNetwork, TestDiscovery, TestNodes } from "@gc/testkit"
import * as Tcp from "@gc/transport-tcp"
import * as Ws from "@gc/transport-ws"
import * as LivePage from "@gc/ui"
import { Cause, Config, Effect, Exit, Layer, Redacted, Schema } from "effect"
import { RpcGroup } from "effect/rpc"
import { onTestFinished } from "vitest"

/** Each mistake turns valid options into some that gc would ignore. */
const mistakes = [
  ["an unknown option", (valid) => ({ ...valid, tiemout: 5 }), /option "[\w.]*tiemout" is unknown: expected /],
  [
    "a promise in place of the options",
    (valid) => Promise.resolve(valid),
    /is a promise: expected its result; await it/
  ],
  [
    "a Redacted value in place of the options",
    (valid) => Redacted.make(valid),
    /is a Redacted value: expected its content/
  ]
]

const node = { cluster: "shop", cookie: Redacted.make(`hex:${"5a".repeat(32)}`) }
const local = { host: "127.0.0.1", port: 0 }
const named = { name: "news", schema: Schema.String }
const group = RpcGroup.make()
const cron = "@daily"
const plugin = { key: "own", options: Field.struct({}), layer: () => Layer.empty }

/** Applies a mistake to the options of a `layerConfig`, where each value is a `Config`. */
const configured = (wrong, valid) => {
  const given = wrong(valid)
  if (given instanceof Promise || Redacted.isRedacted(given)) return given
  return Object.fromEntries(Object.entries(given).map(([key, value]) => [key, Config.succeed(value)]))
}

const joining = (options, transport = Tcp.layer(local), discovery = Static.layer([])) =>
  Layer.build(Layer.fresh(Layer.provide(Cluster.layer(options), [transport, discovery])))

const withEffect = {
  "Cluster.layer": (wrong) => joining(wrong(node)),
  "the reconnect option": (wrong) => joining({ ...node, reconnect: wrong({}) }),
  "Cluster.layerEnvironment": (wrong) => Layer.build(Cluster.layerEnvironment(wrong({ transport: [Tcp.plugin] }))),
  "Tcp.layer": (wrong) => joining(node, Tcp.layer(wrong(local))),
  "Ws.layer": (wrong) => joining(node, Ws.layer(wrong(local))),
  "Tcp.layerConfig": (wrong) => joining(node, Tcp.layerConfig(configured(wrong, local))),
  "Ws.layerConfig": (wrong) => joining(node, Ws.layerConfig(configured(wrong, local))),
  "Static.layer": (wrong) => joining(node, undefined, Static.layer([], wrong({}))),
  awaitDiscovery: (wrong, cluster) => cluster.awaitDiscovery(wrong({})),
  awaitMembers: (wrong, cluster) => cluster.awaitMembers(1, wrong({})),
  "Channel.Service": (wrong) => Channel.Service()("News", wrong(named)),
  "Presence.Service": (wrong) => Presence.Service()("News", wrong(named)),
  "Topics.Service": (wrong) => Topics.Service()("News", wrong(named)),
  "Leader.make": (wrong) => Leader.make("job", wrong({})),
  "Leader.layerSchedule": (wrong) => Layer.build(Leader.layerSchedule("job", wrong({ cron }), () => Effect.void)),
  "ClusterRpc.Service": (wrong) => ClusterRpc.Service()("Api", wrong({ name: "api", group })),
  "ClusterRpc.layerServer": (wrong) => Layer.build(ClusterRpc.layerServer("api", group, wrong({}))),
  "Procedures.Service": (wrong) => Procedures.Service()("Api", wrong({ group })),
  "Procedures.layerServer": (wrong) => Layer.build(Procedures.layerServer(group, wrong({}))),
  "Observer.presences": (wrong, cluster) =>
    Effect.flatMap(Observer.fromCluster(cluster), ({ observer }) => observer.presences([], wrong({}))),
  "LivePage.fromCluster": (wrong, cluster) => LivePage.fromCluster(cluster, wrong({})),
  "Configuration.read": (wrong) => Configuration.read(undefined, wrong({})),
  "TestDiscovery.make": (wrong) => TestDiscovery.make(wrong({})),
  "Discovery.make": (wrong) => Discovery.make(wrong({ name: "own" })),
  "Discovery.poll": (wrong) => Discovery.poll(wrong({ name: "own" })),
  "Discovery.registry": (wrong) => Discovery.registry(wrong({ name: "own" })),
  "Plugin.discovery": (wrong) => Plugin.discovery(wrong(plugin)),
  "Plugin.transport": (wrong) => Plugin.transport(wrong(plugin)),
  "Plugin.resolver": (wrong) => Plugin.resolver(wrong(plugin)),
  "Program.run": (wrong) => Program.run(Effect.never, wrong({})),
  "TestNodes.make": (wrong) => TestNodes.make(["b"], wrong({})),
  "the network of TestNodes": (wrong) => TestNodes.make(["b"], { network: wrong({}) }),
  "the cluster of TestNodes": (wrong) => TestNodes.make(["b"], { cluster: wrong({}) }),
  "SimulatedNetwork.make": (wrong) => SimulatedNetwork.make(wrong({}))
}

const configuration = { cluster: "shop", cookie: Redacted.value(node.cookie), transport: { tcp: local } }

const withPromises = {
  "the configuration of join": (wrong) => join(wrong(configuration)),
  "a transport of join": (wrong) => join({ ...configuration, transport: { tcp: wrong(local) } }),
  "the options of join": (wrong) => join(configuration, wrong({})),
  testCluster: (wrong) => testCluster(["b"], wrong({})),
  livePage: (wrong, cluster) => livePage(cluster, wrong({})),
  awaitMembers: (wrong, cluster) => cluster.awaitMembers(1, wrong({})),
  channel: (wrong, cluster) => cluster.channel("news", wrong({})),
  send: (wrong, cluster) => cluster.channel("news").send(cluster.self.name, 1, wrong({})),
  broadcast: (wrong, cluster) => cluster.channel("news").broadcast(1, wrong({})),
  topics: (wrong, cluster) => cluster.topics("news", wrong({})),
  subscribe: (wrong, cluster) => cluster.topics("news").subscribe("sport", wrong({})),
  presence: (wrong, cluster) => cluster.presence("online", wrong({})),
  call: (wrong, cluster) => cluster.call("price", 1, wrong({})),
  callAll: (wrong, cluster) => cluster.callAll("price", 1, wrong({})),
  stream: (wrong, cluster) => cluster.stream("price", 1, wrong({})).next(),
  leader: (wrong, cluster) => cluster.leader("job", wrong({})),
  schedule: (wrong, cluster) => cluster.schedule("job", wrong({ cron }), () => {})
}

describe.each(mistakes)("%s", (_, wrong, expected) => {
  it.effect.each(Object.keys(withEffect))("is rejected by %s", (name) =>
    Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["a"])
      const { cluster } = nodes.a
      const using = Effect.suspend(() => {
        const result = withEffect[name](wrong, cluster)
        return Effect.isEffect(result) && !name.endsWith(".Service") ? result : Effect.void
      })
      const exit = yield* run(Effect.exit(Effect.provideService(Effect.scoped(using), Cluster.Cluster, cluster)))
      assert(Exit.isFailure(exit))
      assert.match(Cause.squash(exit.cause).message, expected)
    })
  )

  it.each(Object.keys(withPromises))("is rejected by %s in @gc/node", async (name) => {
    const cluster = await testCluster(["a"])
    onTestFinished(() => cluster.close())
    const using = async () => withPromises[name](wrong, cluster.nodes.a)
    const error = await cluster.run(using().catch((error) => error))
    assert.include(["OptionInvalid", "ValuesInvalid"], error?.code)
    assert.match(error.message, expected)
  })
})

it("a procedure whose schema has a misspelt name is rejected, with the name that was meant", async () => {
  const cluster = await testCluster(["a"])
  onTestFinished(() => cluster.close())
  assert.throws(() => cluster.nodes.a.serve(procedure("price", { ouput: {} }), () => 1), 'did you mean "output"?')
})
