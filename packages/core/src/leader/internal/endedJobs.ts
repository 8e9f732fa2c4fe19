/**
 * Limits the number of metric series that ended jobs leave behind. Those of the latest jobs are kept, so that a scrape
 * still sees their last run, and their counters continue if they start again.
 */
import { removeSeries } from "../../metrics/internal/metricNode.ts"
import type { NodeHandle } from "../../cluster/internal/nodeHandle.ts"

/** The maximum number of ended jobs whose metrics a node keeps. */
const maxEnded = 64

/** For each node, the names of the ended jobs whose metrics it still keeps, oldest first. */
const ended = new WeakMap<NodeHandle, Set<string>>()

const isOfJobs = (metric: string): boolean => /^gc_(job|schedule)_/.test(metric)

export const onJobStarted = (handle: NodeHandle, name: string): void => void ended.get(handle)?.delete(name)

export const onJobEnded = (handle: NodeHandle, name: string): void => {
  const names = ended.get(handle) ?? new Set<string>()
  ended.set(handle, names.add(name))
  if (names.size <= maxEnded) return
  const [oldest = name] = names
  names.delete(oldest)
  removeSeries(handle.context, isOfJobs, { name: oldest })
}
