/** Messages arrive at most once, in the order of their sender. After the faults, they arrive. */
import type { Id, Medium } from "../history.ts"
import { type Court, perProcess, type Rule } from "./rule.ts"

export const messages =
  (over: Medium) =>
  ({ check, count, world }: Court): Rule => {
    const stateOf = perProcess(world, () => ({ sent: 0, sentWhenHealed: 0, heard: new Map<Id, number>() }))
    const takesPart = ({ isFull }: { readonly isFull: boolean }) => over === "channel" || isFull
    return {
      read: (line) => {
        if (line.is === "sent" && line.over === over) stateOf(line.by).sent = line.n
        if (line.is === "healed") {
          for (const state of world.live.map(({ id }) => stateOf(id))) {
            state.sentWhenHealed = state.sent
            for (const id of state.heard.keys()) if (!world.processes.has(id)) state.heard.delete(id)
          }
        }
        if (line.is !== "heard" || line.over !== over) return
        const { heard } = stateOf(line.by)
        count(`messages by ${over}`, line.all.length)
        for (const [from, n] of line.all) {
          const last = heard.get(from) ?? 0
          const { sent } = stateOf(from)
          check(
            n > last && n <= sent,
            line.at,
            `${over}: ${line.by} heard ${n} of ${from} after ${last}, of ${sent} sent`
          )
          heard.set(from, Math.max(n, last))
        }
      },
      lacksAt: (process) =>
        world
          .peersOf(process)
          .filter((peer) => takesPart(peer) && takesPart(process))
          .filter(({ id }) => (stateOf(process.id).heard.get(id) ?? 0) <= stateOf(id).sentWhenHealed)
          .map(({ id }) => `a message of ${id} by ${over}`)
    }
  }
