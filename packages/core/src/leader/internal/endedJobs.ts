/**
 * Limits the number of metric series that ended jobs leave behind. Those of the latest jobs are kept, so that a scrape
 * still sees their last run, and their counters continue if they start again.
 */
import { removeSeries } from "../../metrics/internal/metricNode.ts"
import type { NodeHandle } from "../../cluster/internal/nodeHandle.ts"
import { jobsOn } from "./nodeJobs.ts"

/** The maximum number of ended jobs whose metrics a node keeps. */
const maxEnded = 64

const isOfJobs = (metric: string): boolean => /^gc_(job|schedule)_/.test(metric)

export const onJobStarted = (handle: NodeHandle, name: string): void => void jobsOn(handle).ended.delete(name)

export const onJobEnded = (handle: NodeHandle, name: string): void => {
  const names = jobsOn(handle).ended.add(name)
  if (names.size <= maxEnded) return
  const [oldest = name] = names
  names.delete(oldest)
  removeSeries(handle.context, isOfJobs, { name: oldest })
}
