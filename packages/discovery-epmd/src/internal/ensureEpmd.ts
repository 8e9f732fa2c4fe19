import * as Address from "@gc/core/Address"
import type { LocalNode } from "@gc/core/LocalNode"
import * as NodeName from "@gc/core/NodeName"
import * as ConfigProvider from "effect/ConfigProvider"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Result from "effect/Result"
import * as Schedule from "effect/Schedule"
import * as Scope from "effect/Scope"
import type { Options as DaemonOptions } from "../Daemon.ts"
import type { EpmdError } from "../EpmdError.ts"
import * as Client from "./client.ts"
import * as Daemon from "./daemon/serve.ts"
import type { Entry } from "./codec.ts"
import { Expansion, interfaceAddresses, isLimited, ownHosts } from "./expansion.ts"
import { isGcNode, parse } from "./extra.ts"
import { environmentAddresses, type Settings } from "./settings.ts"
import { isErlangInstalled, startErlangEpmd } from "./startErlangEpmd.ts"

/** Whether the connection was refused: no program listens at the port. */
export const isRefused = ({ reason }: EpmdError): boolean =>
  reason._tag === "Unreachable" && reason.code === "ECONNREFUSED"

/** Returns whether anything listens on the port of this host. Fails if that cannot be determined. */
const isRunning = ({ port, timeout }: Settings): Effect.Effect<boolean, EpmdError> =>
  Client.names("127.0.0.1", { port, timeout }).pipe(
    Effect.as(true),
    Effect.catchIf(isRefused, () => Effect.succeed(false)),
    Effect.catchIf(
      ({ reason }) => reason._tag !== "Unreachable",
      () => Effect.succeed(true)
    )
  )

/**
 * Starts Erlang's epmd and waits until it listens. Returns false if it is not installed, or not ready after 2 seconds.
 */
const startAndAwait = Effect.fnUntraced(function* (settings: Settings, addresses: ReadonlyArray<string> | undefined) {
  if (!(yield* startErlangEpmd(settings.port, addresses))) return false
  return yield* Effect.repeat(isRunning(settings), {
    until: (isReady) => isReady,
    times: 40,
    schedule: Schedule.spaced("50 millis")
  })
})

/** Returns the hosts at which other machines query the epmd for a gc node: its address, and the host that they list. */
const hostsOfNode = ({ hosts, needsAddress }: Settings, self: LocalNode | undefined, entry: Entry) => {
  const node = parse(entry.extra, entry)
  if (node === undefined || Address.isLoopback(node.address)) return []
  if (!interfaceAddresses().includes(node.address.host)) return ownHosts()
  const addresses = node.name === self?.name ? self.addresses : [node.address]
  return [...addresses.map(({ host }) => host), ...(needsAddress ? hosts : [NodeName.host(node.name)])]
}

/**
 * Serves as epmd until the scope closes. With `replacesErlang`, other hosts can query it as they could Erlang's, which
 * is started afterwards if Erlang nodes have registered.
 */
const serve = Effect.fnUntraced(function* (
  settings: Settings,
  self: LocalNode | undefined,
  options: DaemonOptions,
  replacesErlang: boolean
) {
  const { needsAddress, port } = settings
  let hasErlangNodes = false
  yield* Effect.addFinalizer(() => (replacesErlang && hasErlangNodes ? startErlangEpmd(port) : Effect.void))
  yield* Effect.provideService(Daemon.serve({ ...options, port }), Expansion, (entry) => {
    if (isGcNode(entry.extra)) return needsAddress || replacesErlang ? hostsOfNode(settings, self, entry) : []
    hasErlangNodes = true
    return ownHosts()
  })
  yield* Effect.logInfo(
    `this process is now acting as the epmd server on port ${port}, because none was running on this host`
  )
})

/**
 * Starts an epmd if none runs on this host. That is Erlang's, or this process if Erlang is not installed or `daemon`
 * has settings. This process serves until the scope closes, unless another one starts to serve first.
 *
 * This process also serves for a node that listens only on some addresses. Erlang's epmd could be limited to those, but never
 * adds one: it would outlive this node, and keep later nodes with other addresses from connecting.
 */
export const ensureEpmd = Effect.fnUntraced(
  function* (settings: Settings, self?: LocalNode): Effect.fn.Return<void, EpmdError, Scope.Scope> {
    const { daemon, needsAddress, port, prefersErlang } = settings
    if (daemon === undefined || (yield* isRunning(settings))) return
    const given = yield* Effect.result(environmentAddresses)
    const isNarrow = self === undefined ? !needsAddress : isLimited(self.addresses)
    // The daemon reports a wrong variable.
    const suitsErlang = Result.isSuccess(given) && (given.success !== undefined || !isNarrow)
    if (prefersErlang && suitsErlang && (yield* startAndAwait(settings, given.success))) {
      return yield* Effect.logInfo(`started Erlang's epmd on port ${port}, because none was running on this host`)
    }
    const options = needsAddress && !isNarrow ? { host: "::", ...daemon } : daemon
    const replacesErlang = prefersErlang && !suitsErlang && (yield* isErlangInstalled(port))
    const scope = yield* Scope.fork(yield* Effect.scope)
    yield* serve(settings, self, options, replacesErlang).pipe(
      Scope.provide(scope),
      Effect.onError((cause) => Scope.close(scope, Exit.failCause(cause))),
      Effect.catch((error) =>
        Effect.flatMap(isRunning(settings), (isServed) => (isServed ? Effect.void : Effect.fail(error)))
      )
    )
  },
  (effect, settings, _self?: LocalNode) =>
    Effect.provideService(effect, ConfigProvider.ConfigProvider, settings.environment)
)
