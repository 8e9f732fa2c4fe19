import { assert, describe, it } from "@effect/vitest"
import { Discovery } from "@gc/core/Discovery"
import * as Epmd from "@gc/discovery-epmd"
import { Daemon } from "@gc/discovery-epmd"
import * as Client from "@gc/discovery-epmd/unstable/Client"
import type { Options as DaemonOptions } from "../src/Daemon.ts"
import type { EpmdError } from "../src/EpmdError.ts"
import { until } from "@gc/harness/until"
import * as Config from "effect/Config"
import * as ConfigProvider from "effect/ConfigProvider"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Schema from "effect/Schema"
import type * as Scope from "effect/Scope"
import { readResolverSettings, readSettings } from "../src/internal/settings.ts"
import { contextOf, run } from "./context.ts"
import { namesAt } from "./processes.ts"

const messageOf = (options: unknown) =>
  Effect.map(Effect.flip(Epmd.make(options as Epmd.Options)), ({ message }) => message)

const wrong: ReadonlyArray<readonly [options: unknown, says: string]> = [
  [{ host: "rosa" }, 'option "host" is unknown: expected one of hosts, nodes, port,'],
  [{ hosts: [] }, 'option "hosts" is []: expected a list of at least one host'],
  [{ hosts: "rosa" }, 'option "hosts" is "rosa": expected a list'],
  [{ hosts: ["rosa:4369"] }, 'option "hosts" is "rosa:4369": expected a host'],
  [{ hosts: [""] }, 'option "hosts" is "": expected a host'],
  [{ hosts: ["0.0.0.0"] }, 'option "hosts" is "0.0.0.0": expected a host that nodes can connect to'],
  [{ hosts: [7] }, 'option "hosts" is 7'],
  [{ nodes: ["rosa"] }, 'option "nodes" is "rosa": expected a name such as a@web-1, without a port'],
  [{ nodes: ["a@rosa:4370"] }, 'option "nodes" is "a@rosa:4370"'],
  [{ port: 0 }, 'option "port" is 0: expected an integer from 1 to 65535'],
  [{ port: "4369" }, 'option "port" is "4369"'],
  [{ register: "no" }, 'option "register" is "no": expected true or false'],
  [{ interval: "soon" }, 'option "interval" is "soon": expected a positive duration'],
  [{ timeout: 0 }, 'option "timeout" is 0: expected a positive duration'],
  [{ daemon: "yes" }, 'option "daemon" is "yes": expected an object'],
  [{ daemon: { prot: 1 } }, 'option "daemon.prot" is unknown'],
  [{ daemon: { maxNames: 0 } }, 'option "daemon.maxNames"'],
  [{ daemon: { maxConnections: 1.5 } }, 'option "daemon.maxConnections"'],
  [{ daemon: { idleTimeout: "x" } }, 'option "daemon.idleTimeout" is "x"'],
  [
    { daemon: { idleTimeout: "Infinity" } },
    'option "daemon.idleTimeout" is "Infinity": expected a positive duration of at most a day'
  ],
  [{ daemon: { host: "a b" } }, 'option "daemon.host" is "a b"'],
  [null, 'option "options" is'],
  [7, 'option "options" is']
]

describe("a wrong option", () => {
  for (const [options, says] of wrong) {
    it.effect(`is reported by name and value: ${JSON.stringify(options)}`, () =>
      Effect.gen(function* () {
        const message = yield* messageOf(options)
        assert.isTrue(message.startsWith(`discovery epmd: ${says}`), message)
      })
    )
  }

  it.live("makes a client or a daemon fail with OptionInvalid before anything is sent", () =>
    Effect.gen(function* () {
      const { port } = yield* Daemon.serve({ host: "127.0.0.1", port: 0 })
      const register = (node: object) => Client.register(node as Client.Node, "127.0.0.1", { port })
      const cases: ReadonlyArray<readonly [request: Effect.Effect<unknown, EpmdError, Scope.Scope>, says: string]> = [
        [Client.names("127.0.0.1", { port: 70_000 }), 'option "port" is 70000: expected an integer'],
        [Client.names("127.0.0.1", { port: Number.NaN }), 'option "port" is NaN'],
        [Client.names("127.0.0.1", { timeout: "soon" as "1 second" }), 'option "timeout" is "soon"'],
        [
          Client.names("127.0.0.1", { prt: 1 } as Client.Options),
          'option "prt" is unknown: expected one of port, timeout'
        ],
        [Client.names("127.0.0.1", null as never), 'option "options" is null'],
        [Client.names("a\0b", { port }), 'option "host" is'],
        [Client.port("n".repeat(70_000), "127.0.0.1", { port }), 'option "name" is'],
        [register({ name: "a", port: 70_000 }), 'option "port" is 70000'],
        [register({ name: "a".repeat(256), port: 1 }), 'option "name" is'],
        [register({ name: "a", port: 1, extra: new Uint8Array(1_021) }), 'option "extra" is'],
        [Daemon.serve({ port: 70_000 }), 'option "port" is 70000'],
        [
          Daemon.serve({ port: 0, idleTimeout: "25 hours" }),
          'option "idleTimeout" is "25 hours": expected a positive duration'
        ],
        [Daemon.serve({ port: 0, names: 1 } as DaemonOptions), 'option "names" is unknown']
      ]
      for (const [request, says] of cases) {
        const { message, reason } = yield* Effect.flip(request)
        assert.strictEqual(reason._tag, "OptionInvalid", message)
        assert.include(message, says)
      }
    })
  )

  it.effect("makes the resolver fail with the name of the option", () =>
    Effect.gen(function* () {
      for (const [options, says] of [
        [{ fallback: 1 }, 'option "fallback" is unknown'],
        [{ fallbackPort: 70_000 }, 'option "fallbackPort"'],
        [{ timeout: "x" }, 'option "timeout" is "x"']
      ] as const) {
        const { message } = yield* Effect.flip(Layer.build(Epmd.layerResolver(options as Epmd.ResolverOptions)))
        assert.isTrue(message.startsWith(`discovery epmd: ${says}`), message)
      }
    })
  )
})

