import { now } from "@gc/harness/clock"
import * as Effect from "effect/Effect"
import { occurrences, times, unexpected } from "../report/rows.ts"
import type { NodeProcess } from "../harness/nodeProcess.ts"
import { pairs } from "../harness/histories.ts"
import { formed, relinked } from "./network.ts"
import { type Scenario, slotOf } from "./scenario.ts"

const rounds = 3

/** Resets all connections of a node at once, as a proxy does when it restarts. */
export const sever: Scenario = {
  name: "sever",
  about: "resets all connections of a live node at once",
  namespaces: true,
  run: Effect.fnUntraced(function* ({ nodes, progress }) {
    const { fleet, network } = yield* formed(nodes)
    const { live } = fleet
    const samples: Array<number> = []
    for (let round = 0; round < rounds; round++) {
      const victim = live[1 + round] as NodeProcess
      progress(`round ${round + 1} of ${rounds}`)
      const cut = now()
      yield* network.sever(slotOf(fleet, victim))
      const linkedAt = yield* relinked(fleet, victim, cut)
      if (linkedAt !== undefined) samples.push(linkedAt - cut)
      yield* fleet.mesh
    }
    yield* fleet.flush
    return [
      times("reset, until the last new link", samples, rounds, { max: 1_000 }),
      occurrences("Down anywhere", pairs(live, live), /^Down/, 0),
      unexpected(
        "histories other than Up, or Suspected and Recovered",
        pairs(live, live),
        /^Up( Suspected Recovered)*$/
      ),
      occurrences("Suspected", pairs(live, live), /^Suspected/)
    ]
  })
}
