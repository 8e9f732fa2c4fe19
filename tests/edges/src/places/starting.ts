/** The places in which `@gc/node` starts a node: its configuration, its plugins and the test tools. */
import { type Cluster, type Configuration, join, type JoinOptions } from "@gc/node"
import { type TestCluster, testCluster } from "@gc/node/testing"
import { setImmediate as turn, setTimeout as sleep } from "node:timers/promises"
import { ignore } from "../awkward.ts"
import { expectShort, expectThat, maxMessageSize, type Outcome, start } from "../checks.ts"
import type { NodeScene } from "../nodeScene.ts"
import { type Place as AnyPlace, type Places, placesOn } from "../place.ts"

type Place = AnyPlace<NodeScene>

const { argument, keyed } = placesOn<NodeScene>()

const loopback = { host: "127.0.0.1", port: 0 }

const alone: Configuration = {
  cluster: "edges",
  cookie: `hex:${"5a".repeat(32)}`,
  maxMessageSize,
  transport: { tcp: loopback }
}

const inRealTime = async (holds: () => boolean): Promise<boolean> => {
  for (let turns = 0; turns < 6_000 && !holds(); turns++) await (turns < 50 ? turn() : sleep(5))
  return holds()
}

const settleReally = async (operation: () => unknown): Promise<Outcome> => {
  const outcome = start(operation)
  expectThat(await inRealTime(() => outcome.isSettled), "unsettled", "the operation has not settled after 30 s")
  expectShort(outcome)
  return outcome
}

/** Starts a real node, which is alone, waits until it `isUsed`, and makes it leave. */
const joining = async (
  { longest }: NodeScene,
  arguments_: (own: JoinOptions) => readonly [unknown, unknown],
  isUsed: (node: Cluster) => boolean = () => true
): Promise<void> => {
  const log = ({ message }: { message: string }) => void (longest.line = Math.max(longest.line, message.length))
  const [configuration, own] = arguments_({ environment: false, signals: false, settle: 0, log })
  const joined = await settleReally(() => join(configuration as never, own as never))
  if (joined.hasFailed) return
  const node = joined.result as Cluster
  try {
    expectThat(await inRealTime(() => isUsed(node)), "setup", "the plugin was never called")
    for (let turns = 0; turns < 10; turns++) await turn()
  } finally {
    const left = await settleReally(() => node.leave())
    expectThat(!left.hasFailed, "broken", "leave() has failed")
  }
}

const withPlugin =
  (plugin: object, settings: unknown = {}) =>
  (own: JoinOptions) =>
    [
      { ...alone, discovery: { own: settings } },
      { ...own, plugins: [{ kind: "discovery", key: "own", ...plugin }] }
    ] as const

/** A place in a plugin. `isLast` says that gc only calls it when the node leaves. */
const plugged = (pluginOf: (act: (ordinary: () => unknown) => () => never) => object, isLast = false): Place => ({
  callback: async (scene, actor) => {
    let node: Cluster | undefined
    const plugin = pluginOf((ordinary) => actor.as(ordinary, { leave: () => node?.leave() }))
    await joining(scene, withPlugin(plugin), (joined) => ((node = joined), isLast || actor.calls > 0))
    actor.calm()
  }
})

const client = { announce: ignore, withdraw: ignore, list: () => [], close: ignore }
const registry = (open: () => unknown) => ({ plain: 2, options: {}, open })

const listing = (list: () => unknown) => ({ ...registry(() => ({ list })), announces: false })

/** A place in what a plugin lists. */
const listed = (pluginOf: (value: never) => { readonly open: () => unknown }): Place => ({
  value: (scene, value) => {
    const plugin = pluginOf(value)
    let isUsed = false
    return joining(scene, withPlugin({ ...plugin, open: () => ((isUsed = true), plugin.open()) }), () => isUsed)
  }
})

/** Starts a test cluster, and closes it again. */
const testing = (use: (value: never) => Promise<TestCluster | undefined>): Place => ({
  value: (_, value) => settleReally(async () => (await use(value))?.close())
})

export const startingPlaces: Places<NodeScene> = {
  "the configuration": { value: (scene, given) => joining(scene, (own) => [given, own]) },
  ...keyed(["cluster", "metadata", "maxMessageSize", "detector", "discovery"], (key) => ({
    [`the setting ${key}`]: { value: (scene, given) => joining(scene, (own) => [{ ...alone, [key]: given }, own]) }
  })),
  "the options of join": { value: (scene, given) => joining(scene, (own) => [alone, given ?? own]) },
  ...keyed(["plugins", "openTelemetry", "signal"], (key) => ({
    [`the option ${key} of join`]: {
      value: (scene, given) => joining(scene, (own) => [alone, { ...own, [key]: given }])
    }
  })),
  "a plugin": { value: (scene, plugin) => joining(scene, (own) => [alone, { ...own, plugins: [plugin] }]) },
  "the version of a plugin": { value: (scene, plain) => joining(scene, withPlugin({ plain })) },
  "the settings of a plugin": {
    value: (scene, url) => {
      const options = { url: { type: "text", description: "The URL of the list." } }
      return joining(scene, withPlugin({ ...listing(() => []), options }, { url }))
    }
  },
  "open of a registry": plugged((act) => registry(act(() => client))),
  ...keyed(Object.keys(client), (key) => ({
    [`${key} of a registry`]: plugged(
      (act) => registry(() => ({ ...client, [key]: act(client[key as "list"]) })),
      key === "withdraw" || key === "close"
    )
  })),
  "an entry of a registry": listed((entry) => registry(() => ({ ...client, list: () => [entry] }))),
  "an entry of a list discovery": listed((entry) => listing(() => [entry])),
  "an address of a list discovery": listed((address) => listing(() => [{ addresses: [address] }])),
  "list of a list discovery": plugged((act) => listing(act(() => []))),
  ...keyed(["advertise", "connectTimeout", "tls"], (key) => ({
    [`the setting ${key} of a transport`]: {
      value: (scene, given) =>
        joining(scene, (own) => [{ ...alone, transport: { tcp: { ...loopback, [key]: given } } }, own])
    }
  })),

  "the hosts of testCluster": testing((hosts) => testCluster(hosts)),
  "the options of testCluster": testing((given) => testCluster(["a"], given)),
  ...keyed(["configuration", "now", "seed"], (key) => ({
    [`the option ${key} of testCluster`]: testing((given) => testCluster(["a"], { [key]: given }))
  })),
  "a host of a test cluster": argument(({ net }, host) => net.resume(host)),
  "the groups of partition": argument(({ net }, group) => (net.partition(group), net.heal())),
  "the duration of advance": argument(({ net }, duration) => net.advance(duration))
}
