import type { Runner } from "effect/cluster/Runner"
import { formatRunnerAddress } from "./runnerAddress.ts"

/** A registered runner, and whether it is healthy. Only healthy runners get shards. */
export type RunnerHealth = readonly [runner: Runner, isHealthy: boolean]

/**
 * Decides which registered runners are healthy, and so get shards. `incarnations` maps each
 * member's name to the number of its current process. A runner is visible if its process is a
 * member, and lost if no member has its name. After a partition, the side with more runners is
 * healthy, or on a tie the one with the lowest address. Both sides reach the same result, so the
 * losing side gives up its shards. Runners from before a node's restart belong to neither side.
 */
export const healthOf = (
  incarnations: ReadonlyMap<string, number>,
  registered: ReadonlyArray<Runner>
): ReadonlyArray<RunnerHealth> => {
  const visible = registered.filter(({ address }) => incarnations.get(address.host) === address.port)
  const lost = registered.filter(({ address }) => !incarnations.has(address.host))
  const isVisibleHealthy =
    visible.length === lost.length ? lowest(visible) < lowest(lost) : visible.length > lost.length
  return [...withHealth(visible, isVisibleHealthy), ...withHealth(lost, !isVisibleHealthy)]
}

const withHealth = (side: ReadonlyArray<Runner>, isHealthy: boolean): ReadonlyArray<RunnerHealth> =>
  side.map((runner) => [runner, isHealthy])

const lowest = (side: ReadonlyArray<Runner>): string =>
  side.map(({ address }) => formatRunnerAddress(address)).toSorted()[0] ?? ""

/**
 * Decides which runners are healthy once this node has left the cluster: all the others, so that
 * they take over its shards. If it is the only runner, it stays healthy.
 */
export const healthAfterLeaving = (self: string, registered: ReadonlyArray<Runner>): ReadonlyArray<RunnerHealth> =>
  registered.map((runner) => [runner, registered.length === 1 || formatRunnerAddress(runner.address) !== self])
