/**
 * Processes on loopback that pause and continue. The clusters run at once, with five nodes each. `npm run processes` does the same with
 * ten nodes.
 */
import { describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import type { NodeProcess } from "../src/harness/nodeProcess.ts"
import { pairs } from "../src/harness/histories.ts"
import { loopbackFleet } from "../src/scenarios/scenario.ts"
import { assertHistories } from "./assertions.ts"

const nodes = 5

/** The time in which a false Down would appear: the silence after which a member is down, and a second. */
const watchMillis = 7_000

const formed = Effect.tap(loopbackFleet(nodes), (fleet) => fleet.form)

describe.concurrent("a cluster with paused nodes", () => {
  it.live("sees a node again whose event loop was blocked for 5 s; that node suspects no other", () =>
    Effect.gen(function* () {
      const fleet = yield* formed
      const [victim, ...others] = fleet.live as [NodeProcess, ...Array<NodeProcess>]
      yield* fleet.block(victim, 5_000)
      yield* fleet.mesh
      yield* Effect.sleep(watchMillis)
      yield* fleet.flush
      assertHistories(pairs([victim], others), /^Up$/)
      // The last heartbeat may have been a second old: then the node was silent for 6 s.
      assertHistories(pairs(others, [victim]), /^Up Suspected (Recovered|Down:timeout Up)$/)
      assertHistories(pairs(others, others), /^Up$/)
    })
  )

  it.live("sees Suspected and Recovered, but no Down, of a node that was stopped for 4 s", () =>
    Effect.gen(function* () {
      const fleet = yield* formed
      const [victim, ...others] = fleet.live as [NodeProcess, ...Array<NodeProcess>]
      yield* fleet.freeze(victim)
      yield* Effect.sleep(4_000)
      yield* fleet.thaw(victim)
      yield* Effect.sleep(watchMillis)
      yield* fleet.mesh
      yield* fleet.flush
      assertHistories(pairs(others, [victim]), /^Up Suspected Recovered$/)
      assertHistories(pairs([victim], others), /^Up$/)
      assertHistories(pairs(others, others), /^Up$/)
    })
  )

  it.live("sees no event when all nodes were stopped for 8 s", () =>
    Effect.gen(function* () {
      const fleet = yield* formed
      const { live } = fleet
      yield* Effect.forEach(live, fleet.freeze, { discard: true })
      yield* Effect.sleep(8_000)
      yield* Effect.forEach(live, fleet.thaw, { discard: true })
      yield* Effect.sleep(watchMillis)
      yield* fleet.flush
      assertHistories(pairs(live, live), /^Up$/)
    })
  )
})
