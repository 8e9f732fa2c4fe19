import * as Effect from "effect/Effect"
import type { NodeProcess } from "../harness/nodeProcess.ts"
import { allSaw, delays, type Pair, pairs } from "../harness/histories.ts"
import { times, unexpected } from "../report/rows.ts"
import { loopbackFleet, type Scenario, slotOf } from "./scenario.ts"

/** Sends SIGTERM to one node after the other, and restarts each. */
export const term: Scenario = {
  name: "term",
  about: "sends SIGTERM to one node after the other",
  run: Effect.fnUntraced(function* ({ isBrief, nodes, progress }) {
    const rounds = isBrief ? 1 : 5
    const fleet = yield* loopbackFleet(nodes)
    yield* fleet.form
    const samples: Array<number> = []
    const allPairs: Array<Pair> = []
    const leavers: Array<NodeProcess> = []
    for (let round = 0; round < rounds; round++) {
      progress(`round ${round + 1} of ${rounds}`)
      const leaver = fleet.live[(round * 3 + 1) % nodes] as NodeProcess
      const slot = slotOf(fleet, leaver)
      const [successor] = yield* fleet.prepare([slot])
      leavers.push(leaver)
      const at = yield* fleet.terminate(leaver)
      const observed = pairs(fleet.live, [leaver])
      yield* fleet.waitUntil(() => allSaw(observed, "Left", at), 15_000)
      samples.push(...delays(observed, "Left", at))
      allPairs.push(...observed)
      yield* fleet.expect("a process to end", () => leaver.outcome !== undefined)
      fleet.join(successor as NodeProcess, slot)
      yield* fleet.mesh
    }
    yield* fleet.flush
    const stayed = fleet.joined.filter((member) => !leavers.includes(member))
    return [
      times("SIGTERM, until Left at each other node", samples, allPairs.length, { p99: 250 }),
      unexpected("leaving nodes: histories other than Left", allPairs, /^Up Updated Left$/),
      unexpected("other nodes: unexpected events", pairs(fleet.joined, stayed), /^(Up)?$/)
    ]
  })
}
