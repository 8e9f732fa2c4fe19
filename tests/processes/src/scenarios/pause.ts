import * as Effect from "effect/Effect"
import { pairs } from "../harness/histories.ts"
import { occurrences, unexpected } from "../report/rows.ts"
import { loopbackFleet, type Scenario } from "./scenario.ts"

/** Longer than the silence after which a member is down. */
const pausedMillis = 10_000

/** The time in which a false Down would appear. */
const watchMillis = 10_000

/** Stops all nodes at once, as on a laptop that sleeps or a virtual machine that migrates. */
export const pause: Scenario = {
  name: "pause",
  about: "stops all nodes at once for 10 s, and continues them one after the other",
  run: Effect.fnUntraced(function* ({ isBrief, nodes, progress }) {
    const rounds = isBrief ? 1 : 2
    const fleet = yield* loopbackFleet(nodes)
    yield* fleet.form
    const { live } = fleet
    for (let round = 0; round < rounds; round++) {
      progress(`round ${round + 1} of ${rounds}`)
      yield* Effect.forEach(live, fleet.freeze, { discard: true })
      yield* Effect.sleep(pausedMillis)
      yield* Effect.forEach(live, fleet.thaw, { discard: true })
      yield* Effect.sleep(watchMillis)
    }
    yield* fleet.mesh
    yield* fleet.flush
    return [
      occurrences("Down anywhere", pairs(live, live), /^Down/, 0),
      occurrences("Suspected", pairs(live, live), /^Suspected/, 0),
      unexpected("unexpected events", pairs(live, live), /^Up$/)
    ]
  })
}
