import * as Effect from "effect/Effect"
import { loopbackFleet, type Scenario, slotOf } from "./scenario.ts"
import { allSaw, delays, type Pair, pairs } from "../harness/histories.ts"
import { times, unexpected } from "../report/rows.ts"
import type { NodeProcess } from "../harness/nodeProcess.ts"

/** Kills one node after the other, and restarts each. */
export const kill: Scenario = {
  name: "kill",
  about: "kills one node after the other",
  run: Effect.fnUntraced(function* ({ isBrief, nodes, progress }) {
    const rounds = isBrief ? 1 : 5
    const fleet = yield* loopbackFleet(nodes)
    yield* fleet.form
    const samples: Array<number> = []
    const allPairs: Array<Pair> = []
    const formerSelves: Array<Pair> = []
    const victims: Array<NodeProcess> = []
    for (let round = 0; round < rounds; round++) {
      progress(`round ${round + 1} of ${rounds}`)
      const victim = fleet.live[(round * 3 + 1) % nodes] as NodeProcess
      const slot = slotOf(fleet, victim)
      const [successor] = yield* fleet.prepare([slot])
      victims.push(victim)
      const at = yield* fleet.kill(victim)
      const observed = pairs(fleet.live, [victim])
      yield* fleet.waitUntil(() => allSaw(observed, "Down", at), 15_000)
      samples.push(...delays(observed, "Down", at))
      allPairs.push(...observed)
      formerSelves.push({ observer: successor as NodeProcess, subject: victim })
      fleet.join(successor as NodeProcess, slot)
      yield* fleet.mesh
    }
    yield* fleet.flush
    const spared = fleet.joined.filter((member) => !victims.includes(member))
    return [
      times("SIGKILL, until Down at each survivor", samples, allPairs.length, { p50: 50, p99: 1_000 }),
      unexpected("killed nodes: histories other than one Down (closed)", allPairs, /^Up (Suspected )?Down:closed$/),
      unexpected("restarted nodes: events about their former selves", formerSelves, /^$/),
      unexpected("other nodes: unexpected events", pairs(fleet.joined, spared), /^(Up)?$/)
    ]
  })
}
