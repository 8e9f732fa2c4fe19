import { ClusterError } from "@gc/core/Cluster"
import type { Configuration, ConfiguredTransport } from "@gc/core/Configuration"
import type { DiscoveryContext } from "@gc/core/Discovery"
import * as NodeName from "@gc/core/NodeName"
import * as Observer from "@gc/core/Observer"
import { merge, Transport } from "@gc/core/Transport"
import { isArrayNonEmpty, type NonEmptyReadonlyArray } from "effect/Array"
import * as Cause from "effect/Cause"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as Option from "effect/Option"
import type * as Scope from "effect/Scope"
import { randomBytes } from "node:crypto"
import { messageOf } from "../failure.ts"

/** A transport of the configuration, or the problem with it. */
export interface Built {
  readonly entry: ConfiguredTransport
  readonly transport: Transport["Service"] | undefined
  readonly problem: string
}

/** A configuration with its transports and an observer. */
export interface Prepared {
  readonly configuration: Configuration
  readonly transports: ReadonlyArray<Built>
  /** Absent if the cookie or every transport is missing. */
  readonly observer: Observer.Observer | undefined
  /** The problem with the cookie, if that is why there is no observer. */
  readonly problem: string | undefined
  /** The mode of the cookie file, if others can read it. */
  readonly exposed: string | undefined
  /** The context for running discovery sources without announcing a node. */
  readonly context: DiscoveryContext
}

const build = (entry: ConfiguredTransport): Effect.Effect<Built, never, Scope.Scope> =>
  Effect.map(Effect.exit(Layer.build(entry.layer)), (exit) =>
    Exit.isSuccess(exit)
      ? { entry, transport: Context.get(exit.value, Transport), problem: "" }
      : { entry, transport: undefined, problem: messageOf(Cause.squash(exit.cause)) }
  )

/**
 * Creates a context for discovery sources when there is no observer. It lacks the keys that are derived from the
 * cookie.
 */
const contextWithoutKeys = (cluster: string): DiscoveryContext => ({
  self: {
    cluster,
    name: NodeName.make(`observer-${randomBytes(4).toString("hex")}@127.0.0.1`),
    instance: randomBytes(16).toString("hex"),
    generation: 0,
    addresses: []
  },
  key: () => Option.none(),
  keys: () => [],
  announce: false
})

const observe = Effect.fnUntraced(function* (
  { options, resolver }: Configuration,
  transports: NonEmptyReadonlyArray<Transport["Service"]>
) {
  const { allowPlaintext, cluster, cookie, cookieFile, security } = options
  const names = resolver === undefined ? Context.empty() : yield* Layer.build(resolver.layer)
  const observer = Observer.make({ cluster, cookie, cookieFile, security, allowPlaintext })
  return yield* observer.pipe(Effect.provideService(Transport, merge(...transports)), Effect.provide(names))
})

/** Creates the transports and the observer of a configuration. It never fails: `problem` has the cause if there is no observer. */
export const prepare = Effect.fnUntraced(function* (
  configuration: Configuration
): Effect.fn.Return<Prepared, never, Scope.Scope> {
  const transports = yield* Effect.forEach(configuration.transports, build)
  const usable = transports.map(({ transport }) => transport).filter((each) => each !== undefined)
  const rest = {
    configuration,
    transports,
    context: contextWithoutKeys(configuration.options.cluster),
    problem: undefined,
    exposed: undefined
  }
  if (!isArrayNonEmpty(usable)) return { ...rest, observer: undefined }
  const exit = yield* Effect.exit(observe(configuration, usable))
  if (Exit.isFailure(exit)) {
    const error = Cause.squash(exit.cause)
    const reason = error instanceof ClusterError ? error.reason : undefined
    const exposed = reason?._tag === "CookieExposed" ? reason.mode : undefined
    return { ...rest, observer: undefined, problem: messageOf(error), exposed }
  }
  return { ...rest, observer: exit.value, context: exit.value.context }
})
