/**
 * Packet loss between processes in network namespaces. The clusters run at once, with five nodes each. `npm run processes` does the same
 * with ten nodes.
 */
import { assert, describe, it, type TestContext } from "@effect/vitest"
import { unavailable } from "@gc/harness/network"
import type { HarnessError } from "@gc/harness/slots"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { historyOf } from "../src/harness/histories.ts"
import { blackhole } from "../src/scenarios/blackhole.ts"
import { loss20, loss5 } from "../src/scenarios/loss.ts"
import { oneWay } from "../src/scenarios/oneWay.ts"
import { playQuick } from "../src/scenarios/quick.ts"
import { assertMostWithin, assertScenario } from "./assertions.ts"

const nodes = 5

/** Skips a test on machines without network namespaces, with the reason. */
const inNamespaces =
  (play: Effect.Effect<void, HarnessError, Scope.Scope>) =>
  (context: TestContext): Effect.Effect<void, HarnessError, Scope.Scope> =>
    Effect.flatMap(unavailable, (reason) => (reason === undefined ? play : Effect.sync(() => context.skip(reason))))

describe.concurrent("a cluster of processes that loses packets", () => {
  for (const scenario of [blackhole, oneWay, loss5, loss20]) {
    it.live(`sees exactly the right events when a scenario ${scenario.about}`, inNamespaces(assertScenario(scenario)))
  }

  it.live(
    "declares a vanished machine down by the quick detector's TCP probes, but not a suspended process",
    inNamespaces(
      Effect.gen(function* () {
        const { gone, silences, pauses, undisturbed } = yield* playQuick(nodes, () => {})
        assert.strictEqual(pauses.byKnocks, 0)
        assert.isAbove(silences.byKnocks, 0)
        assertMostWithin(silences.delaysOf(gone), silences.observers, 6_600)
        for (const pair of undisturbed) assert.notMatch(historyOf(pair), /Down|Left/)
      })
    )
  )
})
