import { testedReleases, type Release, since, unpackReleased } from "@gc/harness/released"
import { HarnessError, loopbackSlots, type Slot } from "@gc/harness/slots"
import * as Effect from "effect/Effect"
import { type NodeFleet, makeFleet } from "../harness/fleet.ts"
import type { NodeProcess } from "../harness/nodeProcess.ts"
import { pairs, sees } from "../harness/histories.ts"
import { amount, times, unexpected } from "../report/rows.ts"
import { bothWays } from "./network.ts"
import { restartAll } from "./rolling.ts"
import type { Scenario } from "./scenario.ts"

/** Enough channels that a node of this commit reclaims channel numbers where it can (GC/1 section 4.4). */
const channels = 1_000

/** A host name of digits alone, which one container in 280 has. Nodes of the first release cannot read it. */
const digits = "482915730264"

/** The time in which neighbours learn of a new member, and a second. */
const settleMillis = 6_000

/** Starts released nodes at these slots, of each release in turn. */
export const startReleased = (fleet: NodeFleet, slots: ReadonlyArray<Slot>, releases = testedReleases) =>
  Effect.forEach(
    releases,
    (release, first) => {
      const own = slots.filter((_, index) => index % releases.length === first)
      const unpacked = Effect.tryPromise({
        try: () => unpackReleased(release),
        catch: (error) => new HarnessError({ what: (error as Error).message })
      })
      return Effect.andThen(unpacked, fleet.startAt(own, release))
    },
    { concurrency: "unbounded", discard: true }
  )

/** The number of links that some nodes have dialed to others. */
const linksDialed = (from: ReadonlyArray<NodeProcess>, to: ReadonlyArray<Slot>): number =>
  from
    .flatMap(({ usage }) => to.map(({ host, port }) => usage?.dialedLinks[`${host}:${port}`] ?? 0))
    .reduce((sum, links) => sum + links, 0)

/**
 * Upgrades a cluster with nodes of all releases one by one. After half of them, all nodes broadcast on many channels, and a node joins
 * whose name the first release cannot read.
 */
export const upgradeAll = Effect.fnUntraced(function* (nodes: number, progress: (text: string) => void) {
  const [last, ...slots] = (yield* loopbackSlots(nodes + 1)) as [Slot, ...Array<Slot>]
  const numbered = { ...last, name: `n0@${digits}` }
  const fleet = yield* makeFleet(slots)
  yield* startReleased(fleet, slots)
  yield* fleet.mesh
  const half = Math.ceil(nodes / 2)
  const first = yield* restartAll(fleet, "Left", progress, slots.slice(0, half))

  const [upgraded, released] = [fleet.live.slice(0, half), fleet.live.slice(half)]
  // Links to the newcomer are left out: if both ends dial at the same time, they make two and keep one.
  const linksOfReleased = Effect.map(
    fleet.readUsage([...upgraded, ...released]),
    () => linksDialed(released, slots) + linksDialed(upgraded, slots.slice(half))
  )
  const links = yield* linksOfReleased
  if (links < upgraded.length * released.length) {
    return yield* new HarnessError({ what: `counted only ${links} links of released nodes` })
  }
  progress(`broadcasts on ${channels} channels`)
  yield* fleet.openChannels(channels)
  // One upgraded and one released node send at a time. All at once would starve a node on two cores until it is rightly suspected.
  const turns = upgraded.map((node, index) => [node, ...released.slice(index, index + 1)])
  for (const word of ["hello", "again"]) for (const senders of turns) yield* fleet.broadcast(word, senders)
  progress(`${numbered.name} joins`)
  const [newcomer] = (yield* fleet.prepare([numbered])) as [NodeProcess]
  fleet.join(newcomer, numbered)
  const isKnown = (members: ReadonlyArray<NodeProcess>) =>
    bothWays(pairs([newcomer], members)).every(({ observer, subject }) => sees(observer, subject))
  yield* fleet.expect(`${numbered.name} at the upgraded nodes`, () => isKnown(upgraded))
  yield* Effect.sleep(settleMillis)
  const lost = (yield* linksOfReleased) - links
  // More channels than the links to nodes of the first release have room for: they get new links.
  yield* fleet.openChannels(100)
  yield* fleet.broadcast("more", upgraded)

  const second = yield* restartAll(fleet, "Left", progress, slots.slice(half))
  yield* fleet.expect(`${numbered.name} at all`, () => isKnown(fleet.live))
  yield* fleet.flush
  return {
    fleet,
    lost,
    old: [...first.old, ...second.old],
    next: [...first.next, ...second.next],
    ups: [...first.ups, ...second.ups]
  }
})

/** Upgrades a running cluster from the releases to this commit. */
export const upgrade: Scenario = {
  name: "upgrade",
  about: `restarts nodes of ${testedReleases.join(", ")} one after the other as nodes of this commit, under broadcasts of all`,
  run: Effect.fnUntraced(function* ({ nodes, progress }) {
    const { fleet, lost, next, old, ups } = yield* upgradeAll(nodes, progress)
    return [
      times("new incarnation listens, until Up", ups, next.length, { p99: 1_500 }),
      unexpected("old incarnation: histories other than Left", old, /^Up Left$/),
      amount("links lost between nodes of different commits", lost, "", 0),
      unexpected("live nodes: unexpected events", pairs(fleet.joined, fleet.live), /^(Up)?$/)
    ]
  })
}

/** The releases whose nodes watch each other in a ring once the cluster is large. */
const releasesWithRing = since("0.0.3")

/**
 * Upgrades a cluster of a release one by one. Discovery lists only the first node, so the others depend on peer exchange. The
 * seed is upgraded halfway, after all nodes have broadcast, so that new nodes join through a seed of each version.
 */
export const upgradeBySeed = Effect.fnUntraced(function* (
  nodes: number,
  release: Release,
  progress: (text: string) => void
) {
  const fleet = yield* makeFleet(yield* loopbackSlots(nodes))
  const [seed, ...others] = fleet.slots as [Slot, ...Array<Slot>]
  fleet.listed = [seed]
  yield* startReleased(fleet, fleet.slots, [release])
  yield* fleet.mesh
  const half = Math.floor(nodes / 2)
  const first = yield* restartAll(fleet, "Left", progress, others.slice(0, half))
  yield* fleet.openChannels(1)
  yield* fleet.broadcast("hello")
  const second = yield* restartAll(fleet, "Left", progress, [seed, ...others.slice(half)])
  return {
    fleet,
    old: [...first.old, ...second.old],
    next: [...first.next, ...second.next],
    ups: [...first.ups, ...second.ups]
  }
})

/** Upgrades a cluster that is large enough for the ring, and whose nodes find each other by a seed. */
export const upgradeSeed: Scenario = {
  name: "upgrade-seed",
  about: `restarts 20 nodes of ${releasesWithRing.join(", then of ")} that know only one seed as nodes of this commit, one after the other`,
  nodes: 20,
  run: Effect.fnUntraced(function* ({ nodes, progress }) {
    const passes = yield* Effect.forEach(releasesWithRing, (release) =>
      Effect.scoped(
        Effect.map(upgradeBySeed(nodes, release, progress), ({ fleet, next, old, ups }) => {
          return [
            times(`${release}: new incarnation listens, until Up`, ups, next.length, {}),
            unexpected(`${release}: old incarnation: histories other than Left`, old, /^Up Left$/),
            unexpected(`${release}: live nodes: unexpected events`, pairs(fleet.joined, fleet.live), /^(Up)?$/)
          ]
        })
      )
    )
    return passes.flat()
  })
}
