import { now } from "@gc/harness/clock"
import { makeNetwork } from "@gc/harness/network"
import type { Slot } from "@gc/harness/slots"
import * as Effect from "effect/Effect"
import { makeFleet } from "../harness/fleet.ts"
import { allSaw, delays, pairs } from "../harness/histories.ts"
import type { NodeProcess } from "../harness/nodeProcess.ts"
import { amount, times, unexpected } from "../report/rows.ts"
import { type Scenario, slotOf } from "./scenario.ts"

/** The time in which a node tests the addresses of the members that have dialed it. */
const settleMillis = 2_500

/** The time in which a node updates its metrics. */
const metricsMillis = 500

/**
 * Stops two nodes until they are down, one of them behind a firewall. Then one machine is gone, while another node is
 * stopped with a full backlog. Needs five nodes, so that three remain to report.
 */
export const playQuick = Effect.fnUntraced(function* (nodes: number, progress: (text: string) => void) {
  const network = yield* makeNetwork(Math.max(5, nodes))
  const fleet = yield* makeFleet(network.slots)
  fleet.detector = "quick"
  yield* network.firewall(network.slots[0] as Slot)
  yield* fleet.form
  const [firewalled, stopped, gone] = fleet.live as [NodeProcess, NodeProcess, NodeProcess]

  /** Waits until all others have seen `Down` of two nodes, and returns those pairs and the verdicts by knocks so far. */
  const untilDown = Effect.fnUntraced(function* (victims: ReadonlyArray<NodeProcess>, since: number) {
    const others = fleet.live.filter((member) => !victims.includes(member))
    yield* fleet.expect("Down at all others", () => allSaw(pairs(others, victims), "Down", since), 30_000)
    yield* Effect.sleep(metricsMillis)
    yield* fleet.readUsage(others)
    return {
      delaysOf: (victim: NodeProcess) => delays(pairs(others, [victim]), "Down", since),
      observers: others.length,
      byKnocks: others.reduce((sum, { usage }) => sum + (usage?.gone ?? 0), 0)
    }
  })

  yield* Effect.sleep(settleMillis)
  progress("stop two nodes")
  const stoppedAt = yield* fleet.freeze(stopped)
  yield* fleet.freeze(firewalled)
  const pauses = yield* untilDown([stopped, firewalled], stoppedAt)
  yield* fleet.thaw(stopped)
  yield* fleet.thaw(firewalled)
  const spared = fleet.live.slice(2)
  yield* fleet.expect("Up of both", () => allSaw(pairs(spared, [stopped, firewalled]), "Up", stoppedAt))
  yield* fleet.mesh

  yield* Effect.sleep(settleMillis)
  progress("cut one node, and stop another with a full backlog")
  yield* network.cut(slotOf(fleet, gone))
  const cutAt = now()
  yield* fleet.kill(gone)
  yield* fleet.freeze(stopped)
  yield* network.fillBacklog(slotOf(fleet, stopped))
  const silences = yield* untilDown([gone, stopped], cutAt)
  const thawedAt = yield* fleet.thaw(stopped)
  const bystanders = fleet.live.slice(2)
  yield* fleet.expect("Up after the full backlog", () => allSaw(pairs(bystanders, [stopped]), "Up", thawedAt))
  return { pauses, silences, firewalled, stopped, gone, undisturbed: pairs(bystanders, bystanders) }
})

/** The faults that the detector `quick` has to tell apart. */
export const quick: Scenario = {
  name: "quick",
  about: "the detector quick: SIGSTOP, also behind a firewall and with a full backlog, and a machine that is gone",
  namespaces: true,
  run: Effect.fnUntraced(function* ({ nodes, progress }) {
    const { firewalled, gone, silences, pauses, stopped, undisturbed } = yield* playQuick(nodes, progress)
    return [
      times("machine gone, until Down", silences.delaysOf(gone), silences.observers, { p99: 4_500 }),
      times("SIGSTOP, until Down", pauses.delaysOf(stopped), pauses.observers, { p99: 6_600 }),
      times("SIGSTOP behind a firewall, until Down", pauses.delaysOf(firewalled), pauses.observers, { p99: 6_600 }),
      amount("these two: Down by unanswered knocks", pauses.byKnocks, "", 0),
      times("SIGSTOP with a full backlog, until Down", silences.delaysOf(stopped), silences.observers, { p99: 6_600 }),
      unexpected("other nodes: unexpected events", undisturbed, /^Up$/)
    ]
  })
}
