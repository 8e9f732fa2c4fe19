/**
 * Holds the schedule with failing and slow runs to "What a schedule guarantees" in the guide to leaders. Every run starts, a run that has
 * ended does not start again, and runs do not overlap. After the faults, the schedule catches up.
 */
import { type Id, runInterval, type RunOutcome, slotOf, stopTimeout } from "../history.ts"
import { aftermath, bearablePause, canSeparate, type Court, type Rule } from "./rule.ts"
import type { World } from "./world.ts"

/** One start of a run. */
interface Attempt {
  readonly by: Id
  readonly due: number
  readonly startedAt: number
  end?: { readonly at: number; readonly outcome: RunOutcome }
}

/** The number of attempts that are remembered, which are those of about eight minutes. */
const remembered = 256

/** The time in which a leader tells the others of a failed run, in milliseconds. The guide says a second, and sending gets another. */
const tellingTime = 2_000

/** Returns a later check of whether two processes had a reason to both lead, between the starts of their attempts. */
const divisionOf = (world: World, earlier: Attempt, later: Attempt): (() => boolean) => {
  const pair = [earlier.by, later.by] as const
  const to = later.startedAt
  // It is no division if a process is missing because it was killed or has left.
  const absences = [pair, [later.by, earlier.by] as const]
    .map(([observer, peer]) => ({ ...world.absence(observer, peer), peer }))
    .filter(({ from, peer }) => from < (world.processes.get(peer)?.signalledAt ?? Infinity))
  return () => {
    const lags = pair.map((id) => world.lag(id, earlier.startedAt - 4 * aftermath, to))
    const from = earlier.startedAt - aftermath - Math.max(...lags)
    return (
      absences.some((absence) => absence.to >= from) ||
      canSeparate(world, pair, from, to) ||
      pair.some((id) => world.longestPause(id, from, to) >= bearablePause)
    )
  }
}

/** Whether an attempt was still going on at a time, although its process had been leaving for all of `stopTimeout`. */
const hasOutlasted = (world: World, { by, end }: Attempt, at: number): boolean => {
  const { signal, signalledAt = Infinity } = world.processes.get(by) ?? {}
  return signal === "SIGTERM" && (end?.at ?? at) - signalledAt >= stopTimeout
}

/** Whether the process of a later attempt had no way to learn that a run failed on another process, at `failedAt`. */
const couldNotLearn = (world: World, { by }: Attempt, failedAt: number, later: Attempt): boolean => {
  const pair = [by, later.by]
  const hits = (seats: ReadonlyArray<string>, id: Id): boolean => seats.includes(slotOf(id))
  // A node ignores news from a time that is far ahead of its own clock.
  const faults = world.faults(failedAt, later.startedAt)
  if (faults.some(({ kind, seats }) => kind === "clock" && hits(seats, later.by))) return true
  const { signal, signalledAt = Infinity } = world.processes.get(by) ?? {}
  if (signal === undefined) return false
  const lag = pair.reduce((sum, id) => sum + world.lag(id, failedAt, later.startedAt), 0)
  if (signal === "SIGKILL" && signalledAt - failedAt <= tellingTime + lag) return true
  const onTheWay = world.networkFaults(failedAt - aftermath, later.startedAt)
  return onTheWay.some(({ seats }) => pair.some((id) => hits(seats, id)))
}

export const mailing = ({ check, checkLater, count, world }: Court): Rule => {
  const attempts: Array<Attempt> = []
  let newest: number | undefined
  let healedAt = Infinity
  let hasCaughtUp = false

  /** Checks the start of an attempt against an earlier one. */
  const compare = (earlier: Attempt, later: Attempt): void => {
    const { end } = earlier
    const { by, due, startedAt: at } = later
    const overlaps = end === undefined && !world.isDead(earlier.by)
    const repeats = end !== undefined && end.outcome !== "cut short" && earlier.due === due
    if (!overlaps && !repeats) return
    count(overlaps ? "runs of the mailing beside another" : "runs of the mailing repeated after their end")
    const other =
      end === undefined ? `while ${earlier.by} did the run ${earlier.due}` : `which ${earlier.by} had ${end.outcome}`
    const violation = `mailing: ${by} started the run ${due} ${other}`
    // A process knows its own runs, whatever happens to the others.
    if (earlier.by === by) return check(false, at, violation)
    const isLate = hasOutlasted(world, earlier, at)
    const isDivided = divisionOf(world, earlier, later)
    const isUnknown = (): boolean => end?.outcome === "failed" && couldNotLearn(world, earlier, end.at, later)
    checkLater(() => isLate || isDivided() || isUnknown(), at, violation)
  }

  return {
    read: (line) => {
      const { at } = line
      if (line.is === "healed") [healedAt, hasCaughtUp] = [at, false]
      if (line.is === "mailed") {
        count(`runs of the mailing: ${line.outcome}`)
        const attempt = attempts.findLast(({ by, due }) => by === line.by && due === line.due)
        if (attempt !== undefined) attempt.end = { at, outcome: line.outcome }
      }
      if (line.is !== "mailing") return
      const { by, due, late } = line
      const expected = newest === undefined ? due : newest + runInterval
      check(due <= expected, at, `mailing: ${by} skipped the run ${expected}`)
      newest = Math.max(due, newest ?? due)
      if (at - late >= healedAt) hasCaughtUp = true
      const attempt: Attempt = { by, due, startedAt: at }
      for (const earlier of attempts) compare(earlier, attempt)
      if (attempts.push(attempt) > remembered) attempts.shift()
    },
    lacks: () => (hasCaughtUp ? [] : ["a run of the mailing that fell due after the faults"])
  }
}
