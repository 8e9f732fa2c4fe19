/** Judges a node by the frames that it has read: what did it know, and when did it deliver or report it? */
import { decodeLinkFrame, limits, type LinkFrame } from "@gc/core/protocol"
import type { End } from "./unreliable.ts"

const framesOf = <Tag extends LinkFrame["_tag"]>({ reads }: End, tag: Tag) =>
  reads.flatMap(({ at, frame }) => {
    const { value } = decodeLinkFrame(frame)
    return value?._tag === tag ? [{ ...(value as Extract<LinkFrame, { _tag: Tag }>), at }] : []
  })

/**
 * Lists the DATA frames of each connection, and for how long the node may hold their messages back. That is not at all if
 * the sender had no link before, and no other link is known to have carried earlier messages.
 */
export const arrivalsOn = (ends: ReadonlyArray<End>) => {
  const positions = ends.flatMap((end) => framesOf(end, "Position").map((position) => ({ ...position, end })))
  const mayWait = (end: End, now: number): boolean => {
    const known = positions.filter(({ at }) => at <= now)
    const own = known.findLast((each) => each.end === end)
    if (own === undefined || own.number > own.first) return true
    return known.some((each) => each.number < own.number && now <= Math.max(each.end.closedAt, each.at + limits.retire))
  }
  return ends.map((end) =>
    framesOf(end, "Data").map(({ at, bytes }) => ({ at, bytes, longestWait: mayWait(end, at) ? limits.retire : 0 }))
  )
}

/**
 * Lists the times between which a gap is due: from the break of a link until the end of a later one, if that has brought META
 * and had no other connection beside it. The report must not depend on a further link, because there may never be one.
 */
export const dueGaps = (ends: ReadonlyArray<End>) =>
  ends.flatMap((end) => {
    const metaAt = framesOf(end, "Meta")[0]?.at ?? Infinity
    const others = ends.filter((other) => other !== end && other.openedAt <= end.closedAt)
    if (metaAt >= end.closedAt || others.some(({ closedAt }) => closedAt >= metaAt)) return []
    return others
      .filter((other) => other.closedAt < end.openedAt && other.hasFailed && framesOf(other, "Position").length > 0)
      .map((other) => ({ from: other.closedAt, to: end.closedAt }))
  })
