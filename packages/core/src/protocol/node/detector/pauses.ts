/**
 * Keeps a node that has paused from blaming its peers (GC/1 section 5.3, "pause guard").
 *
 * After a blocked event loop, SIGSTOP or a suspended machine, timers run before the bytes that have arrived meanwhile
 * are read. Every member then looks silent, and the node would declare the whole cluster down.
 *
 * A node notices its own pause by a timer that is late. It then does three things:
 *
 * 1. It moves its deadlines by the length of the pause, so that the pause doesn't count as anybody's silence. If a link has
 *    broken meanwhile (`onLinkLost`), or the pause has lasted `downAfter`, the member's silence starts again.
 * 2. It asks the shell to read all waiting input (`DrainInput`), and runs no tick until that is done.
 * 3. After a pause longer than `suspectAfter`, it declares nobody down for another `suspectAfter`, and vouches for
 *    nobody. Its members may have closed their links, and need time to come back.
 *
 * A node that pauses again and again must still find dead members. A pause therefore only excuses a silence that was
 * younger than `downAfter` when the pause began (`isExcused`). After a pause shorter than `downAfter`, a refused redial
 * also still counts (`declareDown`).
 *
 * This file owns `pausedFor`, `pausedAt`, `isCatchingUp` and `noDownBefore`.
 */
import { count, emit } from "../base/emit.ts"
import { isLive, type MemberRecord, type NodeState } from "../base/state.ts"
import { excuseDials } from "../dialing/nodeDialLimit.ts"
import { addLateness } from "../membership/lateness.ts"
import { excuseObservers } from "../membership/observers.ts"
import { isWatchedByOthers, ringOf } from "../membership/ring.ts"
import { isExcused } from "../membership/silence.ts"
import { sendHeartbeats } from "./heartbeats.ts"
import { excuseKnockProbes } from "./knocking.ts"

/**
 * Handles a step that comes later than the timer was due. `isOver` is false while frames are read before that timer has
 * run.
 */
export const onPause = (state: NodeState, isOver: boolean, now: number): void => {
  const isRepeated = state.isCatchingUp
  excusePause(state, pauseLength(state, now), now)
  state.nextTick = now + state.times.tick
  state.plannedWakeAt = isOver ? state.nextTick : now
  // No tick runs until the input is drained. If that takes long, the watchers of this node still need its heartbeats.
  if (isRepeated && state.phase === "running") sendHeartbeats(state, now)
}

/**
 * The length of a pause, measured by a late timer. The pause may have begun before the timer was due, but not before
 * the last step. It counts as twice the delay at most, so that small delays do not add up and hide a silence.
 */
const pauseLength = ({ steppedAt, times, wakeAt }: NodeState, now: number): number =>
  Math.min(2 * (now - wakeAt), now - Math.min(wakeAt, steppedAt + times.tick))

/** Takes a pause out of every deadline and silence, and asks the shell to read the input that is waiting. */
const excusePause = (state: NodeState, pause: number, now: number): void => {
  count(state, "stalls")
  state.pausedFor += pause
  if (!state.isCatchingUp) state.pausedAt = now - pause
  addLateness(state, pause, now)
  for (const link of state.links.values()) {
    link.heardAt = Math.min(now, link.heardAt + pause)
    link.since += pause
    // The pending round trip would include the pause.
    link.echo = undefined
    if (link.ping === undefined) continue
    link.ping.since += pause
    link.ping.until += pause
  }
  excuseDials(state, pause)
  excuseObservers(state, pause, now)
  excuseKnockProbes(state, pause, now)
  for (const member of state.members.values()) {
    if (!isLive(member) || !isExcused(state, member) || isAwaitingProbe(state, member)) continue
    // After such a long pause, the member has given up the link, and needs all its time to answer on a new one.
    member.heardAt = pause >= state.times.downAfter ? now : Math.min(now, member.heardAt + pause)
    if (member.replyDueSince !== undefined) member.replyDueSince += pause
    if (member.lostAt !== undefined) member.lostAt = Math.min(now, member.lostAt + pause)
    member.vouchedUntil += pause
  }
  for (const source of state.sources.values()) {
    if (source.shrinkingSince !== undefined) source.shrinkingSince += pause
    for (const entry of source.entries.values()) if (entry.absentSince !== undefined) entry.absentSince += pause
  }
  if (pause > state.times.pauseGrace) state.noDownBefore = now + state.times.pauseGrace
  if (!state.isCatchingUp) emit(state, { _tag: "DrainInput" })
  state.isCatchingUp = true
}

/**
 * Whether a member owes no reply, and no other node would report its death. A pause doesn't put off the probe of such a
 * member, which costs the member nothing, because its time to answer only starts with the probe.
 */
const isAwaitingProbe = (state: NodeState, { name, replyDueSince }: MemberRecord): boolean =>
  replyDueSince === undefined &&
  (ringOf(state)?.watched.has(name) !== false || !isWatchedByOthers(state.current.get(name)))
