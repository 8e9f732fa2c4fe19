/** Shared parts of the scenarios with a single discovery source, without a static list and without peer exchange. */
import type { HarnessError } from "@gc/harness/slots"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import type { NodeFleet } from "../harness/fleet.ts"
import type { NodeProcess } from "../harness/nodeProcess.ts"
import { type Pair, pairs, sees } from "../harness/histories.ts"
import { type Row, times, unexpected } from "../report/rows.ts"
import { bothWays } from "./network.ts"

/** The number of nodes that find each other. */
export const groupSize = 3

/** The time from the last node that listens to the last `Up`. */
export const meshTime = ({ live }: NodeFleet): number => {
  const listening = Math.max(...live.map(({ listeningAt }) => listeningAt ?? Infinity))
  const ups = pairs(live, live).map(({ observer, subject }) => observer.history(subject)[0]?.at ?? Infinity)
  return Math.max(0, Math.max(...ups) - listening)
}

/** Starts the nodes one by one, each half a second after the mesh of those before it. */
const oneByOne = Effect.fnUntraced(function* (fleet: NodeFleet) {
  const loaded = yield* fleet.prepare(fleet.slots)
  for (const [index, slot] of fleet.slots.entries()) {
    if (index > 0) yield* Effect.sleep(500)
    fleet.join(loaded[index] as NodeProcess, slot)
    yield* fleet.mesh
  }
})

const ways = {
  "one after the other": oneByOne,
  "all at once": (fleet: NodeFleet) => fleet.form
}

/** Starts fleets, one after the other and in both ways, and measures how long each takes to form a mesh. `bounds` are in milliseconds. */
export const meshes = Effect.fnUntraced(function* (
  runs: number,
  fleet: Effect.Effect<NodeFleet, HarnessError, Scope.Scope>,
  bounds: Readonly<Record<keyof typeof ways, number>>,
  progress: (text: string) => void
) {
  const rows: Array<Row> = []
  const events: Array<Row> = []
  for (const [way, form] of Object.entries(ways)) {
    const samples: Array<number> = []
    for (let run = 1; run <= runs; run++) {
      progress(`${way}, run ${run} of ${runs}`)
      const formed = Effect.tap(fleet, (each) => Effect.andThen(form(each), each.flush))
      yield* Effect.scoped(
        Effect.map(formed, (each) => {
          samples.push(meshTime(each))
          events.push(unexpected("histories other than one Up", pairs(each.live, each.live), /^Up$/))
        })
      )
    }
    const max = bounds[way as keyof typeof ways]
    rows.push(times(`started ${way}: last of ${groupSize} nodes listens, until the full mesh`, samples, runs, { max }))
  }
  return [...rows, ...merged(events)] as ReadonlyArray<Row>
})

/** Merges the rows of all runs. Each run makes its own, since the events of a fleet that leaves do not count. */
export const merged = (rows: ReadonlyArray<Row>): ReadonlyArray<Row> =>
  rows.slice(0, 1).map((row) => ({
    ...row,
    value: rows.reduce((sum, { value = 0 }) => sum + value, 0),
    ok: rows.every(({ ok }) => ok),
    notes: rows.flatMap(({ notes }) => notes)
  }))

/** The node of the last slot, and its pairs with all others, in both directions. */
export const newcomer = (fleet: NodeFleet): { readonly fourth: NodeProcess; readonly ways: ReadonlyArray<Pair> } => {
  const fourth = fleet.live.at(-1) as NodeProcess
  return { fourth, ways: bothWays(pairs(fleet.live.slice(0, -1), [fourth])) }
}

/** Waits until the newcomer and the others see each other, and returns the time that each of them took. */
export const joinTimes = Effect.fnUntraced(function* (fleet: NodeFleet, ways: ReadonlyArray<Pair>, since: number) {
  yield* fleet.waitUntil(() => ways.every(({ observer, subject }) => sees(observer, subject)), 60_000)
  yield* fleet.flush
  return ways
    .flatMap(({ observer, subject }) => (observer.history(subject)[0]?.at ?? Infinity) - since)
    .filter(Number.isFinite)
})
