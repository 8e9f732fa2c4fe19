import * as Effect from "effect/Effect"
import type { NodeFleet } from "../harness/fleet.ts"
import type { NodeProcess } from "../harness/nodeProcess.ts"
import { allSaw, type Pair, pairs, sawAt } from "../harness/histories.ts"
import { amount, times, unexpected } from "../report/rows.ts"
import { loopbackFleet, type Scenario, slotOf } from "./scenario.ts"

/** The results of a rolling restart. */
interface Pass {
  readonly old: Array<Pair>
  readonly next: Array<Pair>
  readonly ups: Array<number>
  /** The number of observers that saw the new incarnation before the end of the old one. */
  disorder: number
}

/** Restarts the nodes of these slots at their addresses, each after the full mesh of the last restart. */
export const restartAll = Effect.fnUntraced(function* (
  fleet: NodeFleet,
  end: "Down" | "Left",
  progress: (text: string) => void,
  slots = fleet.slots
) {
  const pass: Pass = { old: [], next: [], ups: [], disorder: 0 }
  for (const [index, slot] of slots.entries()) {
    progress(`restart ${index + 1} of ${slots.length}`)
    const [successor] = (yield* fleet.prepare([slot])) as [NodeProcess]
    const old = fleet.live.find((member) => slotOf(fleet, member) === slot) as NodeProcess
    yield* end === "Down" ? fleet.kill(old) : fleet.terminate(old)
    yield* fleet.expect("a process to end", () => old.outcome !== undefined)
    const others = fleet.live
    fleet.join(successor, slot)
    yield* fleet.expect("a node to listen", () => successor.listeningAt !== undefined)
    const [before, after] = [pairs(others, [old]), pairs(others, [successor])]
    yield* fleet.waitUntil(() => allSaw(before, end, 0) && allSaw(after, "Up", 0), 30_000)
    for (const observer of others) {
      const ended = sawAt({ observer, subject: old }, end, 0)
      const up = sawAt({ observer, subject: successor }, "Up", 0)
      if (up !== undefined) pass.ups.push(Math.max(0, up - (successor.listeningAt ?? 0)))
      if (up !== undefined && !(ended !== undefined && ended <= up)) pass.disorder++
    }
    pass.old.push(...before)
    pass.next.push(...after)
    yield* fleet.mesh
  }
  yield* fleet.flush
  return pass
})

/** Restarts all nodes one after the other, first with SIGKILL and then with SIGTERM. */
export const rolling: Scenario = {
  name: "rolling",
  about: "restarts each node at its address, with SIGKILL and then with SIGTERM",
  run: Effect.fnUntraced(function* ({ nodes, progress }) {
    const fleet = yield* loopbackFleet(nodes)
    yield* fleet.form
    const killed = yield* restartAll(fleet, "Down", (text) => progress(`SIGKILL, ${text}`))
    const left = yield* restartAll(fleet, "Left", (text) => progress(`SIGTERM, ${text}`))
    const restarted = /^Up (Suspected )?Down:(closed|restarted)$/
    return [
      times("SIGKILL: new incarnation listens, until Up", killed.ups, killed.next.length, { p99: 1_500 }),
      unexpected("SIGKILL: old incarnation: histories other than one Down", killed.old, restarted),
      times("SIGTERM: new incarnation listens, until Up", left.ups, left.next.length, { p99: 1_500 }),
      unexpected("SIGTERM: old incarnation: histories other than Left", left.old, /^Up Updated Left$/),
      amount("new incarnations that were Up before the end of the old one", killed.disorder + left.disorder, "", 0),
      unexpected("live nodes: unexpected events", pairs(fleet.joined, fleet.live), /^(Up)?$/)
    ]
  })
}
