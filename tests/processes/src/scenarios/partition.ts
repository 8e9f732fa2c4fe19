import { now } from "@gc/harness/clock"
import * as Effect from "effect/Effect"
import { allSaw, delays, pairs } from "../harness/histories.ts"
import { times, unexpected } from "../report/rows.ts"
import { bothWays, formed, reconnectTimes } from "./network.ts"
import { type Scenario, slotOf } from "./scenario.ts"

const apartMillis = 60_000

/** Separates two halves of a cluster for a while. */
export const partition: Scenario = {
  name: "partition",
  about: "drops all packets between two halves for 60 s, and heals them",
  namespaces: true,
  run: Effect.fnUntraced(function* ({ nodes, progress }) {
    const { fleet, network } = yield* formed(nodes)
    const { live } = fleet
    const [left, right] = [live.slice(0, nodes / 2), live.slice(nodes / 2)]
    const slots = (half: typeof live) => half.map((member) => slotOf(fleet, member))
    const across = bothWays(pairs(left, right))
    progress(`separated for ${apartMillis / 1_000} s`)
    const cut = now()
    yield* network.part(slots(left), slots(right))
    yield* fleet.waitUntil(() => allSaw(across, "Down", cut), 30_000)
    const downs = delays(across, "Down", cut)
    yield* Effect.sleep(Math.max(0, cut + apartMillis - now()))
    progress("healed")
    const healed = now()
    yield* Effect.forEach(fleet.slots, network.heal, { discard: true })
    const backs = yield* reconnectTimes(fleet, healed, across)
    return [
      times("cut, until Down of the other half", downs, across.length, { p99: 6_600 }),
      unexpected("other half: histories other than one Down, one Up", across, /^Up Suspected Down:timeout Up$/),
      unexpected("same half: unexpected events", [...pairs(left, left), ...pairs(right, right)], /^Up$/),
      times("healed, until all are alive", backs, across.length, { p50: 10_000, p99: 35_000 })
    ]
  })
}
