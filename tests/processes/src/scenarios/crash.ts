import * as Effect from "effect/Effect"
import { allSaw, delays, pairs } from "../harness/histories.ts"
import { times, unexpected } from "../report/rows.ts"
import { loopbackFleet, type Scenario } from "./scenario.ts"

/** Kills 30 % of the nodes at once. */
export const crash: Scenario = {
  name: "crash",
  about: "kills 30 % of the nodes at once",
  run: Effect.fnUntraced(function* ({ nodes }) {
    const fleet = yield* loopbackFleet(nodes)
    yield* fleet.form
    const victims = fleet.live.slice(1, 1 + Math.round(nodes * 0.3))
    const [at = 0] = yield* Effect.forEach(victims, fleet.kill)
    const survivors = fleet.live
    const allPairs = pairs(survivors, victims)
    yield* fleet.waitUntil(() => allSaw(allPairs, "Down", at), 15_000)
    yield* fleet.flush
    return [
      times("SIGKILL, until Down of each at each survivor", delays(allPairs, "Down", at), allPairs.length, {
        p99: 6_600
      }),
      unexpected("killed nodes: histories other than one Down", allPairs, /^Up (Suspected )?Down:(closed|timeout)$/),
      unexpected("survivors: unexpected events", pairs(survivors, survivors), /^Up$/)
    ]
  })
}
