import * as Discovery from "@gc/core/Discovery"
import * as Field from "@gc/core/Field"
import * as NodeName from "@gc/core/NodeName"
import * as Config from "effect/Config"
import * as ConfigProvider from "effect/ConfigProvider"
import type * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Result from "effect/Result"
import type * as Client from "./client.ts"
import type * as Daemon from "../Daemon.ts"
import type { Options, ResolverOptions } from "../Epmd.ts"
import { maxBytes } from "./codec.ts"
import { isLoopbackHost } from "./extra.ts"
import { daemonOptions, epmdPort, listenAddresses, options, queryOptions, resolverOptions } from "./options.ts"

/** The options of the source, with their defaults. */
export interface Settings {
  readonly hosts: ReadonlyArray<string>
  /** The names of the nodes to connect to; `undefined` for all. */
  readonly nodes: ReadonlySet<string> | undefined
  readonly port: number
  readonly register: boolean
  readonly interval: Duration.Duration | undefined
  readonly timeout: Duration.Duration
  /** The options of the daemon; `undefined` if this node must not serve as epmd. */
  readonly daemon: Daemon.Options | undefined
  /** Whether nodes on other hosts query the daemon, and no option or variable gives its address. */
  readonly needsAddress: boolean
  /** The variables of the environment for the daemon, which starts later. */
  readonly environment: ConfigProvider.ConfigProvider
  /** Whether to start Erlang's epmd, if it is installed, instead of serving as epmd. */
  readonly prefersErlang: boolean
}

/** The port in `ERL_EPMD_PORT`, or else the default port. */
const environmentPort: Effect.Effect<number, Discovery.DiscoveryError> = Effect.gen(function* () {
  const text = Option.getOrUndefined(yield* Config.option(Config.String("ERL_EPMD_PORT")))
  const port = text !== undefined && /^\d+$/.test(text) ? Number(text) : text
  return (yield* Effect.fromResult(options.fields.port.read(port, "ERL_EPMD_PORT"))) ?? epmdPort
}).pipe(
  Effect.mapError((error) => Discovery.optionWrong("epmd", "expected" in error ? Field.sentence(error) : error.message))
)

/** The addresses in `ERL_EPMD_ADDRESS`, which Erlang's epmd listens on in addition to loopback; `undefined` without any. */
export const environmentAddresses: Effect.Effect<ReadonlyArray<string> | undefined, string> = Effect.gen(function* () {
  const text = Option.getOrUndefined(yield* Config.option(Config.String("ERL_EPMD_ADDRESS")))
  return yield* Effect.fromResult(listenAddresses.read(text, "ERL_EPMD_ADDRESS"))
}).pipe(Effect.mapError((error) => ("expected" in error ? Field.sentence(error) : error.message)))

/** Removes undefined options, which would replace defaults. */
const definedOptions = (daemon: Daemon.Options): Daemon.Options =>
  Object.fromEntries(Object.entries(daemon).filter(([, value]) => value !== undefined))

/**
 * Whether this host's epmd has to listen on more than loopback, although no option or variable says where. That is the
 * case if `hosts` lists other machines, because their nodes query this one too.
 */
const needsAddress = (
  hosts: ReadonlyArray<string>,
  daemon: Daemon.Options | undefined
): Effect.Effect<boolean, Discovery.DiscoveryError> =>
  daemon === undefined || daemon.host !== undefined || hosts.every(isLoopbackHost)
    ? Effect.succeed(false)
    : Effect.mapBoth(environmentAddresses, {
        onFailure: (detail) => Discovery.optionWrong("epmd", detail),
        onSuccess: (addresses) => addresses === undefined
      })

/** Reads the options of the source. */
export const readSettings = (given: Options): Effect.Effect<Settings, Discovery.DiscoveryError> =>
  Effect.gen(function* () {
    const { daemon, hosts: givenHosts, nodes, port, ...others } = yield* Discovery.readOptions("epmd", options, given)
    const hosts = [...new Set(givenHosts ?? nodes?.map(NodeName.host) ?? ["127.0.0.1"])]
    const daemonSettings = daemon === false ? undefined : daemon === true ? {} : definedOptions(daemon)
    return {
      ...others,
      hosts,
      nodes: nodes && new Set(nodes),
      port: port ?? (yield* environmentPort),
      daemon: daemonSettings,
      needsAddress: yield* needsAddress(hosts, daemonSettings),
      environment: yield* ConfigProvider.ConfigProvider,
      prefersErlang: daemon === true
    }
  })

/** The options of the resolver, with their defaults. */
export interface ResolverSettings {
  readonly port: number
  readonly timeout: Duration.Duration
  readonly fallbackPort: number | undefined
}

/** Reads the options of the resolver. */
export const readResolverSettings = (
  given: ResolverOptions
): Effect.Effect<ResolverSettings, Discovery.DiscoveryError> =>
  Effect.gen(function* () {
    const settings = yield* Discovery.readOptions("epmd", resolverOptions, given)
    return { ...settings, port: settings.port ?? (yield* environmentPort) }
  })

/** Replaces the failure by its sentence. */
const orSentence = <A>(result: Result.Result<A, Field.Wrong>): Result.Result<A, string> =>
  Result.mapError(result, Field.sentence)

/** Reads the options of a daemon. */
export const readDaemonOptions = (given: Daemon.Options) => orSentence(daemonOptions.read(given))

/** A name of at most `most` bytes. epmd would end it at a NUL. */
const name = (most: number, expected = `1 to ${most} bytes, with no NUL character`) =>
  Field.text({
    description: "A name in epmd.",
    expected,
    read: Result.liftPredicate(
      (given: string) => given !== "" && !given.includes("\0") && Buffer.byteLength(given) <= most,
      () => ""
    )
  })

const host = name(255, 'a host such as "web-1"')
const registeredName = name(maxBytes.name)
const queriedName = name(maxBytes.queriedName)
const nodePort = Field.bindPort({ description: "The port that the node listens on." })
const extra = Field.value<Uint8Array>()({
  description: "Your own data, which epmd returns unchanged.",
  otherwise: "empty",
  expected: `at most ${maxBytes.extra} bytes`,
  type: "Uint8Array",
  read: Result.liftPredicate(
    (given: unknown): given is Uint8Array => given instanceof Uint8Array && given.length <= maxBytes.extra,
    () => ""
  )
})

/** Reads the host and the options of a query. */
export const readEndpoint = (givenHost: string, given: Client.Options) =>
  orSentence(
    Result.gen(function* () {
      const settings = yield* queryOptions.read(given)
      return { ...settings, host: yield* host.read(givenHost, "host") }
    })
  )

/** Checks the registration of a node, and returns it. */
export const readNode = (node: Client.Node): Result.Result<Client.Node, string> =>
  orSentence(
    Result.gen(function* () {
      yield* registeredName.read(node?.name, "name")
      yield* nodePort.read(node.port, "port")
      yield* extra.read(node.extra, "extra")
      return node
    })
  )

/** Reads a name to look up. */
export const readQueriedName = (given: string): Result.Result<string, string> =>
  orSentence(queriedName.read(given, "name"))
