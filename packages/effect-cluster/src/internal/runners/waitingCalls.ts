import type { Service } from "@gc/core/Cluster"
import { startWaitingCalls } from "@gc/core/unstable/Calls"
import type { Sharding } from "effect/cluster/Sharding"
import * as Effect from "effect/Effect"

/**
 * Starts the calls that are waiting during a busy node's break before an entity's layer closes. That layer shuts `Sharding`
 * down, so it would be too late to start them when the runner's server stops.
 */
export const withWaitingCalls = (base: Sharding["Service"], cluster: Service): Sharding["Service"] => {
  const startOnClose = Effect.addFinalizer(() => Effect.sync(() => startWaitingCalls(cluster)))
  return { ...base, registerEntity: (...given) => Effect.andThen(base.registerEntity(...given), startOnClose) }
}
