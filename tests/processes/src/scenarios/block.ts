import * as Effect from "effect/Effect"
import type { NodeProcess } from "../harness/nodeProcess.ts"
import { type Pair, pairs } from "../harness/histories.ts"
import { occurrences, unexpected } from "../report/rows.ts"
import { loopbackFleet, type Scenario } from "./scenario.ts"

/** Longer than the silence after which a node is suspected, and just shorter than the one after which it is down. */
const blockedMillis = 5_000

/** The time in which a false Down would appear. */
const watchMillis = 8_000

/** Blocks the event loop of a node. */
export const block: Scenario = {
  name: "block",
  about: "blocks an event loop for 5 s",
  run: Effect.fnUntraced(function* ({ isBrief, nodes, progress }) {
    const rounds = isBrief ? 1 : 3
    const fleet = yield* loopbackFleet(nodes)
    yield* fleet.form
    const allPairs: Array<Pair> = []
    const victims: Array<NodeProcess> = []
    for (let round = 0; round < rounds; round++) {
      progress(`round ${round + 1} of ${rounds}`)
      const victim = fleet.live[1 + round] as NodeProcess
      victims.push(victim)
      allPairs.push(...pairs(fleet.live, [victim]))
      yield* fleet.block(victim, blockedMillis)
      yield* fleet.mesh
      yield* Effect.sleep(watchMillis)
    }
    yield* fleet.flush
    const others = fleet.live.filter((member) => !victims.includes(member))
    return [
      occurrences("blocked node: Down about others", pairs(victims, others), /^Down/, 0),
      unexpected(
        "blocked node: histories other than Suspected, then Recovered or Down and Up",
        allPairs,
        /^Up Suspected (Recovered|Down:timeout Up)$/
      ),
      unexpected("other nodes: unexpected events", pairs(fleet.live, others), /^Up$/),
      occurrences("blocked node: Recovered at others (silent for less than 6 s)", allPairs, /^Recovered$/),
      occurrences("blocked node: Down at others (silent for 6 s, since it was idle before)", allPairs, /^Down/),
      occurrences("blocked node: Suspected about others", pairs(victims, others), /^Suspected/, 0)
    ]
  })
}
