/**
 * Listed addresses behind which there may be several nodes (GC/1 section 5.11).
 *
 * A node takes a listed address for that of the node that answered there, and stops dialing it. If the address belongs
 * to a load balancer, nodes that start together thus form small clusters that never hear of each other.
 *
 * The only hint is that the node which answers does not advertise the address, and that is also true behind NAT. The
 * search therefore checks such an address a few times. A check is a dial under the dialer's own name: every node
 * refuses it, so it touches no link, but the refusal says who has answered. The checks go on for as long as they fail
 * or find nodes that are no members. An address that has turned out to be shared is still checked once in a long while.
 *
 * This file owns `state.answers`, `state.checksLeft` and `state.checkedAt`.
 */
import type { Identity } from "../../wire/identity.ts"
import { log } from "../base/emit.ts"
import { remember } from "../../wire/remember.ts"
import { limits } from "../base/limits.ts"
import type { DialRecord, NodeState } from "../base/state.ts"
import { isAdvertised } from "./dialTargets.ts"

/** Records which node has answered a dial, which may be this one. Warns when the address turns out to be shared. */
export const onAnswer = (state: NodeState, { address = "" }: DialRecord, peer: Identity, now: number): void => {
  if (!state.unnamedAddresses.has(address)) return
  if (isAdvertised(peer, address)) return void state.answers.delete(address)
  const before = state.answers.get(address)
  if (before === undefined || !isSelfOrLinked(state, peer.name)) state.checksLeft = limits.addressChecks
  state.checkedAt = now
  if (before?.name === peer.name) return
  const isBeside = before !== undefined && isSelfOrLinked(state, before.name)
  const changes = (before?.changes ?? 0) + Number(isBeside)
  remember(state.answers, address, { name: peer.name, changes }, limits.bindings)
  if (isBeside && changes === limits.changesOfShared) log(state, now, "warning", "load_balancer", { address })
}

/** Whether a name is that of this node, or of one with a link. */
const isSelfOrLinked = (state: NodeState, name: string): boolean => name === state.self.name || state.current.has(name)

/** Counts a check. One that has failed may have been passed to a node on the other side of a split. */
export const onCheckEnded = (state: NodeState, hasFailed: boolean): void => {
  state.checksLeft = hasFailed ? limits.addressChecks : state.checksLeft - 1
}

/** Whether several running nodes have answered at an address. */
export const isShared = (state: NodeState, address: string): boolean =>
  (state.answers.get(address)?.changes ?? 0) >= limits.changesOfShared

/**
 * The addresses that the search has to check. A node without members never gives up. Without peer exchange, only such a
 * node checks, because it would otherwise link to nodes that discovery cannot drop.
 */
export const addressesToCheck = (state: NodeState, now: number): ReadonlyArray<string> => {
  const isAlone = state.liveCount === 0
  if (!isAlone && !state.options.peerExchange) return []
  const isDue = isAlone || state.checksLeft > 0
  if (!isDue && now < state.checkedAt + limits.sharedCheckInterval) return []
  return [...state.answers.keys()].filter(
    (address) =>
      state.unnamedAddresses.has(address) && (isDue || isShared(state, address)) && hasNoOtherDial(state, address)
  )
}

/** Whether no ordinary dial goes to an address, because it is avoided, or its node has a link or was disconnected. */
const hasNoOtherDial = (state: NodeState, address: string): boolean => {
  const name = state.bindings.get(address) ?? ""
  return state.avoided.has(address) || state.current.has(name) || state.targets.get(name)?.isOnHold === true
}
