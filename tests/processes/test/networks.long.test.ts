/**
 * Packet loss between processes in network namespaces. The clusters run at once, with five nodes each. `npm run processes` does the same
 * with ten nodes, and for longer.
 */
import { assert, describe, it, type TestContext } from "@effect/vitest"
import { now } from "@gc/harness/clock"
import { unavailable } from "@gc/harness/network"
import type { HarnessError } from "@gc/harness/slots"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import type { NodeProcess } from "../src/harness/nodeProcess.ts"
import { allSaw, delays, pairs, sees, historyOf } from "../src/harness/histories.ts"
import { bothWays, formed, reconnectTimes } from "../src/scenarios/network.ts"
import { playQuick } from "../src/scenarios/quick.ts"
import { slotOf } from "../src/scenarios/scenario.ts"
import { assertHistories, assertMostWithin } from "./assertions.ts"

const nodes = 5

/** The time in which a false Down would appear: the silence after which a member is down, and a second. */
const watchMillis = 7_000

/** Skips a test on machines without network namespaces, with the reason. */
const inNamespaces =
  (play: Effect.Effect<void, HarnessError, Scope.Scope>) =>
  (context: TestContext): Effect.Effect<void, HarnessError, Scope.Scope> =>
    Effect.flatMap(unavailable, (reason) => (reason === undefined ? play : Effect.sync(() => context.skip(reason))))

describe.concurrent("a cluster of processes that loses packets", () => {
  it.live(
    "reports Down on both sides when one node is cut off, and Up after the network heals",
    inNamespaces(
      Effect.gen(function* () {
        const { fleet, network } = yield* formed(nodes)
        const [victim, ...others] = fleet.live as [NodeProcess, ...Array<NodeProcess>]
        const observed = pairs(others, [victim])
        const apart = bothWays(observed)
        const cut = now()
        yield* network.cut(slotOf(fleet, victim))
        yield* fleet.expect("Down on both sides", () => allSaw(apart, "Down", cut), 30_000)
        const healed = now()
        yield* network.heal(slotOf(fleet, victim))
        const backs = yield* reconnectTimes(fleet, healed, apart)
        assertHistories(apart, /^Up Suspected Down:timeout Up$/)
        assertHistories(pairs(others, others), /^Up$/)
        assertMostWithin(delays(observed, "Down", cut), observed.length, 6_600)
        assertMostWithin(backs, apart.length, 35_000)
      })
    )
  )

  it.live(
    "reports Unreachable, and never Down, when packets between two nodes are lost in one direction",
    inNamespaces(
      Effect.gen(function* () {
        const { fleet, network } = yield* formed(nodes)
        const [from, to] = fleet.live as [NodeProcess, NodeProcess, ...Array<NodeProcess>]
        const both = bothWays([{ observer: from, subject: to }])
        const cut = now()
        yield* network.oneWay(slotOf(fleet, from), slotOf(fleet, to))
        yield* fleet.expect("Unreachable at both", () => allSaw(both, "Unreachable", cut), 30_000)
        yield* Effect.sleep(watchMillis)
        const healed = now()
        yield* network.heal(slotOf(fleet, to))
        const backs = yield* reconnectTimes(fleet, healed, both)
        assertHistories(both, /^Up Suspected Unreachable Reachable$/)
        const rest = pairs(fleet.live, fleet.live).filter(
          ({ observer, subject }) => ![from, to].includes(observer) || ![from, to].includes(subject)
        )
        assertHistories(rest, /^Up$/)
        assertMostWithin(delays(both, "Unreachable", cut), 2, 8_000)
        assertMostWithin(backs, 2, 35_000)
      })
    )
  )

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

  for (const [percent, bound] of [
    [5, 7_000],
    [20, 10_000]
  ] as const) {
    it.live(
      `declares a killed node down, but no live one, when ${percent} % of all packets are lost at random`,
      inNamespaces(
        Effect.gen(function* () {
          const { fleet, network } = yield* formed(nodes)
          yield* network.lose(percent / 100)
          yield* Effect.sleep(watchMillis)
          yield* fleet.flush
          for (const pair of pairs(fleet.live, fleet.live)) assert.notMatch(historyOf(pair), /Down|Left/)
          const [victim, ...survivors] = fleet.live as [NodeProcess, ...Array<NodeProcess>]
          const observed = pairs(survivors, [victim])
          const cut = now()
          yield* network.cut(slotOf(fleet, victim))
          yield* fleet.kill(victim)
          yield* fleet.expect("Down at every survivor", () => allSaw(observed, "Down", cut), 30_000)
          yield* fleet.flush
          assertHistories(observed, /^Up .*Down:timeout$/)
          assertMostWithin(delays(observed, "Down", cut), observed.length, bound)
          for (const pair of pairs(survivors, survivors)) assert.notMatch(historyOf(pair), /Down|Left/)
          for (const { observer, subject } of observed) assert.isFalse(sees(observer, subject))
        })
      )
    )
  }
})
