import { now } from "@gc/harness/clock"
import * as Effect from "effect/Effect"
import { allSaw, delays, type Pair, pairs } from "../harness/histories.ts"
import { times, unexpected } from "../report/rows.ts"
import { bothWays, formed, reconnectTimes } from "./network.ts"
import { type Scenario, slotOf } from "./scenario.ts"

/** Drops all packets of a node for a while, then those of another. */
export const blackhole: Scenario = {
  name: "blackhole",
  about: "drops all packets of one node in both directions, and heals it",
  namespaces: true,
  run: Effect.fnUntraced(function* ({ isBrief, nodes, progress }) {
    const { fleet, network } = yield* formed(nodes)
    const [downs, backs]: [Array<number>, Array<number>] = [[], []]
    const allPairs: Array<Pair> = []
    const victims = fleet.live.slice(1, isBrief ? 2 : 3)
    for (const victim of victims) {
      const observed = pairs(fleet.live, [victim])
      progress(`cut ${victim.name}`)
      const cut = now()
      yield* network.cut(slotOf(fleet, victim))
      yield* fleet.waitUntil(() => allSaw(bothWays(observed), "Down", cut), 30_000)
      downs.push(...delays(observed, "Down", cut))
      allPairs.push(...observed)
      progress(`heal ${victim.name}`)
      const healed = now()
      yield* network.heal(slotOf(fleet, victim))
      backs.push(...(yield* reconnectTimes(fleet, healed, bothWays(observed))))
    }
    const spared = fleet.live.filter((member) => !victims.includes(member))
    return [
      times("cut, until Down at each other node", downs, allPairs.length, { p99: 6_600 }),
      unexpected(
        "cut node: histories other than one Down, one Up",
        bothWays(pairs(spared, victims)),
        /^Up Suspected Down:timeout Up$/
      ),
      unexpected("other nodes: unexpected events", pairs(spared, spared), /^Up$/),
      times("healed, until all are alive", backs, 2 * allPairs.length, { p50: 10_000, p99: 35_000 })
    ]
  })
}
