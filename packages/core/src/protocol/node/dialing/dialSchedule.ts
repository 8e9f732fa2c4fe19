/**
 * Decides when a target is dialed next. This file owns `target.nextAt`: other files say what they need, through the
 * functions here.
 *
 * **The first dial.** Two nodes usually discover each other at the same moment, and would open two connections. A hash
 * of their names therefore picks the one whose **turn** it is to dial first. The other waits for up to 400 ms, and
 * longer while other nodes are dialing it, but then dials too, because the first may be behind a firewall or not know
 * of it. A node that joins a running cluster skips that delay, because nobody there is about to dial it.
 *
 * **The backoff.** After each failed round, the delay is random, below a bound that doubles up to `reconnect.max`. It
 * is random so that the nodes of a cluster don't all dial a restarted peer together.
 *
 * **Good news** about a peer makes it due immediately: discovery lists it again, it dials this node, a witness vouches
 * for it, or a neighbour has a new link to it. That happens at most every 5 s, so that a peer which others can reach
 * and this node can't is not dialed in a loop.
 *
 * Being due doesn't start a dial. `needsDial` has to agree, and a slot has to be free. After bringing a dial forward,
 * call `markChanged`, or `startDueDials` won't notice until it next looks at all targets.
 */
import { limits } from "../base/limits.ts"
import { around } from "../base/random.ts"
import { markChanged, type NodeState, type TargetRecord, wallClockAt } from "../base/state.ts"
import { recentDialTime } from "./nodeDialLimit.ts"

/** Sets the time of the next dial. `nextAt` is read-only everywhere else. */
export const scheduleDial = (target: { nextAt: number }, at: number): void => {
  target.nextAt = at
}

/** Brings the next dial forward to `at`. An overdue target keeps its earlier time, and so its place in the queue. */
export const dialNoLaterThan = (target: TargetRecord, at: number): void =>
  scheduleDial(target, Math.min(target.nextAt, at))

/** Puts the next dial off until `at`, unless it is later already. */
export const dialNoEarlierThan = (target: TargetRecord, at: number): void =>
  scheduleDial(target, Math.max(target.nextAt, at))

/** Schedules the first dial of a new target: now, or a moment later if the peer dials first. */
export const scheduleFirstDial = (state: NodeState, target: TargetRecord, now: number): void => {
  let peers = state.targets.size
  for (const { entries } of state.sources.values()) peers = Math.max(peers, entries.size)
  // A single listed address is usually a seed, which doesn't know this node and so won't dial it.
  const isSeed = peers === 1 && target.name === undefined
  if (isSeed || !isPeersTurn(state, target)) return
  // The delay grows with the number of peers, because the peer has just as many to dial.
  const factor = Math.min(limits.maxSteps, Math.max(1, peers / limits.peersPerStep))
  scheduleDial(target, now + around(state.random, 25, 15) * factor)
}

/**
 * Whether the peer dials first, so that this node waits and they seldom dial at the same time (GC/1 section 4.5). Names
 * are compared, or addresses until the name is known. Both sides compare the same addresses if discovery lists the
 * advertised ones.
 */
export const isPeersTurn = (state: NodeState, target: TargetRecord): boolean => {
  if (target.name !== undefined) return dialsSecond(state.self.name, target.name)
  const own = state.self.addresses[0]
  return own !== undefined && dialsSecond(own, target.key.slice(1))
}

/**
 * Whether the node with the name or address `own` dials second. The hash makes each node the first for half of the
 * others.
 */
const dialsSecond = (own: string, other: string): boolean => own > other === (hashBit(own) === hashBit(other))

/** One bit of a hash. It also differs between names with consecutive numbers. */
const hashBit = (text: string): boolean => {
  let hash = 4
  for (let index = 0; index < text.length; index++) hash = (Math.imul(hash, 31) + text.charCodeAt(index)) | 0
  return Math.imul(hash, 0x9e37_79b1) < 0
}

/**
 * When the next dial is due. Before the first one, this is later than `nextAt` if it is the peer's turn and other nodes
 * keep dialing this one, because the peer may still be working through its list. That wait ends after 5 s.
 */
export const dueAt = (state: NodeState, target: TargetRecord, now: number): number => {
  const { dialed, knownSince, nextAt, requests } = target
  if (dialed || requests.length > 0 || nextAt > now || now - knownSince >= limits.dialTimeout) return nextAt
  const maxGap = Math.max(limits.maxDialGap, 2 * recentDialTime(state, now))
  const until = Math.min(state.dialedAt + maxGap, knownSince + limits.dialTimeout)
  return until > now && isPeersTurn(state, target) ? until : nextAt
}

/** Whether a peer was running well before this node started. It then doesn't know this node, or is in its backoff. */
const isMuchOlder = (state: NodeState, generation: number): boolean =>
  state.self.generation - generation > limits.dialTimeout

/** Dials a peer without waiting for its turn. The backoff of a peer that has been dialed stays as it is. */
const skipTurn = (state: NodeState, target: TargetRecord, now: number): void => {
  if (target.dialed) return
  dialNoLaterThan(target, now)
  markChanged(state, target)
}

/**
 * Stops waiting for all known peers if the first node to accept this one shows that their cluster is already running.
 */
export const skipTurnsOfCluster = (state: NodeState, generation: number, now: number): void => {
  if (state.members.size > 0 || !isMuchOlder(state, generation)) return
  for (const target of state.unlinkedTargets) skipTurn(state, target, now)
}

/** Stops waiting for an older peer that a neighbour reports, if this node has only just started. */
export const skipTurnOfCandidate = (state: NodeState, target: TargetRecord, generation: number, now: number): void => {
  const hasJustStarted = wallClockAt(state, now) - state.self.generation < limits.dialTimeout
  if (hasJustStarted && isMuchOlder(state, generation)) skipTurn(state, target, now)
}

/**
 * The delay before the next dial in milliseconds: random below a growing upper bound (full jitter), and longer if the
 * peer dials first.
 */
export const backoffDelay = (state: NodeState, target: TargetRecord): number => {
  const { reconnect } = state.options
  const delay = isPeersTurn(state, target) ? around(state.random, 500, 250) : 0
  if (reconnect === "never") return delay
  const bound = Math.min(reconnect.max, reconnect.initial * reconnect.factor ** Math.min(target.failures, 64))
  return delay + state.random.next() * bound
}

/** Resets the backoff after good news, at most every 5 s: the target is due now. */
export const resetBackoff = (state: NodeState, target: TargetRecord, now: number): void => {
  if (now - target.backoffResetAt < limits.backoffResetInterval) return
  target.backoffResetAt = now
  target.failures = 0
  if (target.nextAt <= now) return
  scheduleDial(target, now)
  markChanged(state, target)
}

/**
 * Skips the first steps of the backoff for a member of a large cluster whose process has gone, unless discovery lists
 * it. Otherwise every node would dial the dead process several times. That is not needed, because a process that
 * replaces it finds the cluster through the seeds.
 */
export const skipEarlyBackoff = (state: NodeState, target: TargetRecord, now: number): void => {
  const { reconnect } = state.options
  if (target.listed || target.requests.length > 0 || reconnect === "never") return
  target.failures = Math.max(target.failures, limits.goneFailures)
  scheduleDial(
    target,
    now + Math.min(reconnect.max, around(state.random, limits.healthyAfter, limits.healthyAfter / 2))
  )
}
