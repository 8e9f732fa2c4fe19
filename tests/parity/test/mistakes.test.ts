import { Channel, Cluster, Configuration, Discovery, Plugin, Presence, Topics } from "@gc/core"
import { logTo } from "@gc/harness/logs"
import { procedure } from "@gc/node"
import { testCluster } from "@gc/node/testing"
import * as ClusterRpc from "@gc/rpc"
import * as Procedures from "@gc/rpc/Procedures"
import { SimulatedNetwork, TestDiscovery, TestNodes } from "@gc/testkit"
import * as LivePage from "@gc/ui"
import { Effect, Layer, Schema, Stream } from "effect"
import { RpcGroup } from "effect/rpc"
import { TestClock } from "effect/testing"
import { errorMonitor, once } from "node:events"
import { describe, expect, it } from "vitest"

const warningsIn = (lines) => lines.filter((line) => /unknown (option|event)/.test(line))
const suggestion = (meant) => [expect.stringContaining(`did you mean "${meant}"?`)]

/** Runs an effect or builds a layer twice on one node, and returns the warnings. */
const withEffect = async (made) => {
  const lines = []
  const use = Effect.scoped(Layer.isLayer(made) ? Layer.build(made) : made)
  const program = Effect.gen(function* () {
    const { nodes } = yield* TestNodes.make(["a"])
    yield* nodes.a.build(Layer.effectDiscard(Effect.andThen(use, use)))
  }).pipe(Effect.scoped, Effect.provide([logTo(lines), TestClock.layer()]))
  await Effect.runPromise(program)
  return warningsIn(lines)
}

const withNode = async (use, options = {}) => {
  const lines = []
  const test = await testCluster(["a"], { log: ({ message }) => lines.push(message), ...options })
  try {
    await test.run((async () => use(test.nodes.a))())
  } finally {
    await test.close()
  }
  return warningsIn(lines)
}

describe("an unknown option in the Effect API", () => {
  const [name, schema, group] = ["x", Schema.String, RpcGroup.make()]
  const look = (source) => Cluster.Cluster.use(({ self }) => Stream.runHead(source.looks({ self, announce: false })))
  const none = () => Effect.succeed([])
  const awaitMembers = (options) => Cluster.Cluster.use((cluster) => cluster.awaitMembers(1, options))

  it.each([
    ["awaitMembers", "timeout", awaitMembers],
    ["awaitDiscovery", "timeout", (more) => Cluster.Cluster.use((cluster) => cluster.awaitDiscovery(more))],
    ["Channel.Service", "schema", (more) => Channel.Service()("X", { name, schema, ...more }).layer],
    ["Presence.Service", "schema", (more) => Presence.Service()("X", { name, schema, ...more }).layer],
    ["Topics.Service", "schema", (more) => Topics.Service()("X", { name, schema, ...more }).layer],
    ["Topics.make", "sparse", (more) => Topics.make(name, schema, more)],
    ["ClusterRpc.Service", "group", (more) => ClusterRpc.Service()("X", { name, group, ...more }).layer],
    ["Procedures.Service", "group", (more) => Procedures.Service()("X", { group, ...more }).layerServer()],
    ["ClusterRpc.layerServer", "concurrency", (more) => ClusterRpc.layerServer(name, group, more)],
    ["Procedures.layerServer", "concurrency", (more) => Procedures.layerServer(group, more)],
    ["Configuration.read", "resolver", (more) => Configuration.read(undefined, more)],
    ["Discovery.make", "announces", (more) => look(Discovery.make({ name, looks: () => Stream.empty, ...more }))],
    ["Discovery.poll", "interval", (more) => look(Discovery.poll({ name, lookup: none, ...more }))],
    [
      "Discovery.registry",
      "lease",
      (more) => look(Discovery.registry({ name, open: () => Effect.succeed({ list: none }), ...more }))
    ],
    [
      "Plugin.resolver",
      "options",
      (more) => Plugin.resolver({ key: name, schema, layer: () => Layer.empty, ...more }).layer()
    ],
    ["LivePage.fromCluster", "token", (more) => Cluster.Cluster.use((cluster) => LivePage.fromCluster(cluster, more))],
    ["SimulatedNetwork.layer", "latency", SimulatedNetwork.layer],
    ["TestDiscovery.make", "peers", TestDiscovery.make]
  ])("gets one warning from %s, which still works", async (_, meant, make) => {
    expect(await withEffect(make({ [meant.slice(1)]: 1, unset: undefined }))).toEqual(suggestion(meant))
  })

  it("cannot flood the log, break its lines or reveal a value", async () => {
    const lines = await withEffect(Effect.forEach(Array(100).keys(), (key) => awaitMembers({ [`\n${key}`]: "secret" })))
    expect(lines).toHaveLength(16)
    expect(lines.join()).not.toMatch(/\n|secret/)
  })
})

describe("an unknown option in @gc/node", () => {
  it.each([
    ["broadcast", "signal", (cluster) => cluster.channel("x").broadcast(1, { singal: 1 })],
    ["procedure", "output", (cluster) => cluster.serve(procedure("x", { ouput: {} }), () => 1)],
    ["testCluster", "seed", () => {}, { sead: 1 }]
  ])("gets one warning from %s", async (_, meant, use, options) => {
    expect(await withNode(use, options)).toEqual(suggestion(meant))
  })
})

describe.each([
  ["the cluster", "suspected", (cluster) => cluster],
  ["a channel", "message", (cluster) => cluster.channel("x")],
  ["a subscription", "message", (cluster) => cluster.topics("x").subscribe("y")],
  ["a presence", "change", (cluster) => cluster.presence("x")],
  ["a leader", "change", (cluster) => cluster.leader("x")]
])("a listener on %s", (_, event, open) => {
  it.each(["on", "once", "addListener", "prependListener", "prependOnceListener"])(
    "gets one warning from %s if its event doesn't exist",
    async (add) => {
      const lines = await withNode(async (cluster) => {
        const emitter = await open(cluster)
        void once(emitter, event)
        for (const name of [event, errorMonitor, `${event}s`, `${event}s`]) emitter[add](name, () => {})
        expect(emitter.listenerCount(`${event}s`)).toBe(2)
      })
      expect(lines).toEqual(suggestion(event))
    }
  )
})

it("a listener for join is not advised to listen for down", async () => {
  expect(await withNode((cluster) => void cluster.on("join", () => {}))).toEqual([
    expect.not.stringContaining("did you mean")
  ])
})
