/**
 * Limits the number of metric series that ended jobs leave behind. Those of the latest jobs are kept, so that a scrape
 * still sees their last run, and their counters continue if they start again.
 */
import { removeSeries } from "../../metrics/internal/metricNode.ts"
import type { FeatureNode } from "../../cluster/internal/extension/privateParts.ts"
import { jobsOn } from "./nodeJobs.ts"

/** The maximum number of ended jobs whose metrics a node keeps. */
const maxEnded = 64

const isOfJobs = (metric: string): boolean => /^gc_(job|schedule)_/.test(metric)

export const onJobStarted = (node: FeatureNode, name: string): void => void jobsOn(node).ended.delete(name)

export const onJobEnded = (node: FeatureNode, name: string): void => {
  const names = jobsOn(node).ended.add(name)
  if (names.size <= maxEnded) return
  const [oldest = name] = names
  names.delete(oldest)
  removeSeries(node.context, isOfJobs, { name: oldest })
}
