/**
 * The one owner of a node's shutdown. A feature joins it with a `Participant`, and never finds out about a stop in any other way.
 *
 * A node goes through these phases, in this order:
 *
 * 1. **Running.**
 * 2. **Stopping** begins at the first sign, which is a signal (see `signals.ts`) or `leave`. The members see it, and give their
 *    new work to other nodes. Nothing is refused yet, because an app may keep running for minutes. An Effect app closes its
 *    layers in this phase, and each of them first waits for its own work. So does a server of the app, which stops taking work, finishes
 *    what it has accepted (see `commands.ts` and `backgroundWork.ts`), and closes its connections.
 * 3. **Finishing** begins with `leave`. Handlers answer their calls, jobs stop, and readers finish (see `readerDrain.ts`). The node
 *    then sends the messages that it has accepted (see `unsent.ts`).
 * 4. **Goodbye.** Nothing can send any more, so features write their last frames, and the protocol writes LEAVE (see `leave.ts`).
 *
 * From the second phase on, all waits share one `Budget` of `drainTimeout`. If the process exits before the node has left,
 * `leaveAtExit.ts` says the same goodbye synchronously.
 */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { isAppChannel } from "../../../protocol/wire/ownChannels.ts"
import { remember } from "../../../protocol/wire/remember.ts"
import type { ShutdownTimers } from "../../../transport/internal/shutdownTimers.ts"
import { isBusy } from "../channel/intakes.ts"
import type { Engine } from "../node/engine.ts"
import { Budget } from "./budget.ts"
import { Commands, type CommandSource } from "./commands.ts"
import { everything, graphOf } from "./layerGraph.ts"
import { ReaderDrain } from "./readerDrain.ts"
import { Work } from "./work.ts"

/** A link has no more channels than this. */
const maxAwaitedChannels = 1_024

export type Phase = "running" | "stopping" | "finishing" | "goodbye"

/** Calls are counted apart, because the servers stay open for all other work, but must not stay open for themselves. */
type WorkKind = "calls" | "other"

/** What a feature does in each phase. The steps of all participants for one phase run together. */
export interface Participant {
  /** Runs synchronously when the node begins to stop, or as the participant joins a node that is stopping already. */
  readonly onStopping?: () => void
  /** Work that may run over the app's own connections, which a stopping node's server closes early. */
  readonly commands?: CommandSource
  /** Runs synchronously as `leave` begins, for work that must not use up the time that the node has for leaving. */
  readonly beforeLeaving?: () => void
  /** Finishes the feature's work while the links are open. It never runs if the participant joins after `isLeaving`. */
  readonly finish?: Effect.Effect<void>
  /** The milliseconds that `finish` may take, if that is more than `drainTimeout`. */
  readonly timeout?: number
  /** Whether the feature is running accepted work of the app, which may be waiting for a message. */
  readonly isWorking?: () => boolean
  /** Sends the feature's last frames. */
  readonly goodbye?: Effect.Effect<void>
  /** Takes the place of `finish` if the process exits without leaving. It can still send and publish. */
  readonly finishAtExit?: () => void
  /** Takes the place of `goodbye` in that case. Returns the work that it abandons, such as "2 calls in progress". */
  readonly goodbyeAtExit?: () => string | void
  /** Returns such work if it is also worth a warning on a node without links, which says no goodbye. */
  readonly abandonedAtExit?: () => string | undefined
}

/** The part of the shutdown that features use. */
export type FeatureShutdown = Omit<
  Shutdown,
  "awaitSent" | "budget" | "enter" | "isAwaited" | "participants" | "readers"
>

export class Shutdown {
  readonly participants = new Set<Participant>()
  readonly timers: ShutdownTimers
  /** The option of that name, in milliseconds. During a shutdown, use `timeLeft` instead. */
  readonly drainTimeout: number
  readonly budget: Budget
  readonly readers: ReaderDrain
  readonly commands: Commands = new Commands(this)
  /** Whether the process has had a signal to stop. If that signal begins the stop, this is set before any participant hears of it. */
  hasSignal: boolean = false
  readonly #engine: Engine
  #phase: Phase = "running"
  #hasCutOff = false
  #records = 0
  readonly #awaitedChannels = new Map<string, true>()
  readonly #work = { calls: new Work(), other: new Work() }

  constructor(engine: Engine) {
    const { drainTimeout } = engine.parts
    this.timers = engine.shutdownTimers
    this.drainTimeout = drainTimeout
    this.#engine = engine
    this.budget = new Budget(this.timers, drainTimeout, () => this.isStopping)
    this.readers = new ReaderDrain(
      engine,
      this.budget,
      (graph) => this.#work.calls.has(graph) || this.#work.other.has(graph)
    )
  }

  /** Whether the node has had a sign that it has to stop. That never changes back. */
  get isStopping(): boolean {
    return this.#phase !== "running"
  }

  /** Whether `leave` has begun. */
  get isLeaving(): boolean {
    return this.isStopping && this.#phase !== "stopping"
  }

