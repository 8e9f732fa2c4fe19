import * as Address from "@gc/core/Address"
import type { Diagnosis, DiagnosisStep } from "@gc/core/Cluster"
import type { Observer } from "@gc/core/Observer"
import * as Peer from "@gc/core/Peer"
import * as Findings from "@gc/core/unstable/Findings"
import { withPortFix } from "@gc/core/unstable/Node"
import * as Effect from "effect/Effect"
import type { Finding } from "./finding.ts"
import type { Seen } from "../cluster/sources.ts"

/** The maximum number of peers to check. */
const maxPeers = 32

/** How many peers are checked at once. */
const concurrency = 8

/** A peer, with the sources that list it. */
export interface Listed {
  readonly peer: Peer.Peer
  readonly sources: ReadonlyArray<string>
}

/**
 * Returns a key for comparing addresses. It leaves out the protocol, so `tcp://` and `tls://` with the same port are
 * equal.
 */
export const addressKey = ({ host, path, port }: Address.Address): string => `${host} ${port} ${path}`

/** The peers of all sources, without duplicates: entries with the same host, port and path are one peer. */
export const listedBy = (seen: ReadonlyArray<Seen>): ReadonlyArray<Listed> => {
  const all = new Map<string, { peer: Peer.Peer; sources: Array<string> }>()
  for (const { peers = [], source } of seen) {
    for (const peer of peers) {
      const key = peer.address === undefined ? `name ${peer.name}` : addressKey(peer.address)
      const known = all.getOrInsert(key, { peer, sources: [] })
      if (known.peer.name === undefined) known.peer = peer
      if (!known.sources.includes(source)) known.sources.push(source)
    }
  }
  return [...all.values()]
}

/** Warns if this node advertises only loopback addresses, which peers on other machines cannot dial. */
export const checkLoopback = (
  own: ReadonlyArray<Address.Address>,
  peers: ReadonlyArray<Listed>
): ReadonlyArray<Finding> => {
  const [first] = own
  const isFar = peers.some(({ peer: { address } }) => address !== undefined && !Address.isLoopback(address))
  if (first === undefined || !own.every(Address.isLoopback) || !isFar) return []
  return [Findings.warning("advertise", Address.format(first), "loopback_advertised")]
}

/** The diagnosis of one peer. */
export interface Examined extends Listed {
  readonly diagnosis: Diagnosis
  readonly finding: Finding
}

/** The finding for a failed step. If an epmd listed the peer and nothing listens there, its registration is stale. */
const findingOf = (
  about: string,
  { detail, reason = "no_connection", remedy = "", step }: DiagnosisStep,
  sources: ReadonlyArray<string>
): Finding => {
  const epmd = sources.find((source) => source.startsWith("epmd"))
  if (reason === "refused" && epmd !== undefined) return Findings.failed("peer", about, "stale_registration", epmd)
  // The peer has too many observers, but may still admit a node.
  const status = reason === "too_many_peers" ? "warning" : "failed"
  return { step: "peer", about, status, reason, detail: `${step}: ${detail}`, remedy }
}

const since = (generation: number): string => new Date(generation).toISOString().replace(/\.\d+Z$/, "Z")

const examinePeer = Effect.fnUntraced(function* (
  { peer, sources }: Listed,
  observer: Observer,
  own: ReadonlyArray<Address.Address>
) {
  const about = `${Peer.format(peer)} (${sources.join(", ")})`
  const diagnosis = yield* observer.diagnose(peer)
  const { node, steps } = diagnosis
  const broken = steps.findLast((each) => !each.ok)
  if (diagnosis.ok || broken === undefined) {
    const answer =
      node === undefined
        ? "the peer responds"
        : `${node.name} responds, and has been up since ${since(node.generation)}`
    return { peer, sources, diagnosis, finding: Findings.ok("peer", about, answer) } satisfies Examined
  }
  const finding = findingOf(about, withPortFix(broken, peer.address, own), sources)
  return { peer, sources, diagnosis, finding } satisfies Examined
})

/** Formats a number of peers, such as `1 peer` or `2 peers`. */
export const peerCountText = (peers: number): string => `${peers} ${peers === 1 ? "peer" : "peers"}`

/**
 * Diagnoses every peer. `own` contains this node's addresses, and `node` is its name.
 */
export const examinePeers = <E, R>(options: {
  readonly peers: ReadonlyArray<Listed>
  readonly own: ReadonlyArray<Address.Address>
  readonly node: string | undefined
  readonly observer: Observer
  /**
   * Whether any source has answered. If none has, that has been reported already, so finding no peers isn't reported
   * again.
   */
  readonly answered: boolean
  readonly report: (finding: Finding) => Effect.Effect<void, E, R>
}): Effect.Effect<ReadonlyArray<Examined>, E, R> =>
  Effect.gen(function* () {
    const { node, observer, own, report } = options
    const ownKeys = new Set(own.map(addressKey))
    const isHere = ({ peer: { address } }: Listed): boolean => address !== undefined && ownKeys.has(addressKey(address))
    const isOwn = (each: Listed): boolean => {
      const { name } = each.peer
      return each.peer.address === undefined ? name === node : isHere(each) && (name === undefined || name === node)
    }
    for (const each of options.peers.filter((peer) => isOwn(peer) || isHere(peer))) {
      const about = `${Peer.format(each.peer)} (${each.sources.join(", ")})`
      yield* report(
        isOwn(each) || node === undefined
          ? Findings.ok("peer", about, "this peer is the node itself")
          : // Virtual machines behind NAT often all have one address, such as 10.0.2.15.
            Findings.failed("peer", about, "same_address")
      )
    }
    const others = options.peers.filter((each) => !isOwn(each) && !isHere(each))
    if (others.length === 0 && options.answered) {
      yield* report(Findings.warning("peer", "", "nobody_found"))
    }
    const examined = yield* Effect.forEach(
      others.slice(0, maxPeers),
      (each) => Effect.tap(examinePeer(each, observer, own), ({ finding }) => report(finding)),
      { concurrency }
    )
    if (others.length > maxPeers) {
      yield* report(
        Findings.skipped(
          "peer",
          "",
          `skipped another ${peerCountText(others.length - maxPeers)}, because doctor checks at most ${maxPeers}`
        )
      )
    }
    return examined
  })
