import * as Latch from "effect/Latch"
import { allChannels, type GateState } from "../../../protocol/wire/linkFrames.ts"
import { channels, isAppChannel } from "../../../protocol/wire/ownChannels.ts"
import { type AnyFiber, type Intake, isBusy } from "../channel/intakes.ts"
import type { Gates } from "./gates.ts"
import { closeReaders, Pace } from "./readerRule.ts"

/** No gate applies to the requests of calls, so one on their channel only asks the members for a round trip. */
const roundTrip = channels.requests

/** One wait for some readers, which are about to be stopped. */
export class Drain {
  readonly readers = new Map<Intake, Pace>()
  readonly ended = Latch.makeUnsafe()
  /** The fibers that wait. A reader among them doesn't count as busy, because it would be waiting for itself. */
  readonly callers = new Set<AnyFiber>()
  /** Further work that may need the readers. Each item counts until it is first found to have ended. */
  others: ReadonlyArray<() => boolean> = []
  /** When the drain gives up, in milliseconds. */
  deadline: number
  /** Whether the node is leaving, so that one gate covers all channels, including those that nothing reads. */
  readonly isLast: boolean
  /** Whether the readers are fibers of the app, which keep running until the finalizers before theirs have ended. */
  outlivesEnd = false
  readonly #gates: Gates

  constructor(gates: Gates, deadline: number, isLast: boolean) {
    this.#gates = gates
    this.deadline = deadline
    this.isLast = isLast
  }

  add(intakes: Iterable<Intake>): void {
    for (const intake of intakes) if (!this.readers.has(intake)) this.readers.set(intake, new Pace())
  }

  isBusy(intake: Intake): boolean {
    return isBusy(intake) && [...this.callers].every((caller) => isBusy(intake, caller))
  }

  /** Applies the rule to the readers. Returns whether any is busy. */
  decide(now: number, isWorking: boolean): boolean {
    for (const [intake, pace] of this.readers) {
      const running = [...intake.consumers()].reduce((sum, { runningListeners = 0 }) => sum + runningListeners, 0)
      pace.note({ isBusy: this.isBusy(intake), arrived: intake.arrived, waiting: intake.backlog, running }, now)
    }
    const paces = [...this.readers.values()]
    const hasWork = paces.some((pace) => pace.isBusy)
    if (hasWork) this.#gates.set(this, roundTrip, "paused")
    const isKnown = this.#gates.isAnswered(roundTrip, true)
    closeReaders(paces, { now, timeLeft: this.deadline - now, isWorking, isKnown })
    return hasWork
  }

  /**
   * Sets the gates, which stay open for the readers that aren't closed if `isNeeded`. Returns whether the readers have finished
   * everything that their senders have accepted.
   */
  steer(isNeeded: boolean): boolean {
    const gateOf = (intake: Intake, pace: Pace): string =>
      this.isLast && !pace.isClosed ? allChannels : intake.channel
    const wanted = new Map<string, GateState>()
    for (const [intake, pace] of this.readers) {
      // Broadcasts have left this node out by then, so its reader would miss some without a gap if the gate opened again.
      if (isAppChannel(intake.channel) && this.#gates.hasExpired(this, gateOf(intake, pace))) pace.isClosed = true
      const gate = gateOf(intake, pace)
      if (pace.isClosed) wanted.set(gate, "closed")
      else if (!wanted.has(gate)) wanted.set(gate, isNeeded ? "open" : "paused")
    }
    if (this.isLast && this.readers.size > 0) wanted.set(allChannels, isNeeded ? "open" : "paused")
    for (const [gate, state] of wanted) this.#gates.set(this, gate, state)
    const answered = new Set([...wanted.keys()].filter((gate) => this.#gates.isAnswered(gate)))
    let isFinished = !isNeeded && answered.size === wanted.size
    for (const [intake, pace] of this.readers) {
      const hasArrived = answered.has(gateOf(intake, pace)) && intake.isArriving !== true
      if (hasArrived && pace.isClosed) intake.hold?.(true)
      isFinished &&= hasArrived && !pace.isBusy
    }
    if (isFinished) for (const intake of this.readers.keys()) intake.hold?.(true)
    return isFinished
  }

  /** Whether a reader of this channel is closed. */
  hasClosed(channel: string): boolean {
    return [...this.readers].some(([intake, pace]) => pace.isClosed && intake.channel === channel)
  }
}