  /** Makes a leaving node wait for the queued frames of an extension, even if that has closed by then. */
  awaitSent(channel: string): void {
    remember(this.#awaitedChannels, channel, true, maxAwaitedChannels)
  }

  /** Whether a leaving node waits for the queued messages of a channel. */
  isAwaited(channel: string): boolean {
    return isAppChannel(channel) || this.#awaitedChannels.has(channel)
  }

  /** Adds a participant, and returns a function that removes it. */
  join(participant: Participant): () => void {
    this.participants.add(participant)
    if (this.isStopping) participant.onStopping?.()
    return () => void this.participants.delete(participant)
  }

  /** Adds a participant until the scope closes. */
  joinInScope(participant: Participant): Effect.Effect<void, never, Scope.Scope> {
    return Effect.suspend(() => {
      const remove = this.join(participant)
      return Effect.addFinalizer(() => Effect.sync(remove))
    })
  }

  /** Calls `listener` when the node begins to stop, or immediately if it has. Returns a function that cancels this. */
  onStopping(listener: () => void): () => void {
    return this.join({ onStopping: listener })
  }

  /** Starts telling a store that this stop is no crash. That is the only work for which a restart waits (see `signals.ts`). */
  recordStop(write: Effect.Effect<unknown>): void {
    this.#records++
    this.#engine.parts.fork(write).addObserver(() => this.#records--)
  }

  get isRecordingStop(): boolean {
    return this.#records > 0
  }

  /** Begins the phase of stopping, unless that has happened. */
  begin(): void {
    if (this.isStopping) return
    this.#phase = "stopping"
    for (const participant of Array.from(this.participants)) {
      if (this.participants.has(participant)) participant.onStopping?.()
    }
  }

  /** Moves on to a phase of leaving, and returns an effect that runs the participants' steps for it. */
  enter(phase: "finishing" | "goodbye"): Effect.Effect<void> {
    this.begin()
    this.#phase = phase
    const steps = [...this.participants].flatMap(
      ({ finish, goodbye }) => (phase === "goodbye" ? goodbye : finish) ?? []
    )
    return Effect.all(steps, { concurrency: "unbounded", discard: true })
  }

  /** The milliseconds that work which is about to be cut off may still take. */
  timeLeft(): number {
    return this.budget.timeLeft()
  }

  /** Whether the budget hasn't run out. */
  get hasTimeLeft(): boolean {
    return this.timeLeft() > this.budget.least
  }

  /** Records that the node has stopped waiting for work of the app. */
  noteCutOff(): void {
    this.#hasCutOff = true
  }

  /** Whether work of the app may end in the middle. Ask this at the goodbye. */
  get hasCutOffWork(): boolean {
    return (
      this.#hasCutOff || !this.hasTimeLeft || this.participants.values().some(({ isWorking }) => isWorking?.() === true)
    )
  }

  /** Runs a wait for work of the app. Readers that are finishing keep taking messages meanwhile, because that work may need them. */
  asWork(wait: Effect.Effect<void>, kind: WorkKind = "other"): Effect.Effect<void> {
    const count = (change: 1 | -1): Effect.Effect<void> =>
      Effect.withFiber((fiber) => {
        this.#work[kind].count(graphOf(fiber), change)
        return Effect.sync(() => this.readers.poller.wake())
      })
    return Effect.acquireUseRelease(
      count(1),
      () => wait,
      () => count(-1)
    )
  }

  /** Waits for work of the app, for at most the time that is left, and takes that wait from the budget. */
  waitFor(work: Effect.Effect<unknown>, kind: WorkKind = "other"): Effect.Effect<void> {
    const limited = Effect.suspend(() => {
      const waiting = this.#within(work)
      this.budget.setWaiting(waiting, true)
      return Effect.ensuring(
        waiting,
        Effect.sync(() => this.budget.setWaiting(waiting, false))
      )
    })
    return this.asWork(limited, kind)
  }

  /** Lets senders reach the consumers of an owner, even if earlier ones have stopped. Run it once you have started them. */
  startReaders(owner: object): void {
    this.readers.startOwn(owner)
  }

  /** Lets the consumers of an owner finish their messages. Run it before you stop them. */
  finishReaders(owner: object): Effect.Effect<void> {
    return this.readers.finishOwn(owner)
  }

  /**
   * Does the same for the readers that are fibers of the app, because its main fiber is about to be interrupted. All other work
   * outlives them, but may need them, so they also wait for whatever is in progress now.
   */
  readonly beforeInterruption: Effect.Effect<void> = Effect.suspend(() => {
    const others = [...this.participants].flatMap(({ isWorking }) => isWorking ?? [])
    return this.readers.finishFibers(others)
  })

  /** Whether jobs, readers or anything else apart from calls is finishing its work. */
  get hasOtherWork(): boolean {
    if (this.#work.other.has(everything)) return true
    return this.readers.isFinishing && this.#engine.mailboxes.intakes.read().some((intake) => isBusy(intake))
  }

  /** Waits for such work, if it is being stopped together with the caller. Readers wait for `asWork`, so never run this inside that. */
  readonly awaitOtherWork: Effect.Effect<void> = Effect.withFiber((fiber) => {
    const graph = this.isLeaving ? everything : graphOf(fiber)
    const ended = Effect.andThen(
      this.#work.other.ended(graph),
      Effect.suspend(() => this.readers.finished(graph))
    )
    // Only a leaving node limits the time that a job takes to stop.
    return this.isLeaving || !this.#work.other.has(graph) ? ended : this.#within(ended)
  })

  /** Waits for an effect for at most the time that is left. */
  #within(effect: Effect.Effect<unknown>): Effect.Effect<void> {
    const timeout = Effect.map(this.timers.sleep(this.timeLeft()), () => this.noteCutOff())
    return Effect.raceFirst(Effect.interruptible(Effect.asVoid(effect)), timeout)
  }
}
