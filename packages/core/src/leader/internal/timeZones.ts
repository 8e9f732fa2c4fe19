/** Maps the times on a wall clock to a time zone, whose clocks skip and repeat times when daylight saving begins and ends. */
import * as DateTime from "effect/DateTime"
import * as Option from "effect/Option"

/** Returns the first time of a schedule after a given time. Both are in milliseconds since 1970. */
export type Next = (after: number) => number

export const day = 86_400_000

/**
 * How a schedule behaves when daylight saving begins or ends. If both are `false`, it simply follows the wall clock.
 */
export interface AtChanges {
  /** Whether the times that the clock skips become one run at the moment of the change. */
  readonly runsIfSkipped: boolean
  /** Whether a time that the clock repeats counts only the first time. */
  readonly runsOnce: boolean
}

/** Returns the first millisecond after `low` at which a condition holds. It has to hold from then until `high`. */
const firstWhere = (low: number, high: number, holds: (time: number) => boolean): number => {
  if (high - low <= 1) return high
  const middle = Math.floor((low + high) / 2)
  return holds(middle) ? firstWhere(low, middle, holds) : firstWhere(middle, high, holds)
}

/**
 * Turns a schedule of wall-clock times into one of real times. The result doesn't depend on when it is asked, so a new
 * leader finds the same next run as the old one.
 *
 * Temporal could list the changes of a zone, but some builds of Node.js 26 lack it, such as that of conda-forge.
 */
export const inZone = (nextOnWall: Next, zone: string, { runsIfSkipped, runsOnce }: AtChanges): Next => {
  const timeZone = Option.getOrThrow(DateTime.zoneFromString(zone))
  const offsetAt = (time: number): number => DateTime.zonedOffset(DateTime.makeZonedUnsafe(time, { timeZone }))
  const isRepeat = (time: number, offset: number): boolean => {
    const setBack = offsetAt(time - day) - offset
    return setBack > 0 && offsetAt(time - setBack) !== offset
  }
  return (start) => {
    let after = Math.floor(start)
    // Each iteration looks at most a day ahead, so that it meets at most one change of the UTC offset.
    for (let offset = offsetAt(after); ; offset = offsetAt(after + 1)) {
      const due = nextOnWall(after + offset) - offset
      const end = Math.min(due, after + day)
      if (offsetAt(end) !== offset) {
        const change = firstWhere(after, end, (time) => offsetAt(time) !== offset)
        if (runsIfSkipped && due < change + offsetAt(change) - offset) return change
        after = change - 1
      } else if (due > end) after = Math.max(end, due - day)
      else if (runsOnce && isRepeat(due, offset)) after = due
      else return due
    }
  }
}

/**
 * Returns the latest scheduled time up to `now`, given an earlier scheduled time `due`. It uses binary search, because
 * a day can have 86,400 runs.
 */
export const latest = (next: Next, due: number, now: number): number =>
  firstWhere(due - 1, Math.floor(now), (time) => next(time) > now)
