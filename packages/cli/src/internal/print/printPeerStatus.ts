import * as Address from "@gc/core/Address"
import type { LinkStatus, PeerStatus } from "@gc/core/Cluster"
import { isLost } from "@gc/core/unstable/Node"
import { paint, printable } from "../output.ts"

const timeOf = (at: number): string => new Date(at).toISOString().replace(/\.\d+Z$/, "Z")

/** The name of a peer, or its address if the name is unknown. */
export const nameOf = ({ addresses, name }: PeerStatus): string =>
  name ?? (addresses[0] === undefined ? "a peer" : Address.format(addresses[0]))

const searchingBecause =
  "this member went down and discovery does not list it, so the node searches for it for 24 hours in case the network has split"

/** What to do about a lost member. The fix for its last failure only applies if it should still be running. */
const remedyOfLoss = ({ failure }: PeerStatus): string =>
  `ignore this if the member is gone for good; otherwise, ${failure?.remedy || "check the network between the machines"}`

/** A peer with its link as an object of `--json`. */
export const recordOfPeer = (peer: PeerStatus, link: LinkStatus | undefined): Readonly<Record<string, unknown>> => {
  const { addresses, failure, heldBecause, name, nextTryAt, since, sources, state } = peer
  return {
    node: name ?? null,
    state,
    since: timeOf(since),
    addresses: addresses.map(Address.format),
    sources,
    ...(link !== undefined && { rtt: link.rtt, waiting: link.waiting }),
    ...(failure !== undefined && {
      reason: failure.reason,
      detail: failure.detail,
      remedy: failure.remedy,
      failedAt: timeOf(failure.at),
      ...(failure.address !== undefined && { failedAddress: Address.format(failure.address) })
    }),
    ...(nextTryAt !== undefined && { nextTryAt: timeOf(nextTryAt) }),
    ...(heldBecause !== undefined && { heldBecause }),
    ...(isLost(peer) && { searchingBecause, remedy: remedyOfLoss(peer) })
  }
}

const fingerprintOf = (peer: PeerStatus): string => {
  const { failedAt: _failed, nextTryAt: _next, ...rest } = recordOfPeer(peer, undefined)
  // A lost member briefly shows as `dialing` each time the node retries it. That isn't worth printing as a change.
  return JSON.stringify(isLost(peer) ? { ...rest, state: "waiting" } : rest)
}

/** How many peers `--watch` remembers, which is far more than fit into one report. Every deploy can bring new names. */
const maxRemembered = 4_096

/** Returns a function that picks the peers that have changed since it last saw them. */
export const makeChangeFilter = (): ((peers: ReadonlyArray<PeerStatus>) => ReadonlyArray<PeerStatus>) => {
  const seen = new Map<string, string>()
  return (peers) =>
    peers.filter((peer) => {
      const [name, fingerprint] = [nameOf(peer), fingerprintOf(peer)]
      const hasChanged = seen.get(name) !== fingerprint
      // Move the peer to the end, so that the first entry is the one that has been absent for longest.
      seen.delete(name)
      seen.set(name, fingerprint)
      if (seen.size > maxRemembered) seen.delete(seen.keys().next().value!)
      return hasChanged
    })
}

const colours = { connected: paint.green, dialing: paint.yellow, waiting: paint.red, held: paint.dim } as const

const indent = " ".repeat(11)

const textOfLink = (link: LinkStatus | undefined): string => {
  const { rtt, waiting } = link ?? {}
  const waits = waiting === undefined || waiting.messages === 0 ? "" : `, ${waiting.messages} messages waiting`
  return `${rtt === undefined ? "" : `, round trip ${rtt} ms`}${waits}`
}

/** A peer as text: its name and sources, and on further lines why it is not connected and what to do. */
export const linesOfPeer = (peer: PeerStatus, link: LinkStatus | undefined): string => {
  const { addresses, failure, heldBecause, since, sources, state } = peer
  const where = peer.name === undefined ? "" : ` at ${addresses.map(Address.format).join(" ") || "no known address"}`
  const who = `${paint.bold(printable(nameOf(peer)))}${where}`
  const by = sources.length === 0 ? "" : `, listed by ${sources.map(printable).join(", ")}`
  const lines = isLost(peer)
    ? [`${paint.yellow("searching")}  ${who}, lost at ${timeOf(since)}`, `${indent}${searchingBecause}`]
    : [`${colours[state](state.padEnd(9))}  ${who}${by}, since ${timeOf(since)}${textOfLink(link)}`]
  if (heldBecause !== undefined) lines.push(`${indent}${printable(heldBecause)}`)
  if (failure !== undefined) {
    lines.push(`${indent}${printable(failure.detail)} ${paint.dim(`[${printable(failure.reason)}]`)}`)
  }
  const remedy = isLost(peer) ? remedyOfLoss(peer) : (failure?.remedy ?? "")
  if (remedy !== "") lines.push(`${indent}${paint.cyan("→")} ${printable(remedy)}`)
  return lines.join("\n")
}
