import type { Runner } from "effect/cluster/Runner"
import type { RunnerAddress } from "effect/cluster/RunnerAddress"

/**
 * Returns a warning if another runner has this node's name. That happens easily, because all
 * programs without a cluster configuration use the same name.
 */
export const namesakeWarning = (self: RunnerAddress, registered: ReadonlyArray<Runner>): string | undefined =>
  registered.some(({ address }) => address.host === self.host && address.port !== self.port)
    ? `another process called ${self.host} is registered in this database, so calls from this node to its ` +
      "entities get no response. Either give the two processes different names and let them join the same " +
      "cluster, or give each its own database. If the other process has died, its entities will start here " +
      "within shardLockExpiration"
    : undefined
