/**
 * Holds this build to the times in "The cluster heals" in the reference of membership, which also apply to a busy node and after the seeds
 * have been retired. It counts what happens under those two conditions.
 */
import type { Id } from "../history.ts"
import { bearablePause, type Court, perProcess, type Rule } from "./rule.ts"
import type { Process } from "./world.ts"

/** The time in which every node reports the end of a process, in milliseconds. */
const reportingTime = 30_000

/** The time in which former members meet again once the faults have stopped, in milliseconds. */
const healingTime = 120_000

/** A node counts as busy for this long after a block, in milliseconds. */
const busyTime = 5_000

export const healing = ({ check, count, world }: Court): Rule => {
  const stateOf = perProcess(world, () => ({ blockedAt: -Infinity, lost: new Set<Id>(), overdue: new Set<Id>() }))
  const isBusy = (id: Id, at: number): boolean => at - stateOf(id).blockedAt <= busyTime
  let areSeedsRetired = false
  let healedAt = Infinity

  const checkTimes = (observer: Process, at: number): void => {
    const { lost, overdue } = stateOf(observer.id)
    const hasPaused = (id: Id, within: number): boolean => world.longestPause(id, at - within, at) >= bearablePause
    const report = (peer: Id, violation: string): void => {
      if (!overdue.has(peer)) check(false, at, `healing: ${observer.id} ${violation}`)
      overdue.add(peer)
    }
    for (const peer of observer.members) {
      if (at - (world.processes.get(peer)?.endedAt ?? at) <= reportingTime) continue
      // The time counts from the arrival of the last packets, which these faults delay.
      const isDelayed = world.faults(at - reportingTime, at).some(({ kind }) => kind === "delay" || kind === "loss")
      if (isDelayed || hasPaused(observer.id, reportingTime)) continue
      report(peer, `has not reported the end of ${peer} within ${reportingTime / 1_000} s`)
    }
    for (const peer of lost) {
      if (world.isDead(peer)) lost.delete(peer)
      else if (at - Math.max(healedAt, world.absence(observer.id, peer).from) > healingTime) {
        if (hasPaused(observer.id, healingTime) || hasPaused(peer, healingTime)) continue
        report(peer, `has not found ${peer} again within ${healingTime / 1_000} s`)
      }
    }
  }

  return {
    read: (line) => {
      const { at } = line
      if (line.is === "seeds") areSeedsRetired = line.areRetired
      if (line.is === "fault") healedAt = Infinity
      if (line.is === "healed") healedAt = at
      if (line.is === "deadline") {
        // A deadline without a recovery is a violation in any case.
        if (areSeedsRetired) count("without the seeds: recoveries")
        if (world.live.some(({ id }) => isBusy(id, at))) count("busy node: recoveries")
      }
      const process = line.is === "pulse" || line.is === "seen" ? world.processes.get(line.by) : undefined
      if (process === undefined || process.isRelease) return
      const state = stateOf(process.id)
      if (line.is === "pulse") {
        if (line.blocked !== undefined) {
          state.blockedAt = at
          count("busy node: blocks")
        }
        if (process.signal === undefined) checkTimes(process, at)
      }
      if (line.is !== "seen") return
      if (line.tag === "Down") state.lost.add(line.peer)
      if (line.tag === "Down" && world.isDead(line.peer) && isBusy(process.id, at)) {
        count("busy node: ends that it reported")
      }
      if (line.tag === "Up" && state.lost.delete(line.peer) && areSeedsRetired) {
        count("without the seeds: members found again")
      }
    }
  }
}
