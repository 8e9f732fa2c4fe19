import * as Latch from "effect/Latch"
import { allChannels } from "../../../protocol/wire/linkFrames.ts"
import { isAppChannel, roundTripChannel } from "../../../protocol/wire/ownChannels.ts"
import { type AnyFiber, type Intake, isBusy } from "../channel/intakes.ts"
import { type Facts, type Kind, type Need, needOf } from "./gateRule.ts"
import type { Gates } from "./gates.ts"
import { closeReaders, Pace } from "./readerRule.ts"

/** One wait for some readers, which are about to be stopped. */
export class Drain {
  readonly readers = new Map<Intake, Pace>()
  readonly ended = Latch.makeUnsafe()
  /** The fibers that wait. A reader among them doesn't count as busy, because it would be waiting for itself. */
  readonly callers = new Set<AnyFiber>()
  /** When the drain gives up, in milliseconds. */
  deadline: number
  readonly kind: Kind
  readonly #gates: Gates
  readonly #isStopping: () => boolean

  constructor(kind: Kind, deadline: number, gates: Gates, isStopping: () => boolean) {
    this.kind = kind
    this.deadline = deadline
    this.#gates = gates
    this.#isStopping = isStopping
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
    if (hasWork) this.#gates.set(this, roundTripChannel, "paused")
    const isKnown = this.#gates.isAnswered(roundTripChannel, true)
    closeReaders(paces, { now, timeLeft: this.deadline - now, isWorking, isKnown })
    return hasWork
  }

  /** Sets the gates. Returns whether the readers have finished everything that their senders have accepted. */
  steer(stage: "working" | "settling"): boolean {
    // One gate of a leaving node covers all channels, including those that nothing reads.
    const gateOf = (intake: Intake, pace: Pace): string =>
      this.kind === "node" && !pace.isClosed ? allChannels : intake.channel
    const wanted = new Map<string, Need>()
    for (const [intake, pace] of this.readers) {
      const pausedFor = this.#gates.pausedFor(this, gateOf(intake, pace))
      const need = needOf(stage, { ...this.#factsOf(intake.channel), isClosed: pace.isClosed, pausedFor })
      pace.isClosed = need === "closed"
      if (pace.isClosed || !wanted.has(gateOf(intake, pace))) wanted.set(gateOf(intake, pace), need)
    }
    if (this.kind === "node" && this.readers.size > 0)
      wanted.set(allChannels, needOf(stage, this.#factsOf(allChannels)))
    for (const [gate, need] of wanted) this.#gates.set(this, gate, need)
    const answered = new Set([...wanted.keys()].filter((gate) => this.#gates.isAnswered(gate)))
    let isFinished = stage === "settling" && answered.size === wanted.size
    for (const [intake, pace] of this.readers) {
      const hasArrived = answered.has(gateOf(intake, pace)) && intake.isArriving !== true
      if (hasArrived && pace.isClosed) intake.hold?.(true)
      isFinished &&= hasArrived && !pace.isBusy
    }
    if (isFinished) for (const intake of this.readers.keys()) intake.hold?.(true)
    return isFinished
  }

  /** Sets the gates after the readers have finished. `read` lists the intakes that still have a consumer. */
  linger(stage: "ended" | "released", read: ReadonlyArray<Intake>): void {
    const names = new Set(read.map(({ channel }) => channel))
    for (const channel of this.#gates.channelsOf(this)) {
      const facts = { ...this.#factsOf(channel), isClosed: this.hasClosed(channel), isUnread: !names.has(channel) }
      this.#gates.set(this, channel, needOf(stage, facts))
    }
  }

  /** Whether a reader of this channel is closed. */
  hasClosed(channel: string): boolean {
    return [...this.readers].some(([intake, pace]) => pace.isClosed && intake.channel === channel)
  }

  #factsOf(channel: string): Facts {
    return { kind: this.kind, isStopping: this.#isStopping(), isAppChannel: isAppChannel(channel) }
  }
}
