/**
 * Runs a node until the program is asked to end, and prints its events.
 */
import { Cluster, type Service } from "@gc/core/Cluster"
import type { Configuration } from "@gc/core/Configuration"
import type { ConfigurationError } from "@gc/core/ConfigurationError"
import type { ClusterError } from "@gc/core/ClusterError"
import type { DiscoveryError } from "@gc/core/DiscoveryError"
import { MemberLevel } from "@gc/core/unstable/Safeguards"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Option from "effect/Option"
import { makePrinter, recordOfSelf, recordOfStart } from "./events.ts"
import { type CliFailure, failure } from "./failure.ts"
import { outliveStdout, untilStopped } from "./stopping.ts"

/** The layer of a node. */
export type NodeLayer = Layer.Layer<Cluster, ClusterError | DiscoveryError | ConfigurationError>

/**
 * Turns `trimMemory` on by default, because no app shares gcluster's process. It stays off with a detector whose short
 * times could mistake its pause for a failure.
 */
export const withOwnDefaults = (configuration: Configuration): Configuration => {
  const { options } = configuration
  const trimMemory = options.detector !== "test" && typeof options.detector !== "object"
  return { ...configuration, options: { trimMemory, ...options } }
}

const startFailure = (error: ClusterError | DiscoveryError | ConfigurationError): CliFailure => {
  const reason = error._tag === "ClusterError" ? error.reason._tag : undefined
  const hint = reason === "CookieUnreadable" ? "; alternatively, set the GC_COOKIE environment variable" : ""
  return failure(reason === "ListenFailed" ? "failed" : "configuration", error.message + hint)
}

/** The stages in the life of this node that a command prints. */
export type Step = "started" | "leaving" | "left"

/** What a command does while its node is running. */
export interface Work<E> {
  /** Reports a step. If it fails at `started`, the node leaves. */
  readonly report: (step: Step, cluster: Service) => Effect.Effect<void, E>
  readonly work: (cluster: Service) => Effect.Effect<void, E>
}

/** Prints the record of each step. */
export const printStep =
  (json: boolean) =>
  (step: Step, { self }: Service): Effect.Effect<void> =>
    makePrinter(json)(step === "started" ? recordOfStart(self) : recordOfSelf(step, self))

/**
 * Starts the node, runs its work until that ends or the program is asked to stop, and leaves the cluster.
 * `cluster.leave` takes at most `drainTimeout` plus 2 seconds, and discoveries and transports then need time to release their resources.
 * A second signal makes the process exit immediately.
 */
export const runNode = <E>(node: NodeLayer, { report, work }: Work<E>): Effect.Effect<void, E | CliFailure> =>
  Effect.gen(function* () {
    yield* outliveStdout
    // `report` and `work` print these events, so the log only repeats them with --log-level debug.
    const building = Effect.provideService(Layer.build(node), MemberLevel, "Debug")
    const built = yield* untilStopped(Effect.mapError(building, startFailure))
    if (Option.isNone(built)) return
    const cluster = Context.get(built.value, Cluster)
    const begun = yield* untilStopped(report("started", cluster))
    if (Option.isNone(begun)) return
    yield* untilStopped(work(cluster))
    yield* report("leaving", cluster)
    yield* cluster.leave
    yield* report("left", cluster)
  }).pipe(Effect.scoped)
