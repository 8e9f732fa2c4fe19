/** The real events of a run: the processes, their pauses and the faults. The rules judge by them. */
import { type FaultKind, type Id, type Line, pulseInterval, slotOf } from "../history.ts"

/** The time after which faults, pauses and ended processes are forgotten, in milliseconds. */
const memory = 900_000

interface Span {
  readonly from: number
  to: number
}

export interface Fault extends Span {
  readonly kind: FaultKind
  readonly seats: ReadonlyArray<string>
  readonly how?: string
}

interface Lag extends Span {
  readonly millis: number
  /** The part of it for which a busy node blocked its event loop on purpose. */
  readonly blocked: number
  readonly isBySignal: boolean
  /** Whether the pulse before it reported a lag too. */
  readonly continues: boolean
}

export interface Process {
  readonly id: Id
  readonly isBun: boolean
  readonly isRelease: boolean
  /** Whether it runs streams, socket.io, the job and entities. */
  readonly isFull: boolean
  /** Whether it runs calls and presence. */
  readonly hasServices: boolean
  signal?: "SIGKILL" | "SIGTERM"
  signalledAt?: number
  endedAt?: number
  pulsedAt: number
  /** Whether its last pulse reported a lag. */
  isLagging: boolean
  lags: Array<Lag>
  /** The members that it sees as alive, with the time since when. */
  readonly alive: Map<Id, number>
  /** All members that it sees. */
  readonly members: Set<Id>
  /** The last span in which each peer was missing from its members. It begins at `-Infinity` before the first `Up`. */
  readonly absences: Map<Id, Span>
}

const networkKinds: ReadonlySet<FaultKind> = new Set(["isolate", "partition", "cut", "one-way", "loss", "delay"])

export class World {
  readonly processes = new Map<Id, Process>()
  #faults: ReadonlyArray<Fault> = []

  get live(): ReadonlyArray<Process> {
    return [...this.processes.values()].filter(({ endedAt }) => endedAt === undefined)
  }

  /** The other live processes. */
  peersOf(process: Process): ReadonlyArray<Process> {
    return this.live.filter((peer) => peer !== process)
  }

  /** Whether a process can no longer act. */
  isDead(id: Id): boolean {
    const process = this.processes.get(id)
    return process === undefined || process.endedAt !== undefined || process.signal === "SIGKILL"
  }

  /** The time for which a process stood still, by its own pulses that touch a span. The blocks are those of a busy node. */
  lag(id: Id, from: number, to: number, part: "all" | "without SIGSTOP" | "without blocks" = "all"): number {
    return (this.processes.get(id)?.lags ?? [])
      .filter((lag) => lag.to >= from && lag.from <= to && (part !== "without SIGSTOP" || !lag.isBySignal))
      .reduce((sum, { blocked, millis }) => sum + Math.max(0, millis - (part === "without blocks" ? blocked : 0)), 0)
  }

  /** The longest pause of a process that touches a span. Lags in consecutive pulses count as one pause. */
  longestPause(id: Id, from: number, to: number): number {
    let [longest, current] = [0, 0]
    for (const lag of this.processes.get(id)?.lags ?? []) {
      if (lag.to < from || lag.from > to) continue
      current = (lag.continues ? current : 0) + lag.millis
      longest = Math.max(longest, current)
    }
    return longest
  }

  /** The last span in which a peer was missing from the members of an observer. */
  absence(observer: Id, peer: Id): Span {
    return this.processes.get(observer)?.absences.get(peer) ?? { from: -Infinity, to: Infinity }
  }

  faults(from: number, to: number): ReadonlyArray<Fault> {
    return this.#faults.filter((fault) => fault.to >= from && fault.from <= to)
  }

  networkFaults(from: number, to: number): ReadonlyArray<Fault> {
    return this.faults(from, to).filter(({ kind }) => networkKinds.has(kind))
  }

  /** Whether all processes have reported their pauses up to a time. */
  isKnownUntil(at: number): boolean {
    return this.live.every(({ pulsedAt }) => pulsedAt > at)
  }

  read(line: Line): void {
    const { at } = line
    if (line.is === "fault") this.#faults = [...this.#faults, { ...line, from: at, to: Infinity }]
    if (line.is === "healed") this.#heal(at)
    if (line.is === "started") {
      const { by: id, isBun = false, kind } = line
      const traits = { isBun, isFull: kind === "full", isRelease: kind === "released", hasServices: kind !== "plain" }
      const views = { alive: new Map(), members: new Set<Id>(), absences: new Map() }
      this.processes.set(id, { id, ...traits, pulsedAt: at, isLagging: false, lags: [], ...views })
    }
    const process = "by" in line ? this.processes.get(line.by) : undefined
    if (process === undefined) return
    if (line.is === "signal") {
      process.signal = line.signal
      process.signalledAt ??= at
    }
    if (line.is === "pulse") this.#pulse(process, at, line.lag, line.blocked)
    if (line.is === "ended") {
      // A killed process cannot report its last pause.
      this.#pulse(process, at, at - process.pulsedAt - pulseInterval)
      process.endedAt = at
    }
    if (line.is === "seen" && line.tag !== "NameConflict") {
      if (["Up", "Recovered", "Reachable"].includes(line.tag)) process.alive.set(line.peer, at)
      else process.alive.delete(line.peer)
      if (line.tag === "Down" || line.tag === "Left") {
        if (process.members.delete(line.peer)) process.absences.set(line.peer, { from: at, to: Infinity })
      } else if (!process.members.has(line.peer)) {
        process.members.add(line.peer)
        process.absences.set(line.peer, { ...this.absence(process.id, line.peer), to: at })
      }
    }
  }

  #pulse(process: Process, to: number, millis: number, blocked = 0): void {
    const { isLagging: continues, pulsedAt: from } = process
    process.isLagging = millis > 0
    process.pulsedAt = to
    if (millis <= 0) return
    const isBySignal = this.faults(from, to).some(
      ({ kind, seats }) => (kind === "stop" || kind === "pauses") && seats.includes(slotOf(process.id))
    )
    process.lags.push({ from, to, millis, blocked, continues, isBySignal: isBySignal && millis >= pulseInterval })
  }

  #heal(at: number): void {
    for (const fault of this.#faults) fault.to = Math.min(fault.to, at)
    this.#faults = this.faults(at - memory, at)
    for (const process of this.processes.values()) {
      process.lags = process.lags.filter(({ to }) => to > at - memory)
      if ((process.endedAt ?? at) < at - memory) this.processes.delete(process.id)
    }
  }
}
