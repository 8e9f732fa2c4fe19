import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import type * as Configuration from "@gc/core/Configuration"
import * as Discovery from "@gc/core/Discovery"
import { NameResolver } from "@gc/core/NameResolver"
import * as NodeName from "@gc/core/NodeName"
import * as Epmd from "@gc/discovery-epmd"
import { Daemon } from "@gc/discovery-epmd"
import * as Client from "@gc/discovery-epmd/unstable/Client"
import { TestConfiguration } from "@gc/testkit"
import { until } from "@gc/harness/until"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import { contextOf, run } from "./context.ts"
import { freePort, namesAt } from "./processes.ts"

const plugins = { discovery: [Epmd.plugin], resolver: [Epmd.resolverPlugin] }
const context = contextOf("a@rosa", ["tcp://127.0.0.1:5001"])

const sourceOf = (configuration: Configuration.Configuration) =>
  Effect.map(Layer.build(TestConfiguration.discovery(configuration)), (services) =>
    Context.get(services, Discovery.Discovery)
  )

const epmd = (entry: object) => TestConfiguration.fromFile(plugins, { discovery: { epmd: entry } })

describe("discovery.epmd in a configuration file", () => {
  it.effect("accepts the example of the README", () =>
    Effect.gen(function* () {
      const { discoveries, resolver } = yield* TestConfiguration.fromFile(
        plugins,
        TestConfiguration.sample(new URL("../README.md", import.meta.url))
      )
      assert.deepStrictEqual(
        discoveries.map(({ settings }) => settings),
        [{ hosts: ["127.0.0.1", "web-1"] }]
      )
      assert.deepStrictEqual(resolver?.settings, { fallbackPort: 4_370 })
    })
  )

  it.live("configures the source and its daemon", () =>
    Effect.gen(function* () {
      const port = yield* freePort
      const entry = {
        port,
        interval: "50 millis",
        timeout: "3 seconds",
        daemon: { maxNames: 1, idleTimeout: "1 second" }
      }
      yield* run(yield* Effect.flatMap(epmd(entry), sourceOf), context)
      yield* until("it is registered", () => Effect.map(namesAt(port), (names) => names === "a"))
      const second = yield* Effect.flip(Client.register({ name: "b", port: 1 }, "127.0.0.1", { port }))
      assert.strictEqual(second.reason._tag, "NameTaken", "the daemon accepts one name, as configured")
    })
  )

  it.live("can disable registering and serving as epmd", () =>
    Effect.gen(function* () {
      const port = yield* freePort
      for (const entry of [
        { port, register: false },
        { port, daemon: false }
      ]) {
        const lookups = yield* run(yield* Effect.flatMap(epmd(entry), sourceOf), context)
        yield* until("two lookups", () => lookups.length > 1)
      }
      assert.strictEqual(yield* namesAt(port), "none")
    })
  )

  it.effect.each<readonly [entry: object, says: ReadonlyArray<string>]>([
    [{ host: "rosa" }, ["host is unknown: expected one of hosts, nodes, port,"]],
    [{ hosts: [] }, ["hosts is a list of 0: expected a list of at least one host"]],
    [
      {
        hosts: ["rosa", "rosa:4369", "0.0.0.0"],
        port: 0,
        register: "yes",
        interval: 0,
        timeout: "soon",
        daemon: { prot: 1, host: "a b", maxConnections: 1.5, maxNames: 0, idleTimeout: "25 hours" }
      },
      [
        'hosts.1 is "rosa:4369": expected a host such as "127.0.0.1"',
        'hosts.2 is "0.0.0.0": expected a host that nodes can connect to',
        "port is 0: expected an integer from 1 to 65535",
        'register is "yes": expected true or false',
        "interval is 0: expected a positive duration",
        'timeout is "soon": expected a positive duration',
        "daemon.prot is unknown: expected one of host, maxConnections,",
        'daemon.host is "a b": expected a host',
        "daemon.maxConnections is 1.5: expected an integer from 1",
        "daemon.maxNames is 0: expected an integer from 1",
        'daemon.idleTimeout is "25 hours": expected a positive duration of at most a day'
      ]
    ],
    [{ daemon: "yes" }, ['daemon is "yes": expected true, false, or settings']]
  ])("refuses %j, with a message for each wrong value", ([entry, says]) =>
    Effect.gen(function* () {
      const said = yield* TestConfiguration.problems(epmd(entry))
      assert.lengthOf(said, says.length, said.join("\n"))
      for (const text of says) {
        assert.isTrue(
          said.some((each) => each.startsWith(`discovery.epmd.${text}`)),
          `${text}\nin\n${said.join("\n")}`
        )
      }
    })
  )
})

describe("resolver.epmd in a configuration file", () => {
  const name = NodeName.make("b@127.0.0.1")
  const resolved = Effect.gen(function* () {
    const resolver = yield* NameResolver
    return (yield* resolver.resolve(name, ["tcp"])).map(Address.format)
  })

  it.live("configures the resolver", () =>
    Effect.gen(function* () {
      const { port } = yield* Daemon.serve({ host: "127.0.0.1", port: 0 })
      const extra = Buffer.from("gc1 - b@127.0.0.1 tcp://127.0.0.1:5002")
      yield* Client.register({ name: "b", port: 5_002, extra }, "127.0.0.1", { port })
      const entry = { port, timeout: "1 second", fallbackPort: 4_370 }
      const { resolver } = yield* TestConfiguration.fromFile(plugins, { resolver: { epmd: entry } })
      assert.isDefined(resolver)
      assert.deepStrictEqual(yield* Effect.provide(resolved, resolver!.layer), ["tcp://127.0.0.1:5002"])
    })
  )

  it.effect("has a message for each wrong value", () =>
    Effect.gen(function* () {
      const entry = { port: 0, timeout: 0, fallbackport: 1 }
      const said = yield* TestConfiguration.problems(TestConfiguration.fromFile(plugins, { resolver: { epmd: entry } }))
      assert.lengthOf(said, 3, said.join("\n"))
      assert.include(said.join("\n"), 'did you mean "resolver.epmd.fallbackPort"?')
    })
  )
})

describe("variables of the environment", () => {
  it.effect("set the options, and are each reported if they are wrong", () =>
    Effect.gen(function* () {
      const right = { GC_DISCOVERY_EPMD_HOSTS: "127.0.0.1, rosa", GC_DISCOVERY_EPMD_DAEMON: "false" }
      const source = yield* Effect.flatMap(TestConfiguration.fromEnvironment(plugins, right), sourceOf)
      assert.deepStrictEqual(
        source.sources?.map((each) => each.name),
        ["epmd:127.0.0.1", "epmd:rosa"]
      )
      const wrong = { GC_DISCOVERY_EPMD_HOSTS: "rosa,a b", GC_DISCOVERY_EPMD_DAEMON_MAX_NAMES: "0" }
      const said = yield* TestConfiguration.problems(TestConfiguration.fromEnvironment(plugins, wrong))
      assert.lengthOf(said, 2, said.join("\n"))
      assert.isTrue(
        said.some((text) => text.startsWith("GC_DISCOVERY_EPMD_DAEMON_MAX_NAMES is 0: expected an integer"))
      )
    })
  )
})
