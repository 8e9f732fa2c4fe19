import { limits, type NodeState } from "@gc/core/protocol"
import type { LinkRecord, MemberRecord, Watched } from "./types.ts"

/** The maximum number of unauthenticated connections that a node accepts. */
export const maxUnauthenticated = 64
/** The maximum number of handshakes at once, on accepted connections and on dials. */
const maxHandshakes = maxUnauthenticated + limits.dials

/** Addresses of a target come from discovery, from the peer or its neighbours, and from `connect`. */
const maxAddresses = 3 * limits.addresses

/** The maximum age of a retired link in milliseconds: a process that has paused closes it late. */
const lingers = 3 * limits.retire

/** The name of a table that exceeds its cap, if there is one. */
export const overCap = (state: NodeState): string | undefined => {
  const ended = state.members.size - state.liveCount
  if (state.dials.size > limits.dials) return "dials"
  if (state.candidates.size > limits.candidates) return "candidates"
  if (state.targets.size > limits.targets) return "targets"
  if (state.unlinkedTargets.size > state.targets.size) return "unlinkedTargets"
  if (state.reports.size > limits.knownLists) return "reports"
  if (state.bindings.size > limits.bindings) return "bindings"
  if (state.formerBindings.size > limits.bindings) return "formerBindings"
  if (state.answers.size > limits.bindings) return "answers"
  if (state.avoided.size > limits.avoided) return "avoided"
  if (state.checks.size > limits.members) return "checks"
  if (state.knockProbes.size > limits.knockProbes) return "knockProbes"
  if (state.conflicts.size > limits.conflicts) return "conflicts"
  if (state.logged.size > limits.logKeys) return "logged"
  if (state.liveCount > state.options.maxMembers) return "live members"
  if (ended > limits.members) return "ended members"
  if (state.nameByInstance.size > state.members.size) return "nameByInstance"
  if (state.current.size > state.options.maxMembers) return "current"
  if (state.handshakesByName.size > maxHandshakes) return "handshakesByName"
  if (state.observers.size > limits.observers) return "observers"
  if (state.redialsDue.length > maxAddresses * state.members.size) return "redialsDue"
  return undefined
}

/** The first rule that the state of a node violates, of those that hold after each step. */
export const audit = (node: Watched): string | undefined =>
  auditLinks(node) ?? auditObservers(node.state) ?? auditMembers(node.state) ?? auditTables(node.state)

const auditLinks = (node: Watched): string | undefined => {
  const { current, links, members, handshakesByName } = node.state
  let found = 0
  let pending = 0
  for (const link of links.values()) {
    if (link.phase === "judged" || link.phase === "fresh") pending++
    if (link.phase === "retired" && node.clock - link.since > lingers) return `a link to ${link.name} is never closed`
    if (link.phase !== "current") continue
    found++
    const chosen = current.get(link.name)
    if (chosen === undefined) return `a current link to ${link.name} is not in the table of current links`
    if (chosen !== link) return `there are two current links to ${link.name}`
    if (!node.isOpen(link.id)) return `the current link to ${link.name} is closed`
    if (link.hasMeta && members.get(link.name)?.instance !== link.peer.instance) {
      return `the current link to ${link.name} belongs to another incarnation`
    }
  }
  if (found !== current.size) return "the table of current links has one that does not exist"
  for (const count of handshakesByName.values()) pending -= count
  return pending === 0 ? undefined : `the number of handshakes is wrong by ${pending}`
}

/** An observer is in no other table, neither its connection nor its instance. */
const auditObservers = ({ links, nameByInstance, observers }: NodeState): string | undefined => {
  for (const { id, peer } of observers.values()) {
    if (links.has(id)) return `the connection of the observer ${peer.name} is a link`
    if (nameByInstance.has(peer.instance)) return `the observer ${peer.name} is a member`
  }
  return undefined
}

const auditMembers = ({ current, liveCount, members, nameByInstance, phase }: NodeState): string | undefined => {
  let found = 0
  for (const member of members.values()) {
    if (nameByInstance.get(member.instance) !== member.name)
      return `the instance of ${member.name} belongs to another name`
    if (isLive(member)) found++
    const isNoticed = member.replyDueSince !== undefined || canBeProbed(member, current.get(member.name))
    if (isLive(member) && !isNoticed && phase !== "leaving") {
      return `${member.name} could fall silent without being noticed`
    }
    if (member.state !== "alive" || current.has(member.name) || phase === "leaving") continue
    return `${member.name} is alive without a link`
  }
  return found === liveCount ? undefined : `there are ${found} live members, not ${liveCount}`
}

/** Whether a member can be probed. */
const canBeProbed = ({ instance, state }: MemberRecord, link: LinkRecord | undefined): boolean =>
  state === "alive" && link?.hasMeta === true && link.peer.instance === instance

const auditTables = ({ candidates, sources, targets }: NodeState): string | undefined => {
  for (const { entries } of sources.values()) if (entries.size > limits.entriesPerSource) return overfull("sources")
  for (const { addresses } of candidates.values())
    if (addresses.length > limits.addresses) return overfull("candidates")
  for (const {
    requestedAddresses,
    key,
    listedAddresses,
    requests,
    advertisedAddresses,
    wrongAddresses
  } of targets.values()) {
    const most = Math.max(
      requestedAddresses.length,
      listedAddresses.length,
      advertisedAddresses.length,
      wrongAddresses.size
    )
    if (most > limits.addresses || requests.length > limits.requests) return overfull(key)
  }
  return undefined
}

export const overfull = (table: string): string => `a table exceeds its cap: ${table}`

const isLive = ({ state }: MemberRecord): boolean => state !== "down" && state !== "left"
