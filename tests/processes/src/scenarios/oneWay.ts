import { now } from "@gc/harness/clock"
import * as Effect from "effect/Effect"
import type { NodeProcess } from "../harness/nodeProcess.ts"
import { allSaw, delays, type Pair, pairs } from "../harness/histories.ts"
import { occurrences, times, unexpected } from "../report/rows.ts"
import { bothWays, formed, reconnectTimes } from "./network.ts"
import { briefWatchMillis, type Scenario, slotOf } from "./scenario.ts"

/** The time in which a false Down would appear after both nodes have noticed the loss. */
const watchMillis = 15_000

/** Drops the packets from one node to another for a while, then those between two others. */
export const oneWay: Scenario = {
  name: "one-way",
  about: "drops all packets from one node to another, but none in the other direction; then heals them",
  namespaces: true,
  run: Effect.fnUntraced(function* ({ isBrief, nodes, progress }) {
    const { fleet, network } = yield* formed(nodes)
    const [unreachable, backs]: [Array<number>, Array<number>] = [[], []]
    const apart: Array<Pair> = []
    const { live } = fleet
    const links = [
      [live[0], live[1]],
      [live[3], live[2]]
    ] as ReadonlyArray<readonly [NodeProcess, NodeProcess]>
    for (const [from, to] of isBrief ? links.slice(0, 1) : links) {
      const both = bothWays([{ observer: from, subject: to }])
      progress(`drop packets from ${from.name} to ${to.name}`)
      const cut = now()
      yield* network.oneWay(slotOf(fleet, from), slotOf(fleet, to))
      yield* fleet.waitUntil(() => allSaw(both, "Unreachable", cut), 30_000)
      unreachable.push(...delays(both, "Unreachable", cut))
      yield* Effect.sleep(isBrief ? briefWatchMillis : watchMillis)
      apart.push(...both)
      const healed = now()
      yield* network.heal(slotOf(fleet, to))
      backs.push(...(yield* reconnectTimes(fleet, healed, both)))
    }
    const others = pairs(live, live).filter(
      ({ observer, subject }) => !apart.some((each) => each.observer === observer && each.subject === subject)
    )
    return [
      times("first loss, until Unreachable at both", unreachable, apart.length, { max: 8_000 }),
      occurrences("Down anywhere", pairs(live, live), /^Down/, 0),
      unexpected(
        "the two nodes: histories other than Unreachable, Reachable",
        apart,
        /^Up Suspected Unreachable Reachable$/
      ),
      unexpected("other nodes: unexpected events", others, /^Up$/),
      times("healed, until Reachable at both", backs, apart.length, { p99: 35_000 })
    ]
  })
}
