/** Bounds the series that ended jobs leave behind. The latest ones stay, so that a scrape sees their last run, or their return. */
import { removeSeries } from "../metricNode.ts"
import type { NodeHandle } from "../nodeHandle.ts"

/** The number of ended jobs whose series a node keeps. */
const maxEnded = 64

/** The names of those jobs, oldest first. */
const ended = new WeakMap<NodeHandle, Set<string>>()

const isOfJobs = (metric: string): boolean => /^gc_(job|schedule)_/.test(metric)

export const onJobStarted = (handle: NodeHandle, name: string): void => void ended.get(handle)?.delete(name)

export const onJobEnded = (handle: NodeHandle, name: string): void => {
  const names = ended.get(handle) ?? new Set<string>()
  ended.set(handle, names.add(name))
  if (names.size <= maxEnded) return
  const [oldest = name] = names
  names.delete(oldest)
  removeSeries(handle.context, isOfJobs, oldest)
}