describe("the options", () => {
  it.effect("give a source for each distinct host", () =>
    Effect.gen(function* () {
      const source = yield* Epmd.make({ hosts: ["Rosa", "rosa", " 10.0.0.7 ", "::1", "[::1]"] })
      assert.deepStrictEqual(
        source.sources?.map(({ name }) => name),
        ["epmd:rosa", "epmd:10.0.0.7", "epmd:[::1]"]
      )
      assert.strictEqual((yield* Epmd.make()).name, "epmd:127.0.0.1")
      const named = yield* Epmd.make({ nodes: ["a@Rosa", "b@rosa", "c@hugo"] })
      assert.deepStrictEqual(
        named.sources?.map(({ name }) => name),
        ["epmd:rosa", "epmd:hugo"]
      )
    })
  )
})

describe("the port", () => {
  it.effect("is the default one if it is null", () =>
    Effect.gen(function* () {
      const options = { port: null } as unknown as Epmd.Options
      assert.strictEqual((yield* readSettings(options)).port, 4_369)
      assert.strictEqual((yield* readResolverSettings(options)).port, 4_369)
    }).pipe(Effect.provide(ConfigProvider.layer(ConfigProvider.fromEnv({ env: {} }))))
  )
})

const environment = (env: Record<string, string>) => ConfigProvider.layer(ConfigProvider.fromEnv({ env }))

describe("the environment", () => {
  it.live("gives the port, and the hosts with layerConfig", () =>
    Effect.gen(function* () {
      const { port } = yield* Daemon.serve({ host: "127.0.0.1", port: 0 })
      const layer = Epmd.layerConfig({ hosts: Config.Array(Schema.String, "GC_EPMD_HOSTS") })
      const env = { ERL_EPMD_PORT: String(port), GC_EPMD_HOSTS: "127.0.0.1,127.0.0.2" }
      const services = yield* Layer.build(Layer.provide(layer, environment(env)))
      const source = Context.get(services, Discovery)
      assert.deepStrictEqual(
        source.sources?.map(({ name }) => name),
        ["epmd:127.0.0.1", "epmd:127.0.0.2"]
      )
      yield* run(source, contextOf("a@rosa", ["tcp://127.0.0.1:5001"]))
      yield* until("the node is registered there", () => Effect.map(namesAt(port), (names) => names === "a"))
    })
  )

  it.effect("makes epmd listen on ERL_EPMD_ADDRESS instead of all addresses when other hosts are listed", () =>
    Effect.gen(function* () {
      const hosts = ["127.0.0.1", "10.0.0.7"]
      const daemonWith = (env: Record<string, string>) =>
        Effect.map(Effect.provide(readSettings({ hosts }), environment(env)), ({ needsAddress }) => needsAddress)
      assert.isTrue(yield* daemonWith({}))
      assert.isFalse(yield* daemonWith({ ERL_EPMD_ADDRESS: "127.0.0.1" }))
      const { message } = yield* Effect.flip(daemonWith({ ERL_EPMD_ADDRESS: "rosa" }))
      assert.include(message, 'discovery epmd: option "ERL_EPMD_ADDRESS" is "rosa": expected IP addresses')
    })
  )

  it.effect("is checked for a wrong port, unless the option `port` is given", () =>
    Effect.gen(function* () {
      const env = environment({ ERL_EPMD_PORT: "many" })
      const { message } = yield* Effect.flip(Effect.provide(Epmd.make(), env))
      assert.isTrue(
        message.startsWith('discovery epmd: option "ERL_EPMD_PORT" is "many": expected an integer from 1 to 65535'),
        message
      )
      yield* Effect.provide(Epmd.make({ port: 4_369 }), env)
    })
  )
})

it.effect("the source declares that it announces the node's port, unless register is false", () =>
  Effect.gen(function* () {
    assert.isTrue((yield* Epmd.make()).announces)
    assert.isTrue((yield* Epmd.make({ hosts: ["127.0.0.1", "127.0.0.2"] })).announces)
    assert.isFalse((yield* Epmd.make({ register: false })).announces)
  })
)
