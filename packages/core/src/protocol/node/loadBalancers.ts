/**
 * Listed addresses behind which there may be several nodes (GC/1 section 5.11).
 *
 * A node takes a listed address for that of the node that answered there, and stops dialing it. If the address belongs
 * to a load balancer, nodes that start together thus form small clusters that never hear of each other.
 *
 * The only hint is that the node which answers does not advertise the address, and that is also true behind NAT. The
 * search therefore checks such an address a few times. A check is a dial under the dialer's own name: every node refuses
 * it, so it touches no link, but the refusal says who has answered. The checks go on for as long as the answers change.
 *
 * This file owns `state.answers` and `state.checksLeft`.
 */
import type { Identity } from "../wire/identity.ts"
import { isAdvertised } from "./dialTargets.ts"
import { log, remember } from "./emit.ts"
import { limits } from "./limits.ts"
import type { DialRecord, NodeState } from "./state.ts"

/** Records which node has answered a dial, which may be this one. Warns when the address turns out to be shared. */
export const onAnswer = (state: NodeState, { address = "", target }: DialRecord, peer: Identity, now: number): void => {
  if (!state.unnamedAddresses.has(address)) return
  if (isAdvertised(peer, address)) return void state.answers.delete(address)
  const before = state.answers.get(address)
  if (before?.name === peer.name) {
    if (target === state.self.name) state.checksLeft--
    return
  }
  const isBeside = before !== undefined && (before.name === state.self.name || state.current.has(before.name))
  const changes = (before?.changes ?? 0) + Number(isBeside)
  remember(state.answers, address, { name: peer.name, changes }, limits.bindings)
  state.checksLeft = limits.addressChecks
  if (isBeside && changes === limits.changesOfShared) log(state, now, "warning", "load_balancer", { address })
}

/** Whether several running nodes have answered at an address. */
export const isShared = (state: NodeState, address: string): boolean =>
  (state.answers.get(address)?.changes ?? 0) >= limits.changesOfShared

/** The addresses that the search has to check. A node without members has nothing better to do, and never gives up. */
export const addressesToCheck = (state: NodeState): ReadonlyArray<string> => {
  const isAlone = state.liveCount === 0
  if (state.answers.size === 0 || (state.checksLeft <= 0 && !isAlone)) return []
  return [...state.answers]
    .filter(([address, { name }]) => state.unnamedAddresses.has(address) && isSettled(state, address, name))
    .map(([address]) => address)
}

/** Whether nothing else dials an address, because the node that has answered there is this one or has a link. */
const isSettled = (state: NodeState, address: string, name: string): boolean =>
  name === state.self.name || state.current.has(name) || state.avoided.has(address)
