import type * as Cluster from "@gc/core/Cluster"
import type { PersistenceError } from "effect/cluster/ClusterError"
import type * as RunnerStorage from "effect/cluster/RunnerStorage"
import * as Effect from "effect/Effect"
import * as Schedule from "effect/Schedule"

/**
 * How many milliseconds a new runner waits for the nodes of the other runners to become members.
 */
const timeout = 1_000
/** Milliseconds between two checks of the members. */
const interval = 10

/**
 * Waits, for at most a second, until every node with a registered runner is a member. A runner that
 * registered earlier would consider the missing nodes lost, and try to take their shards.
 */
export const awaitRunners = (
  cluster: Pick<Cluster.Service, "members">,
  { getRunners }: Pick<RunnerStorage.RunnerStorage["Service"], "getRunners">
): Effect.Effect<void, PersistenceError> =>
  Effect.gen(function* () {
    const names = (yield* getRunners).map(([{ address }]) => address.host)
    const areMembers = Effect.map(cluster.members, (members) => {
      const known = new Set<string>(members.map(({ name }) => name))
      return names.every((name) => known.has(name))
    })
    yield* areMembers.pipe(
      Effect.repeat({ until: (are) => are, schedule: Schedule.spaced(interval) }),
      Effect.timeoutOption(timeout)
    )
  })
