/**
 * Warns of the peers that this node can't meet.
 *
 * There is one rule: **a peer that discovery or a neighbour still reports, and that has had no link for 20 s, gets a
 * warning with the reason that `peers` shows.** It doesn't matter how the dials end, so a new kind of refusal needs no
 * warning of its own. The delay is there because platforms list a process before it listens, and after it has ended.
 * The intervals then double, so that a peer that is down for days does not fill the log.
 *
 * - A peer that has left gets two minutes, and no warning while its machine refuses the dials, because a static list
 *   keeps naming it.
 * - A source keeps listing a crashed node for a while, and its successor may already be running. What only looks like a
 *   mistake for that reason has to outlast the entry (see `staleFor`).
 * - A refusal that is logged as soon as it happens, such as a wrong cookie, is not logged a second time.
 *
 * This file owns `target.missing`.
 */
import { codes } from "../../handshake/decisions.ts"
import { log } from "../base/emit.ts"
import type { Trouble } from "../base/inputsAndOutputs.ts"
import { limits } from "../base/limits.ts"
import type { DialRecord, NodeState, SourceRecord, TargetRecord, Unlinked } from "../base/state.ts"
import { dialNoLaterThan } from "./dialSchedule.ts"
import { keysOfEntry } from "./dialTargets.ts"
import { spareTargets } from "./spareAddresses.ts"

/** The refusals by an authentic peer that `admission.ts` and `refusals.ts` log. The shell logs all unauthenticated ones. */
const loggedElsewhere: ReadonlySet<number> = new Set([codes.malformed, codes.not_admitted, codes.name_conflict])

const isLoggedElsewhere = (outcome: Unlinked): boolean =>
  outcome._tag !== "Failed" &&
  (loggedElsewhere.has(outcome.code) ||
    (outcome._tag === "Rejected" ? !outcome.authentic : outcome.code === codes.capability_missing))

const isReportedByNeighbour = (state: NodeState, key: string): boolean => (state.candidates.get(key)?.reports ?? 0) > 0

const hasLeft = (state: NodeState, key: string): boolean => state.members.get(key)?.state === "left"

const delayOf = (state: NodeState, key: string): number =>
  hasLeft(state, key) ? limits.leftWarningDelay : limits.warningDelay

/** The sources whose latest lookup has listed a target. */
const sourcesListing = (state: NodeState, key: string): ReadonlyArray<SourceRecord> =>
  [...state.sources.values()].filter(({ entries }) =>
    [...entries.values()].some((entry) => entry.absentSince === undefined && keysOfEntry(state, entry).includes(key))
  )

/**
 * Handles a round of dials that has ended without a link. A peer that the app has requested gets its warning
 * immediately.
 */
export const onRoundFailed = (
  state: NodeState,
  target: TargetRecord,
  dial: DialRecord,
  outcome: Unlinked,
  now: number
): void => {
  const { key } = target
  const failure = outcome._tag === "Failed" ? outcome.failure : undefined
  // The cause is on this machine, so it says nothing about the peer.
  if (failure === "starved") return
  if (failure !== undefined && target.requests.length > 0) return warn(state, target, "unreached_request", now)
  const isFinal = failure === undefined || state.options.reconnect === "never"
  const isExpected = isFinal || target.listed || isReportedByNeighbour(state, key)
  const isGone = hasLeft(state, key) && failure === "refused"
  if (!isExpected || isGone || state.current.has(key) || isLoggedElsewhere(outcome)) {
    target.missing = undefined
    return
  }
  const delay = delayOf(state, key)
  const missing = (target.missing ??= { since: dial.since, warnAt: dial.since + delay, isFinal })
  missing.isFinal = isFinal
  if (missing.isFinal) return
  if (now >= missing.warnAt) warnIfReported(state, target, missing, now)
  // The peer may start at any moment, so the first warning needs a new dial, which the backoff must not put off.
  else if (missing.warnAt <= missing.since + delay) dialNoLaterThan(target, missing.warnAt)
}

/**
 * Begins the wait again for a peer that is newly reported, because its failures may be those of an earlier run. A final
 * one is kept, since no further dial may follow.
 */
export const onNewlyReported = (state: NodeState, target: TargetRecord, now: number): void => {
  const isFinal = target.missing?.isFinal === true
  target.missing = isFinal ? { since: now, warnAt: now + delayOf(state, target.key), isFinal } : undefined
}

/** Warns of the peers that are not dialed again soon, such as those that have refused this node. Each tick calls this. */
export const warnOfMissingPeers = (state: NodeState, now: number): void =>
  state.unlinkedTargets.forEach((target) => {
    const { missing } = target
    if (missing?.isFinal === true && now >= missing.warnAt) warnIfReported(state, target, missing, now)
  })

/**
 * For how long a target may only be the entry of a crashed node that has been replaced. That is possible if another name
 * answers, or if a registry lists it without a name, as it does for an earlier run of this node. Only registries state
 * their lease, so a former member gets as much time as one that has left.
 */
const staleFor = (
  state: NodeState,
  { key, name, trouble }: TargetRecord,
  sources: ReadonlyArray<SourceRecord>
): number => {
  const isReplaced = trouble?.code === codes.name_mismatch || trouble?.code === codes.self_connect
  if (!isReplaced && name !== undefined) return 0
  return Math.max(state.members.has(key) ? limits.leftWarningDelay : 0, ...sources.map(({ lease }) => lease))
}

const warnIfReported = (
  state: NodeState,
  target: TargetRecord,
  missing: NonNullable<TargetRecord["missing"]>,
  now: number
): void => {
  const { isOnHold, key, trouble } = target
  const sources = sourcesListing(state, key)
  missing.warnAt = missing.since + staleFor(state, target, sources)
  if (now < missing.warnAt) return
  missing.warnAt = now + Math.max(limits.logInterval, now - missing.since)
  const isReported = sources.length > 0 || isReportedByNeighbour(state, key)
  if (!isReported || isOnHold || state.current.has(key) || isOwnAddress(state, target, trouble)) return
  if (!spareTargets(state).has(key)) warn(state, target, "unreached", now)
}

/** Whether it is no fault that this node has answered: its address is listed without a name, or is that of a load balancer. */
const isOwnAddress = (state: NodeState, { name }: TargetRecord, trouble: Trouble | undefined): boolean =>
  trouble?.code === codes.self_connect && (name === undefined || state.answers.has(trouble.address ?? ""))

const warn = (
  state: NodeState,
  { dialErrors, key, name, trouble }: TargetRecord,
  reason: "unreached" | "unreached_request",
  now: number
): void => {
  const address = trouble?.address
  const failure = trouble?.failure
  const details =
    failure === undefined
      ? address !== undefined && { address }
      : { failure, ...(dialErrors.length > 0 && { detail: dialErrors.join("; ") }) }
  log(state, now, "warning", reason, { peer: name ?? key.slice(1), ...details }, { name, trouble })
}
