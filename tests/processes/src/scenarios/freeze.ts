import { now } from "@gc/harness/clock"
import * as Effect from "effect/Effect"
import type { NodeProcess } from "../harness/nodeProcess.ts"
import { allSaw, delays, type Pair, pairs } from "../harness/histories.ts"
import { occurrences, times, unexpected } from "../report/rows.ts"
import { loopbackFleet, type Scenario } from "./scenario.ts"

/** The time in which a false Down would appear: the allowed silence, and the time without verdicts after a pause. */
const watchMillis = 10_000

/** Stops nodes until all others have declared them down, and continues them. */
export const freeze: Scenario = {
  name: "freeze",
  about: "stops a node until it is down at all others, and then continues it",
  run: Effect.fnUntraced(function* ({ isBrief, nodes, progress }) {
    // The minimum time that each node is stopped. It continues when all others have seen `Down`.
    const holds = isBrief ? [0] : [0, 30_000]
    const fleet = yield* loopbackFleet(nodes)
    yield* fleet.form
    const downs: Array<number> = []
    const ups: Array<number> = []
    const allPairs: Array<Pair> = []
    const victims: Array<NodeProcess> = []
    for (const [index, hold] of holds.entries()) {
      const victim = fleet.live[1 + index] as NodeProcess
      victims.push(victim)
      const observed = pairs(fleet.live, [victim])
      progress(`stop ${index + 1} of ${holds.length}`)
      const stopped = yield* fleet.freeze(victim)
      yield* fleet.waitUntil(() => allSaw(observed, "Down", stopped), 30_000)
      yield* Effect.sleep(Math.max(0, stopped + hold - now()))
      const resumed = yield* fleet.thaw(victim)
      yield* fleet.waitUntil(() => allSaw(observed, "Up", resumed), 60_000)
      downs.push(...delays(observed, "Down", stopped))
      ups.push(...delays(observed, "Up", resumed))
      allPairs.push(...observed)
      yield* fleet.mesh
      progress("watching")
      yield* Effect.sleep(watchMillis)
    }
    yield* fleet.flush
    const others = fleet.live.filter((member) => !victims.includes(member))
    return [
      times("SIGSTOP, until Down at each other node", downs, allPairs.length, { p99: 6_600 }),
      times("SIGCONT, until Up at each other node", ups, allPairs.length, { p99: 2_000 }),
      unexpected("stopped nodes: histories other than one Down, one Up", allPairs, /^Up Suspected Down:timeout Up$/),
      occurrences("stopped nodes: Down about others", pairs(victims, others), /^Down/, 0),
      unexpected(
        "stopped nodes: histories of others without a recovery",
        pairs(victims, others),
        /^Up( Suspected Recovered)?$/
      ),
      unexpected("other nodes: unexpected events", pairs(others, others), /^Up$/),
      occurrences("stopped nodes: Suspected about others", pairs(victims, others), /^Suspected/)
    ]
  })
}
