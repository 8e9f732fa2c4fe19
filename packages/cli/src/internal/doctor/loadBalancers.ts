import * as Address from "@gc/core/Address"
import type { DiagnosedNode } from "@gc/core/Cluster"
import type { Observer } from "@gc/core/Observer"
import * as Peer from "@gc/core/Peer"
import * as Findings from "@gc/core/unstable/Findings"
import * as Effect from "effect/Effect"
import { lookup } from "node:dns/promises"
import { isIP } from "node:net"
import type { Finding } from "./finding.ts"
import { type Examined, addressKey } from "./peers.ts"

/**
 * How often one address is dialled at most. A load balancer that picks one of two nodes at random goes unnoticed once
 * in 128 runs.
 */
const maxDials = 8

/** The maximum number of addresses to check for one host name. */
const maxAddresses = 4

/** How many peers are checked at once. */
const concurrency = 8

/** After this time, a peer's check ends without a finding. */
const timeout = "10 seconds"

const advertises = (node: DiagnosedNode, address: Address.Address): boolean =>
  node.addresses.some((each) => addressKey(each) === addressKey(address))

/** The IP addresses of a host name, or the address itself. */
const resolve = (address: Address.Address): Effect.Effect<ReadonlyArray<Address.Address>> =>
  isIP(address.host) !== 0
    ? Effect.succeed([address])
    : Effect.promise(() =>
        lookup(address.host, { all: true }).then(
          (found) => found.map((each) => ({ ...address, host: each.address })),
          () => [address]
        )
      )

/** Dials an address until a second node answers there, and returns both names. Behind NAT, it is always the same node. */
const twoNodesAt = Effect.fnUntraced(function* (observer: Observer, address: Address.Address) {
  const diagnose = observer.diagnose(Peer.fromAddress(address))
  const names = new Set<string>()
  for (let dials = 0; dials < maxDials; dials += 2) {
    // A diagnosis makes two connections, so if two nodes take turns, diagnoses in a row would all reach the same one.
    const pair = yield* Effect.all([diagnose, diagnose], { concurrency: 2 })
    for (const { node } of pair) if (node !== undefined) names.add(node.name)
    if (names.size > 1) return [...names].slice(0, 2).sort()
    if (names.size === 0) break
  }
  return undefined
})

const checkPeer = Effect.fnUntraced(function* ({ diagnosis: { node }, peer, sources }: Examined, observer: Observer) {
  const { address, name } = peer
  if (name !== undefined || address === undefined || node === undefined || advertises(node, address)) return []
  // A host name that resolves to several nodes isn't a load balancer, so each of its addresses is checked by itself.
  const behind = yield* resolve(address)
  if (behind.some((each) => advertises(node, each))) return []
  // These are the addresses that a node dials. With WebSocket, it needs the host name for virtual hosts.
  const dialed = address.protocol === "tcp" || address.protocol === "tls" ? behind.slice(0, maxAddresses) : [address]
  for (const each of dialed) {
    const names = yield* twoNodesAt(observer, each)
    if (names === undefined) continue
    const seen = `${names.join(" and ")} both answered at ${Address.format(each)}`
    return [Findings.warning("peer", `${Peer.format(peer)} (${sources.join(", ")})`, "load_balancer", seen)]
  }
  return []
})

/** Warns of each address that is listed without a name, and at which different nodes answer. */
export const checkLoadBalancers = (
  examined: ReadonlyArray<Examined>,
  observer: Observer
): Effect.Effect<ReadonlyArray<Finding>> =>
  Effect.forEach(
    examined,
    (each) => Effect.timeoutOrElse(checkPeer(each, observer), { duration: timeout, orElse: () => Effect.succeed([]) }),
    { concurrency }
  ).pipe(Effect.map((findings) => findings.flat()))
