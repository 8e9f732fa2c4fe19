import { type Id, type Line, slotOf } from "../history.ts"
import type { Process, World } from "./world.ts"

/** The time for which a fault or a pause may have effects, in milliseconds: `downAfter`, and a retransmission of TCP. */
export const aftermath = 15_000

/** The lag from which a process counts as one that stood still, in milliseconds. */
export const longPause = 2_000

/**
 * A shorter pause must never cause a `Down`, whatever happens to the other nodes. It is `downAfter` minus 1.5 heartbeats, less the 100 ms
 * by which a process may underestimate its pause.
 */
export const bearablePause = 4_400

/** The time without network that the detector must bear, in milliseconds. */
const bearableOutage = 3_000

/** Whether the faults of the network in a span can make one of two processes look dead to the other. Loss and a slow line alone cannot. */
export const canSeparate = (world: World, pair: readonly [Id, Id], from: number, to: number): boolean => {
  const faults = world.networkFaults(from, to)
  // Witnesses make up for one bad link, and retransmissions for a short outage, unless they have trouble themselves.
  const haveTrouble = (ids: Iterable<Id>, part: "all" | "without blocks"): boolean =>
    faults.length > 1 || [...ids].some((id) => world.lag(id, from, to, part) >= longPause)
  return faults.some((fault) => {
    const { kind, seats } = fault
    const hits = pair.filter((id) => seats.includes(slotOf(id))).length
    if (kind === "cut" || kind === "one-way") return hits === 2 && haveTrouble(world.processes.keys(), "without blocks")
    if (kind === "delay") return fault.how === "overloaded" && hits === 1
    const isLong = Math.min(fault.to, to) - fault.from > bearableOutage
    return (kind === "isolate" || kind === "partition") && hits === 1 && (isLong || haveTrouble(pair, "all"))
  })
}

/** The facts and functions that rules use. */
export interface Court {
  readonly world: World
  readonly count: (what: string, amount?: number) => void
  /** Counts a check, and a violation unless it holds. */
  readonly check: (holds: boolean, at: number, violation: string) => void
  /** Does a check once all processes have reported their pauses up to `at`. */
  readonly checkLater: (holds: () => boolean, at: number, violation: string) => void
}

export interface Rule {
  readonly read: (line: Line) => void
  /** The signs of recovery that are missing at a process. */
  readonly lacksAt?: (process: Process) => ReadonlyArray<string>
  /** Those that are missing in the cluster as a whole. */
  readonly lacks?: () => ReadonlyArray<string>
}

/** The state of a rule about each process. It is forgotten with the process. */
export const perProcess = <State>({ processes }: World, initial: () => State): ((id: Id) => State) => {
  const states = new WeakMap<Process, State>()
  return (id) => {
    const process = processes.get(id)
    if (process === undefined) return initial()
    if (!states.has(process)) states.set(process, initial())
    return states.get(process) as State
  }
}
