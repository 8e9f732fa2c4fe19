/**
 * The **redial** of a member whose link was lost, which either restores the link or shows that the process has gone
 * (GC/1 sections 4.5 and 5.3). In that case, the detector declares the member down without waiting for a timeout.
 *
 * One rule says which addresses are evidence: **only a member's own addresses, those that it advertises, speak for it.
 * A refusal at any other address counts only if none of its own leads to it.** That other address
 * may belong to a load balancer that is restarting. It may also be a port mapping, which is the only way to the member.
 *
 * The redial goes to the address of the lost link, because a member may advertise others that never answer. If that
 * address is not the member's own, its own are dialed at the same time, as **cross-checks**. A cross-check ends within
 * `lossGrace` if no machine answers its two knocks. The kernel normally answers for a busy process, which thus gets its
 * usual time. So does a member at whose address this node can't knock.
 *
 * This file owns `redialsDue` and `endedRedials` of the node, and `redial` and `redialedAt` of a member.
 */
import { codes } from "../../handshake/decisions.ts"
import type { Output } from "../base/inputsAndOutputs.ts"
import { limits } from "../base/limits.ts"
import { markChanged, type MemberRecord, type NodeState, type TargetRecord, type Unlinked } from "../base/state.ts"
import { backoffDelay, dialNoEarlierThan } from "./dialSchedule.ts"
import {
  ensureTarget,
  isAdvertised,
  isDropped,
  learnAddresses,
  ownAddressesOf,
  usableAddresses,
  withoutTlsDuplicates
} from "./dialTargets.ts"
import { isShared } from "./loadBalancers.ts"

/**
 * Redials a member without backoff, as the member does from its side. If the address of the link is unknown, it dials
 * all. The remaining addresses follow as a round, in case the redial gets no answer.
 */
export const startRedial = (state: NodeState, member: MemberRecord, now: number): void => {
  if (state.phase === "leaving" || state.handshakesByName.has(member.name) || state.current.has(member.name)) return
  if (now - member.redialedAt < limits.redialInterval) return
  member.redialedAt = now
  learnAddresses(state, member.name, member.addresses, now)
  const target = ensureTarget(state, member.name, now)
  const isForbidden = state.options.reconnect === "never" || target.isOnHold || isDropped(state, target)
  const usable = isForbidden ? [] : usableAddresses(state, target, now)
  const unshared = usable.filter((address) => !isShared(state, address))
  const found = unshared.filter((address) => member.foundAt.includes(address))
  const ofLink = found.length > 0 ? found : unshared
  const isOwn = (address: string): boolean => isOwnAddress(state, member, address)
  const crossChecks = ofLink.some(isOwn) ? [] : withoutTlsDuplicates(unshared).filter(isOwn)
  const addresses = [...ofLink, ...crossChecks]
  member.redial = {
    unanswered: new Set(addresses),
    crossChecks,
    retried: new Set(),
    // If the member must not be dialed, its link can't come back that way, so the loss itself is the evidence.
    conclusive: isForbidden || addresses.length > 0,
    isProved: false,
    isAnswered: false,
    done: addresses.length === 0
  }
  for (const address of addresses) state.redialsDue.push({ target: target.key, address })
  target.round = withoutTlsDuplicates(usable).filter((address) => !addresses.includes(address))
  dialNoEarlierThan(target, now + backoffDelay(state, target))
  markChanged(state, target)
}

const isOwnAddress = (state: NodeState, member: MemberRecord, address: string): boolean =>
  isAdvertised({ addresses: ownAddressesOf(state, member) }, address)

/** Says how the shell knocks before one dial of a redial. */
export const knockBefore = (
  state: NodeState,
  { key }: TargetRecord,
  address: string
): Pick<Extract<Output, { readonly _tag: "Dial" }>, "knocksFirst" | "answerWithin"> => {
  const { redial } = state.members.get(key) as MemberRecord
  const isCrossCheck = redial?.crossChecks.includes(address) === true
  return { knocksFirst: true, ...(isCrossCheck && { answerWithin: limits.crossCheckTimeout }) }
}

const isAnswer = (outcome: Unlinked, code: number): boolean =>
  outcome._tag === "Rejected" && outcome.authentic && outcome.code === code

/** Whether nothing listens at an address, or another node has taken an address of the member. */
const showsAbsence = (outcome: Unlinked, isOwn: boolean): boolean =>
  outcome._tag === "Failed" ? outcome.failure === "refused" : isOwn && isAnswer(outcome, codes.name_mismatch)

/** Whether an address is of no use from here, like that of a container on another machine. */
const leadsNowhere = (outcome: Unlinked): boolean =>
  outcome._tag === "Failed" ? outcome.isUnreachable === true : isAnswer(outcome, codes.self_connect)

/** Records the result of a redial at one address. The redial has ended after the last one. */
export const onRedialResult = (state: NodeState, target: TargetRecord, address: string, outcome: Unlinked): void => {
  const member = state.members.get(target.key)
  const redial = member?.redial
  if (member === undefined || redial === undefined || !redial.unanswered.has(address)) return
  if (outcome._tag === "Failed" && outcome.failure === "reset" && !redial.retried.has(address)) {
    redial.retried.add(address)
    state.redialsDue.push({ target: target.key, address })
    return
  }
  redial.unanswered.delete(address)
  const isOwn = isOwnAddress(state, member, address)
  if (showsAbsence(outcome, isOwn)) redial.isProved ||= isOwn
  else redial.conclusive &&= redial.crossChecks.includes(address) && leadsNowhere(outcome)
  // The knocks may have been lost, so an ordinary dial follows.
  if (redial.crossChecks.includes(address) && outcome._tag === "Failed" && leadsNowhere(outcome))
    target.round.push(address)
  redial.isAnswered ||= isAnswer(outcome, codes.already_connected)
  if (redial.unanswered.size > 0) return
  redial.done = true
  // Without proof, the member has `lossGrace` to dial this node, and the detector judges it after that.
  if (redial.isProved || !redial.conclusive || member.isSuspectPublished) state.endedRedials.push(member)
}
