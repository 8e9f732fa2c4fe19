import type { Activity, Observer } from "@gc/core/Observer"
import type { Peer } from "@gc/core/Peer"
import type { PeerStatus } from "@gc/core/Cluster"
import * as Findings from "@gc/core/unstable/Findings"
import { isLost } from "@gc/core/unstable/Node"
import * as Effect from "effect/Effect"
import * as Result from "effect/Result"
import * as Stream from "effect/Stream"
import type { Finding } from "./finding.ts"
import { addressKey, type Examined, peerCountText } from "./peers.ts"
import { nameOf } from "../print/printPeerStatus.ts"

/** How long a lost member is pointed out, in milliseconds. After that, the member has most likely been replaced. */
const warnFor = 3_600_000

const maxNames = 10

const listNames = (peers: ReadonlyArray<PeerStatus>): string =>
  [...peers.slice(0, maxNames).map(nameOf), ...(peers.length > maxNames ? ["…"] : [])].join(", ")

/**
 * Whether a peer is a member that the node has lost in the last hour, and that wasn't replaced. Each new node that has
 * joined since a loss counts as the replacement of one member. The others share one warning, `members_lost`. If discovery has
 * dropped a member, the node only reports it for ten minutes.
 */
export const isRecentlyLost = (peer: PeerStatus, now: number): boolean =>
  isLost(peer)
    ? peer.isReplaced !== true && now - peer.since < warnFor
    : peer.isMissed === true && peer.state === "held"

/** One finding for the members that the node has recently lost, and one for those that were probably replaced. */
export const checkLost = (name: string, peers: ReadonlyArray<PeerStatus>, now: number): ReadonlyArray<Finding> => {
  const recent = peers.filter((peer) => isRecentlyLost(peer, now))
  const old = peers.filter((peer) => isLost(peer) && !isRecentlyLost(peer, now))
  const detail = `the node is still searching for members that it lost over an hour ago, or before others joined (${listNames(old)}), which only matters if they are running`
  return [
    ...(recent.length > 0 ? [Findings.warning("running", name, "members_lost", listNames(recent))] : []),
    ...(old.length > 0 ? [Findings.ok("running", name, detail)] : [])
  ]
}

/** The warnings in the report of the node `name`. The peers that it can't reach are left to `checkMissed`, which knows why. */
const warningsIn = (name: string, { contested, faults }: Activity): ReadonlyArray<Finding> => [
  ...contested.map((each) => Findings.warning("running", each, "name_conflict")),
  ...faults.flatMap(({ about, cause, count, detail }) => {
    const times = `${count} times in the last 10 minutes`
    if (cause === "keeps_restarting") return Findings.warning("running", about, cause, times)
    if (cause === "link_keeps_breaking")
      return Findings.warning("running", [name, about].toSorted().join(" and "), cause, times)
    const seen = detail === undefined ? `the log of ${name} has the error` : `${name} says: ${detail}`
    return cause === "source_failed" ? Findings.warning("running", about, cause, seen) : []
  })
]

/**
 * Asks the running node which faults keep recurring, and which names are taken twice. Discovery may only list one of
 * the two nodes, as epmd does.
 */
const checkActivity = (observer: Observer, name: string, asked: Peer): Effect.Effect<ReadonlyArray<Finding>> =>
  observer.observe(asked, { activity: true }).pipe(
    Stream.filter((event) => event._tag === "Activity"),
    Stream.take(1),
    Stream.flatMap((event) => Stream.fromIterable(warningsIn(name, event))),
    Stream.runCollect,
    Effect.timeout("5 seconds"),
    // `checkMissed` reports a node that doesn't answer.
    Effect.orElseSucceed(() => [])
  )

/** Queries the peers of the running node, which knows why some are missing. */
const checkMissed = (
  observer: Observer,
  name: string,
  asked: Peer,
  matters: (peer: PeerStatus) => boolean
): Effect.Effect<ReadonlyArray<Finding>> =>
  Effect.map(Effect.result(observer.peers(asked)), (answer) => {
    if (Result.isFailure(answer))
      return [Findings.skipped("running", name, `the node did not report its peers: ${answer.failure.detail}`)]
    const peers = answer.success.peers.filter(matters)
    const connected = peers.filter(({ state }) => state === "connected").length
    const missed = peers.flatMap((peer): ReadonlyArray<Finding> => {
      const { failure, state } = peer
      if (state === "connected" || failure === undefined || isLost(peer)) return []
      // A warning, because the step `peer` reports the same cause as a failure.
      const { detail, reason, remedy } = failure
      const about = nameOf(peer)
      return [
        {
          step: "running",
          about,
          status: "warning",
          reason,
          detail: `${name} cannot connect to this peer: ${detail}`,
          remedy
        }
      ]
    })
    return [
      Findings.ok("running", name, `the node is connected to ${peerCountText(connected)}`),
      ...missed,
      ...checkLost(name, peers, Date.now())
    ]
  })

/** Asks a running node what it knows: which of the peers that matter it is missing, and what else is wrong. */
export const queryRunningNode = (
  observer: Observer,
  name: string,
  asked: Peer,
  matters: (peer: PeerStatus) => boolean = () => true
): Effect.Effect<ReadonlyArray<Finding>> =>
  Effect.zipWith(
    checkMissed(observer, name, asked, matters),
    checkActivity(observer, name, asked),
    (missed, reported) => [...missed, ...reported]
  )

/**
 * Returns the warnings of the nodes that the doctor has reached. They leave out the peers that it has already found
 * fault with, and the checked node, which may not have started yet. `own` contains that node's keys from `addressKey`.
 */
export const queryReached = (
  observer: Observer,
  examined: ReadonlyArray<Examined>,
  own: ReadonlySet<string>,
  ownName: string | undefined
): Effect.Effect<ReadonlyArray<Finding>> => {
  const broken = examined.flatMap(({ diagnosis, peer }) => (diagnosis.ok ? [] : [peer]))
  const names = new Set([ownName, ...broken.map(({ name }) => name)])
  const keys = new Set([...own, ...broken.flatMap(({ address }) => (address === undefined ? [] : addressKey(address)))])
  const matters = ({ addresses, name }: PeerStatus): boolean =>
    (name === undefined || !names.has(name)) && !addresses.some((each) => keys.has(addressKey(each)))
  const ask = ({ diagnosis: { node, ok: isReached }, peer }: Examined) =>
    isReached && node !== undefined ? queryRunningNode(observer, node.name, peer, matters) : Effect.succeed([])
  return Effect.map(Effect.forEach(examined, ask, { concurrency: 8 }), (all) =>
    all.flat().filter(({ status }) => status === "warning")
  )
}
