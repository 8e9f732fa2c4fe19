/**
 * Counts what the node of the last release and those on Bun exchange with this build on Node.js, and the faults that hit Bun. The other
 * rules would also be content with a run in which those nodes never took part.
 */
import { type Id, slotOf } from "../history.ts"
import type { Court, Rule } from "./rule.ts"

export const guests = ({ count, world }: Court): Rule => {
  const groupOf = (id: Id): string | undefined => {
    const process = world.processes.get(id)
    if (process === undefined) return undefined
    return process.isRelease ? "last release" : process.isBun ? "Bun" : "host"
  }
  const countBetween = (what: string, from: Id, to: Id): void => {
    const [sender, receiver] = [groupOf(from), groupOf(to)]
    if (sender === undefined || receiver === undefined || sender === receiver) return
    if (receiver === "host") count(`${sender}: ${what} from it`)
    if (sender === "host") count(`${receiver}: ${what} to it`)
  }
  return {
    read: (line) => {
      if (line.is === "heard") for (const [from] of line.all) countBetween("messages", from, line.by)
      if (line.is === "delivered") for (const [, from] of line.all) countBetween("topics", from, line.by)
      if (line.is === "served") countBetween("calls", line.caller, line.by)
      if (line.is === "producing") countBetween("streamed calls", line.caller, line.by)
      if (line.is === "fault" && world.live.some(({ id, isBun }) => isBun && line.seats.includes(slotOf(id)))) {
        count(`Bun: hit by ${line.kind}`)
      }
    }
  }
}
