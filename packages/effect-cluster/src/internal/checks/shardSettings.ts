import type * as Cluster from "@gc/core/Cluster"
import * as OwnEntries from "@gc/core/unstable/OwnEntries"
import { printable } from "@gc/core/unstable/Safeguards"
import * as ShardingConfig from "effect/cluster/ShardingConfig"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import * as Stream from "effect/Stream"
import { SetupFailed } from "../../SetupFailed.ts"

/** Returns the value for the metadata: the number of shards in each group, followed by the groups. */
const formatSettings = (config: ShardingConfig.ShardingConfig["Service"]): string =>
  [config.shardsPerGroup, ...ShardingConfig.shardGroupConfig(config).available].join(" ")

/**
 * Logs an error for each member with other shard settings, until the scope closes. Such members map an entity to another shard, and
 * lock each other's shards.
 */
export const compareShardSettings = (
  cluster: Cluster.Service
): Effect.Effect<void, SetupFailed, ShardingConfig.ShardingConfig | Scope.Scope> =>
  Effect.gen(function* () {
    const own = formatSettings(yield* ShardingConfig.ShardingConfig)
    yield* Effect.mapError(
      cluster.annotate(OwnEntries.ownKeys.shards.key, own),
      (cause) => new SetupFailed({ reason: "metadata", cause })
    )
    const known = new Map<string, string>()
    yield* Effect.forkScoped(
      Stream.runForEach(cluster.events, (event) => {
        if (event._tag !== "Up" && event._tag !== "Updated") return Effect.void
        const { metadata, name } = event.member
        const theirs = OwnEntries.ownValue(metadata, OwnEntries.ownKeys.shards) ?? own
        if (theirs === (known.get(name) ?? own)) return Effect.void
        known.set(name, theirs)
        return theirs === own ? Effect.void : Effect.logError(printable(difference(name, theirs, own)))
      })
    )
  })

const difference = (name: string, theirs: string, own: string): string =>
  `${name} uses the shard settings "${theirs}" but this node uses "${own}", so entities may run twice; stop ` +
  "all nodes, then restart them with the same shardsPerGroup and availableShardGroups"
