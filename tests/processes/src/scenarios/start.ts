import { now } from "@gc/harness/clock"
import * as Effect from "effect/Effect"
import type { NodeFleet } from "../harness/fleet.ts"
import { pairs } from "../harness/histories.ts"
import { amount, occurrences, type Row, times } from "../report/rows.ts"
import { loopbackFleet, type Scenario } from "./scenario.ts"

/** The bound of a full mesh, in milliseconds. */
const meshBound = (nodes: number): number => (nodes <= 50 ? 5_000 : 15_000)

/** Starts all nodes at once, and measures the time until the full mesh. */
const startTogether = Effect.fnUntraced(function* (fleet: NodeFleet) {
  const began = yield* fleet.start
  yield* fleet.mesh
  yield* fleet.flush
  yield* fleet.readUsage(fleet.live)
  const { live } = fleet
  const all = pairs(live, live)
  const ups = all.map(({ observer, subject }) => (observer.history(subject)[0]?.at ?? now()) - began)
  const handshakes = live.reduce((sum, { usage }) => sum + (usage?.handshakes ?? 0), 0)
  const rows: ReadonlyArray<Row> = [
    times(`${live.length} nodes: start, until each is Up at each other`, ups, all.length, {
      max: meshBound(live.length)
    }),
    amount(`${live.length} nodes: handshakes per pair`, handshakes / (all.length / 2), "", 1.3),
    occurrences(`${live.length} nodes: Down`, all, /^Down/, 0),
    occurrences(`${live.length} nodes: Suspected`, all, /^Suspected/)
  ]
  return rows
})

export const start: Scenario = {
  name: "start",
  about: "starts N nodes at the same moment, and 50",
  run: Effect.fnUntraced(function* ({ nodes, progress }) {
    const rows: Array<Row> = []
    for (const size of new Set([nodes, 50])) {
      progress(`${size} nodes`)
      rows.push(...(yield* Effect.scoped(Effect.flatMap(loopbackFleet(size), startTogether))))
    }
    return rows
  })
}
