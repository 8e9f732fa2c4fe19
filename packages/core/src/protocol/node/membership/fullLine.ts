/**
 * Keeps links that are silent because a network line is full (GC/1 section 5.12).
 *
 * When many connections share a full queue, TCP starves some of them for much longer than `downAfter`. Replacing such a
 * link drops its messages, and the handshake and the queries to witnesses fill the line further. A silent member
 * therefore gets a **reprieve** if there are signs of a full line, and something else shows that it is alive:
 *
 * - Its line is full if it has answered late, and other nodes ask about it too. Witnesses show that it is alive.
 * - The line of this node is full if several members have answered late. Its queries would wait in the same queue, so
 *   the member counts as alive while other members are heard and none of them asks about it.
 *
 * The reprieve is the time at which the member was last shown to be alive. The member is suspected as usual, but the dial
 * beside its link, `Unreachable` and `Down` all count from that time instead of its last byte. A silence of ten times
 * `downAfter` earns no further reprieve.
 *
 * A dead link never answers late, so a firewall that forgets its connections earns no reprieve. Witnesses give none
 * beyond the death of a member, so they do not delay its `Down`.
 *
 * The fields are `lateAt`, `doubtedAt`, `reprievedAt` and `isAwaited` of a member, and `line` of the node.
 */
import { markChanged, type MemberRecord, type NodeState } from "../base/state.ts"
import { silenceOf } from "./silence.ts"

/** Looks for signs of a full line in a byte that ends a silence. Call it before the byte is recorded. */
export const noteDelay = ({ line, times }: NodeState, member: MemberRecord, at: number): void => {
  const isLate = silenceOf(member, at) > times.probeWatchedAfter
  // A full line lets some bytes through. If none has, all links may have died together.
  if (at - line.byteAt >= times.suspectAfter) line.fullAt = line.lateAt = -Infinity
  line.byteAt = Math.max(line.byteAt, at)
  if (isLate || isDoubted(member)) member.lateAt = at
  const gap = at - line.lateAt
  // Answers that arrive together count once: one machine with many nodes has paused.
  if (!isLate || gap < times.tick) return
  if (line.lateName !== member.name && gap < times.ownLineFullFor) line.fullAt = at
  line.lateName = member.name
  line.lateAt = at
}

/** Whether another node has missed the member since its last byte here. */
const isDoubted = ({ byteAt, doubtedAt }: MemberRecord): boolean => doubtedAt > byteAt

/** Whether a member has recently answered late, here or elsewhere. */
export const wasLate = ({ times }: NodeState, member: MemberRecord, now: number): boolean =>
  now - member.lateAt < times.fullLineFor

/**
 * Whether the full line of this node explains the silence of a member. Asking about it would only fill the line
 * further.
 */
export const isOwnLineFull = ({ line, times }: NodeState, member: MemberRecord, now: number): boolean =>
  now - line.fullAt < times.ownLineFullFor && now - line.byteAt < times.suspectAfter && !isDoubted(member)

const isMembersLineFull = (state: NodeState, member: MemberRecord, now: number): boolean =>
  member.lostAt === undefined && wasLate(state, member, now) && now - member.doubtedAt < state.times.downAfter

const reprieve = (state: NodeState, member: MemberRecord, aliveAt: number, now: number): void => {
  if (silenceOf(member, now) < state.times.fullLineFor) member.reprievedAt = Math.max(member.reprievedAt, aliveAt)
}

/** Records that a member was alive at some time, which counts if its line is full. */
export const reprieveIfFull = (state: NodeState, member: MemberRecord, aliveAt: number, now: number): void => {
  if (isMembersLineFull(state, member, now)) reprieve(state, member, aliveAt, now)
}

/** Gives a silent member the reprieve that is due, and decides whether a dial beside its link has to wait. */
export const updateReprieve = (state: NodeState, member: MemberRecord, now: number): void => {
  const { suspectAfter, witnessInterval } = state.times
  // If the member had died more than `suspectAfter` ago, another node would have asked about it by now.
  if (isOwnLineFull(state, member, now)) reprieve(state, member, now - suspectAfter, now)
  // A reprieve up to its last byte holds the dial back until the first witnesses have had time to answer.
  reprieveIfFull(state, member, now - silenceOf(member, now), now)
  const wasAwaited = member.isAwaited
  member.isAwaited = now - member.reprievedAt < suspectAfter + witnessInterval
  if (wasAwaited && !member.isAwaited) markChanged(state, state.targets.get(member.name))
}

/** Whether a member that has been silent for `downAfter` is neither unreachable nor down yet. */
export const hasReprieve = ({ times }: NodeState, member: MemberRecord, now: number): boolean =>
  now - member.reprievedAt < times.downAfter
