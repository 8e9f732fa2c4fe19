/** A node that has met nobody may be alone, or may not have looked yet. Features that draw conclusions from the members have to tell the two apart. */
import * as Effect from "effect/Effect"
import { nodeAccess } from "./nodeAccess.ts"
import { tryFirstPeers } from "./nodeReadiness.ts"
import type { Service } from "./service.ts"

/** The time between two checks of a discovery that hasn't listed anything, in milliseconds. */
const interval = 100

/** Returns the name of a node's discovery until one of its sources has returned a list of peers. */
export const awaitedDiscovery = (cluster: Service): string | undefined =>
  cluster.unstableInternals().timing.hasDiscovered() ? undefined : nodeAccess.get(cluster.self)?.discovery.name

/** Waits until a node's discovery has returned a list, however long that takes, and the node has tried the peers in it. */
export const meetFirstPeers = Effect.fnUntraced(function* (cluster: Service): Effect.fn.Return<void> {
  yield* tryFirstPeers(cluster)
  if (awaitedDiscovery(cluster) === undefined) return
  while (awaitedDiscovery(cluster) !== undefined) yield* Effect.sleep(interval)
  yield* tryFirstPeers(cluster)
})
