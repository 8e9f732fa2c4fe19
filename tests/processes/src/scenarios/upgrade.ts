import { lastRelease, unpackReleased } from "@gc/harness/lastRelease"
import { HarnessError, loopbackSlots, type Slot } from "@gc/harness/slots"
import * as Effect from "effect/Effect"
import { type NodeFleet, makeFleet } from "../harness/fleet.ts"
import type { NodeProcess } from "../harness/nodeProcess.ts"
import { pairs } from "../harness/histories.ts"
import { amount, times, unexpected } from "../report/rows.ts"
import { restartAll } from "./rolling.ts"
import type { Scenario } from "./scenario.ts"

/** Enough channels that a node has to reclaim channel numbers (GC/1 section 4.4). */
const channels = 1_000

/** Starts nodes of the last release at these slots. */
export const startReleased = (fleet: NodeFleet, slots: ReadonlyArray<Slot>) =>
  Effect.andThen(
    Effect.tryPromise({ try: unpackReleased, catch: (error) => new HarnessError({ what: (error as Error).message }) }),
    fleet.startAt(slots, "released")
  )

/** The number of links that some nodes have dialed to others. */
const linksDialed = (from: ReadonlyArray<NodeProcess>, to: ReadonlyArray<Slot>): number =>
  from
    .flatMap(({ usage }) => to.map(({ host, port }) => usage?.dialedLinks[`${host}:${port}`] ?? 0))
    .reduce((sum, links) => sum + links, 0)

/** Upgrades the nodes of the last release one by one. After half of them, all nodes broadcast on many channels. */
export const upgradeAll = Effect.fnUntraced(function* (nodes: number, progress: (text: string) => void) {
  const slots = yield* loopbackSlots(nodes)
  const fleet = yield* makeFleet(slots)
  yield* startReleased(fleet, slots)
  yield* fleet.mesh
  const half = Math.ceil(nodes / 2)
  const first = yield* restartAll(fleet, "Left", progress, slots.slice(0, half))

  const [upgraded, released] = [fleet.live.slice(0, half), fleet.live.slice(half)]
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
  const lost = (yield* linksOfReleased) - links

  const second = yield* restartAll(fleet, "Left", progress, slots.slice(half))
  yield* fleet.flush
  return {
    fleet,
    lost,
    old: [...first.old, ...second.old],
    next: [...first.next, ...second.next],
    ups: [...first.ups, ...second.ups]
  }
})

/** Upgrades a running cluster from the last release to this commit. */
export const upgrade: Scenario = {
  name: "upgrade",
  about: `restarts nodes of ${lastRelease.version} one after the other as nodes of this commit, under broadcasts of all`,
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
