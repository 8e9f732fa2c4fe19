import { now } from "@gc/harness/clock"
import * as Effect from "effect/Effect"
import type { NodeProcess } from "../harness/nodeProcess.ts"
import { allSaw, delays, pairs } from "../harness/histories.ts"
import { occurrences, times, unexpected } from "../report/rows.ts"
import { formed } from "./network.ts"
import { briefWatchMillis, type RunContext, type Scenario, slotOf } from "./scenario.ts"

const runLoss = (share: number, downBound: number) =>
  Effect.fnUntraced(function* ({ isBrief, nodes, progress }: RunContext) {
    // The time with packet loss before a node is killed.
    const lossyMillis = isBrief ? briefWatchMillis : 60_000
    const { fleet, network } = yield* formed(nodes)
    yield* network.lose(share)
    progress(`${lossyMillis / 1_000} s of loss`)
    yield* Effect.sleep(lossyMillis)
    yield* fleet.flush
    const all = pairs(fleet.live, fleet.live)
    const lossy = [
      occurrences(`false Down in ${lossyMillis / 1_000} s`, all, /^(Down|Left)/, 0),
      occurrences("Suspected", all, /^Suspected/),
      occurrences("Unreachable", all, /^Unreachable/)
    ]
    const [killed, silenced, ...survivors] = fleet.live as [NodeProcess, NodeProcess, ...Array<NodeProcess>]
    progress("SIGKILL")
    const ofKilled = pairs(survivors, [killed])
    const killedAt = yield* fleet.kill(killed)
    yield* fleet.waitUntil(() => allSaw(ofKilled, "Down", killedAt), 40_000)
    progress("SIGKILL without a packet")
    const ofSilenced = pairs(survivors, [silenced])
    const cut = now()
    yield* network.cut(slotOf(fleet, silenced))
    yield* fleet.kill(silenced)
    yield* fleet.waitUntil(() => allSaw(ofSilenced, "Down", cut), 40_000)
    yield* fleet.flush
    const bound = { p99: downBound }
    return [
      ...lossy,
      times("SIGKILL, until Down at each survivor", delays(ofKilled, "Down", killedAt), ofKilled.length, bound),
      times("SIGKILL without a packet, until Down", delays(ofSilenced, "Down", cut), ofSilenced.length, bound),
      unexpected("killed without a packet: histories that end without a timeout", ofSilenced, /^Up .*Down:timeout$/),
      occurrences("false Down among the survivors", pairs(survivors, survivors), /^(Down|Left)/, 0)
    ]
  })

export const loss5: Scenario = {
  name: "loss-5",
  about: "drops 5 % of all packets; then kills a node, and another one without its packets",
  namespaces: true,
  run: runLoss(0.05, 7_000)
}

export const loss20: Scenario = {
  name: "loss-20",
  about: "drops 20 % of all packets; then kills a node, and another one without its packets",
  namespaces: true,
  run: runLoss(0.2, 10_000)
}
