/** Faults of processes on loopback. The events must match exactly, and their times the outer bounds of GC/1 section 8. */
import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import { loopbackFleet, slotOf } from "../src/scenarios/scenario.ts"
import { allSaw, delays, pairs, historyOf } from "../src/harness/histories.ts"
import type { NodeProcess } from "../src/harness/nodeProcess.ts"
import { assertHistories, assertWithin } from "./assertions.ts"

const nodes = 4

const formed = Effect.tap(loopbackFleet(nodes), (fleet) => fleet.form)

describe("a cluster of processes", () => {
  it.live("sees one Down of a killed node, and one Up of its new incarnation", () =>
    Effect.gen(function* () {
      const fleet = yield* formed
      const [victim, ...survivors] = fleet.live as [NodeProcess, ...Array<NodeProcess>]
      const slot = slotOf(fleet, victim)
      const [successor] = (yield* fleet.prepare([slot])) as [NodeProcess]
      const observed = pairs(survivors, [victim])

      const at = yield* fleet.kill(victim)
      yield* fleet.expect("Down at every survivor", () => allSaw(observed, "Down", at))
      fleet.join(successor, slot)
      yield* fleet.mesh
      yield* fleet.flush

      assertHistories(observed, /^Up (Suspected )?Down:closed$/)
      assertHistories(pairs(survivors, survivors), /^Up$/)
      assertHistories(pairs(survivors, [successor]), /^Up$/)
      assertHistories(pairs([successor], survivors), /^Up$/)
      assert.strictEqual(historyOf({ observer: successor, subject: victim }), "")
      assertWithin(delays(observed, "Down", at), observed.length, 1_000)
    })
  )

  it.live("sees one Down of a stopped node and one Up when it continues; that node declares no other node down", () =>
    Effect.gen(function* () {
      const fleet = yield* formed
      const [victim, ...others] = fleet.live as [NodeProcess, ...Array<NodeProcess>]
      const observed = pairs(others, [victim])

      const stopped = yield* fleet.freeze(victim)
      yield* fleet.expect("Down at every other", () => allSaw(observed, "Down", stopped))
      const resumed = yield* fleet.thaw(victim)
      yield* fleet.expect("Up at every other", () => allSaw(observed, "Up", resumed))
      yield* fleet.mesh
      yield* fleet.flush

      assertHistories(observed, /^Up Suspected Down:timeout Up$/)
      assertHistories(pairs([victim], others), /^Up( Suspected Recovered)?$/)
      assertHistories(pairs(others, others), /^Up$/)
      assertWithin(delays(observed, "Down", stopped), observed.length, 6_600)
      assertWithin(delays(observed, "Up", resumed), observed.length, 2_000)
    })
  )

  it.live("sees Left, and never Suspected, of a node that gets SIGTERM", () =>
    Effect.gen(function* () {
      const fleet = yield* formed
      const [leaver, ...others] = fleet.live as [NodeProcess, ...Array<NodeProcess>]
      const observed = pairs(others, [leaver])

      const at = yield* fleet.terminate(leaver)
      yield* fleet.expect("Left at every other", () => allSaw(observed, "Left", at))
      yield* fleet.expect("the process to end", () => leaver.outcome !== undefined)
      yield* fleet.flush

      assertHistories(observed, /^Up Left$/)
      assertHistories(pairs([leaver], others), /^Up$/)
      assertHistories(pairs(others, others), /^Up$/)
      assertWithin(delays(observed, "Left", at), observed.length, 250)
    })
  )
})
