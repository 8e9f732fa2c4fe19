/**
 * The search for lost members that nothing else dials, which is the last resort for healing a split (GC/1 section
 * 5.11).
 *
 * A member that is down keeps getting ordinary dials while discovery lists it or a neighbour reports it (`needsDial`).
 * After a long split, neither may be true for any node of the other side. The records of members that are down, which
 * are kept for 24 hours, are then all that the two sides know of each other. Most such records are of processes that
 * have died, however, and a node may have thousands of them.
 *
 * All of them therefore share one dial in each third of the longest backoff, which is every 10 s by default. Every
 * other dial goes to one of the four addresses that were lost last, so that old records don't slow down the healing of
 * a new split. The remaining dials go around all addresses. One link is enough, because peer exchange then completes
 * the mesh.
 *
 * A refused connection doesn't end the search, because firewalls refuse too. There is no search for a member that has
 * left, was disconnected or was dropped by discovery, nor at an address where another node has answered. Without peer
 * exchange, or with `reconnect: "never"`, there is no search for members at all. In those cases, the app or its
 * discovery has said whom to dial, so a split only heals when discovery lists a node of the other side.
 *
 * A listed address that may belong to a load balancer takes one of those four places (`loadBalancers.ts`). This file
 * owns `state.search`.
 */
import { log } from "../base/emit.ts"
import { remember } from "../../wire/remember.ts"
import { limits } from "../base/limits.ts"
import type { MemberRecord, NodeState, TargetRecord } from "../base/state.ts"
import { needsDial, startDial } from "./dialing.ts"
import { addressesOf, ensureTarget, usableAddresses } from "./dialTargets.ts"
import { addressesToCheck } from "./loadBalancers.ts"

/** An address at which a node of the cluster may be. `name` is the name under which it is dialed. */
interface Lead {
  readonly name: string
  readonly address: string
}

/** Starts the next dial of the search, if it is due. */
export const search = (state: NodeState, now: number): void => {
  const { options, search: progress } = state
  if (options.reconnect === "never") return
  const interval = options.reconnect.max / 3
  if (now < progress.dialedAt + interval) return
  const lost = searchedMembers(state)
  const checks = addressesToCheck(state, now).map((address): Lead => ({ name: state.self.name, address }))
  if (lost.length + checks.length === 0) return
  warnOfLoss(state, lost, now)
  const leads = lost.flatMap(({ name }) =>
    usableAddresses(state, ensureTarget(state, name, now), now).map((address): Lead => ({ name, address }))
  )
  const check = longestWaiting(state, checks, now)
  const all = check === undefined ? leads : [check, ...leads]
  const latest = progress.dials % 2 === 0 ? all.slice(0, limits.latestLeads) : []
  const next = longestWaiting(state, latest, now) ?? longestWaiting(state, all, now)
  if (next === undefined || state.dials.size >= limits.listedDials) return
  const dials = next === check ? dialsOfCheck(state, interval) : 1
  progress.dialedAt = now + (next === check ? delayAfterCheck(state, dials, interval) : 0)
  remember(progress.turns, leadKey(next), ++progress.dials, limits.targets)
  const target = ensureTarget(state, next.name, now)
  target.round = []
  for (let dial = 0; dial < dials; dial++) startDial(state, target, next.address, "search", now)
}

/**
 * The number of dials in a check for a load balancer. A node without members dials twice, so that one of the dials
 * reaches another node. A node that has paused since its last check does so at random, because a pause of a machine
 * outlasts the random delays of all its nodes, which then check in a fixed order after all.
 */
const dialsOfCheck = (state: NodeState, interval: number): number => {
  const hasPaused = state.pausedAt > state.search.dialedAt - Math.max(interval, state.times.idleTick)
  return state.liveCount === 0 || (hasPaused && state.random.next() < 0.5) ? 2 : 1
}

/**
 * The extra time until the next dial, after a check for a load balancer. It is random, because nodes that check in a
 * fixed order would each get the same answer from a round-robin load balancer every time. A node that has dialed twice
 * skips a turn instead, to stay within the budget.
 */
const delayAfterCheck = (state: NodeState, dials: number, interval: number): number =>
  dials > 1 ? interval : Math.max(interval / 2, state.times.idleTick) * state.random.next()

const leadKey = ({ address, name }: Lead): string => `${name} ${address}`

/** The lead that was dialed longest ago. Those that were never dialed come first, in another order on each node. */
const longestWaiting = (state: NodeState, leads: ReadonlyArray<Lead>, now: number): Lead | undefined =>
  leads
    .filter(({ name }) => canBeDialedNow(state.targets.get(name), now))
    .map((lead) => ({ lead, turn: state.search.turns.get(leadKey(lead)) ?? -state.random.next() }))
    .sort((a, b) => a.turn - b.turn)[0]?.lead

/** Whether a target has no dial in progress, and the delay after a refusal is over. */
const canBeDialedNow = (target: TargetRecord | undefined, now: number): boolean =>
  target === undefined || (target.inFlight === 0 && (target.trouble?.code === undefined || target.nextAt <= now))

/** The members that the search is looking for, the most recently lost first. */
const searchedMembers = (state: NodeState): ReadonlyArray<MemberRecord> => {
  const lost: Array<MemberRecord> = []
  if (state.members.size === state.liveCount) return lost
  state.unlinkedTargets.forEach((target) => {
    if (isSearched(state, target)) lost.push(state.members.get(target.key) as MemberRecord)
  })
  return lost.sort((a, b) => b.endedAt - a.endedAt)
}

/**
 * Whether a member is down, and discovery says nothing about it. A refusal changes nothing, because firewalls refuse
 * too.
 */
const isLost = (state: NodeState, target: TargetRecord | undefined): boolean =>
  target !== undefined &&
  state.members.get(target.key)?.state === "down" &&
  !(target.listed || target.delisted || target.isOnHold)

/** Whether the search is looking for a target. A member that neighbours still report is dialed more often than that. */
export const isSearched = (state: NodeState, target: TargetRecord): boolean =>
  state.options.peerExchange &&
  state.options.reconnect !== "never" &&
  isLost(state, target) &&
  !(state.candidates.has(target.key) || state.current.has(target.key) || needsDial(state, target)) &&
  addressesOf(target).some((address) => !target.wrongAddresses.has(address))

/** Warns once about the members that were lost since the last warning, as soon as one of them has stayed away. */
const warnOfLoss = (state: NodeState, searched: ReadonlyArray<MemberRecord>, now: number): void => {
  const isNews = ({ endedAt }: MemberRecord): boolean => endedAt > state.search.warnedAt
  if (now < state.search.warnedAt + limits.logInterval) return
  if (!searched.some((member) => isNews(member) && now - member.endedAt >= limits.warningDelay)) return
  const names = [...state.members.values()]
    .filter((member) => isNews(member) && isLost(state, state.targets.get(member.name)))
    .map(({ name }) => name)
    .sort()
  state.search.warnedAt = now
  const peers = [...names.slice(0, limits.namesInLog), ...(names.length > limits.namesInLog ? ["…"] : [])].join(", ")
  log(state, now, "warning", "members_lost", { lost: names.length, members: state.liveCount + 1, peers })
}
