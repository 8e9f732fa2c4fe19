/** No wrong `Down` or `Left`, and no process that ends by itself. After the faults, all see all. */
import type { Id } from "../history.ts"
import { aftermath, bearablePause, canSeparate, type Court, type Rule, longPause } from "./rule.ts"
import type { World } from "./world.ts"

/** Whether something happened that makes a process look dead to another. */
const lookedDead = (world: World, observer: Id, subject: Id, at: number): boolean => {
  // An observer postpones its verdict by its own pauses.
  const from = at - aftermath - world.lag(observer, at - 4 * aftermath, at)
  if (world.longestPause(subject, from, at) >= bearablePause) return true
  return canSeparate(world, [observer, subject], from, at)
}

export const members = ({ check, checkLater, count, world }: Court): Rule => ({
  read: (line) => {
    const { at } = line
    if (line.is === "ended") {
      const { signal } = world.processes.get(line.by) ?? {}
      const isAsTold = signal === "SIGKILL" || (signal === "SIGTERM" && /^(exit code 0|SIGTERM)/.test(line.how))
      check(isAsTold, at, `process: ${line.by} ended with ${line.how}, after ${signal ?? "no signal"}`)
    }
    if (line.is !== "seen") return
    const { by, peer, reason, tag } = line
    // A release has its own faults, but a silence that it sees may be one of this build.
    if (world.processes.get(by)?.isRelease === true && reason !== "timeout") return
    const subject = world.processes.get(peer)
    const violation = `members: ${by} saw ${tag}${reason === undefined ? "" : `(${reason})`} of ${peer} without a cause`
    if (tag === "Left") check(subject?.signal === "SIGTERM" || world.isDead(peer), at, violation)
    if (tag === "NameConflict") check(world.isDead(peer) || peer === by, at, violation)
    if (tag !== "Down") return
    count("events Down")
    if (subject?.signal === "SIGTERM") {
      // A goodbye is sent once, so any trouble of the network or of the observer can lose it.
      const from = at - aftermath
      const isLost = () =>
        world.networkFaults(from, at).length > 0 || world.lag(by, from, at, "without blocks") >= longPause
      checkLater(() => isLost() || lookedDead(world, by, peer, at), at, `${violation}: it was leaving`)
    } else if (world.isDead(peer)) check(true, at, violation)
    else checkLater(() => reason === "timeout" && lookedDead(world, by, peer, at), at, violation)
  },
  lacksAt: (process) => [
    ...world
      .peersOf(process)
      .filter((peer) => !process.alive.has(peer.id))
      .map((peer) => `${peer.id} as alive`),
    ...[...process.members].filter((peer) => world.isDead(peer)).map((peer) => `the end of ${peer}`)
  ]
})
