import type { SimNode } from "./node.ts"

/** How long a fault can go on causing timeouts, in multiples of D: TCP repeats late, and `Unreachable` lasts another D. */
const aftermath = 4

/**
 * Whether a node may declare a member down by timeout (GC/1 section 5.9). It may not if that member runs, has not paused
 * for D − 1.5 heartbeats, and all packets between the two have arrived. What happens to other nodes is no excuse.
 */
export const mayTimeOut = (reporter: SimNode, subject: SimNode): boolean => {
  const { network, queue } = reporter.surroundings
  const { downAfter, heartbeat } = reporter.state.times
  const since = queue.now - aftermath * downAfter
  const hasPausedTooLong = subject.pauses.some(
    ({ from, until = queue.now }) => until >= since && until - from >= downAfter - 1.5 * heartbeat
  )
  const hasMoved = Math.max(reporter.movedAt, subject.movedAt) >= since
  return !subject.alive || hasPausedTooLong || hasMoved || !network.isSoundSince(reporter.host, subject.host, since)
}
