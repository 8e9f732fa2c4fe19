/**
 * Lets the readers of channels and topics finish before they are stopped, so that a deploy loses nothing that a sender's
 * `send` has accepted (GC/1 section 4.7).
 *
 * Waiting alone isn't enough, because a steady sender never lets a slow reader catch up. The node therefore sets a **gate** on
 * the channel. Each member stops accepting messages for it, and answers once it has written those that it had accepted. Nobody
 * waits for the readers of a topic, so their gate only asks for that answer, and the subscription then holds back what arrives later.
 *
 * - `readerRule.ts` decides when a busy reader is *closed*. Its senders then fail, so that they can turn to another node. If the node
 *   isn't stopping, they wait instead, because another reader may follow.
 * - All other readers stay open while any work is running. Once none is, their senders are *paused* for a round trip. If that brings
 *   more work, they open again, and otherwise the readers have finished.
 *
 * A `Drain` is one wait for some readers: those of a layer that closes, or all of them as the node leaves. The layers of an app
 * close side by side, and their readers may need each other, so one check decides for all drains.
 */
import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import { allChannels, type GateState } from "../../../protocol/wire/linkFrames.ts"
import { stopwatch } from "../../../safeguards/internal/eitherClock.ts"
import { type AnyFiber, type Intake, isBusy } from "../channel/intakes.ts"
import type { Engine } from "../node/engine.ts"
import type { Budget } from "./budget.ts"
import { Gates, quietPatience } from "./gates.ts"
import { Poller } from "./poller.ts"
import { closeReaders, Pace } from "./readerRule.ts"

/** How long the gates of a drain outlast it, in milliseconds. If the node is about to leave, it has usually begun by then. */
const lingerTime = 500

const unfinished =
  "a reader has not finished its messages within drainTimeout, so their senders get a gap when this node leaves; make the reader faster or raise drainTimeout, do not wait for leave() inside a reader, and close an iterator that you have stopped reading"

interface Drain {
  /** The fiber that waits. */
  readonly caller: AnyFiber
  /** Whether the node is leaving, so that the drain covers all channels and every reader that starts later. */
  readonly isLast: boolean
  readonly paces: Map<Intake, Pace>
  /** The state that the drain has last set for each gate. */
  readonly gates: Map<string, GateState>
  /** When the drain gives up, by `#now`. */
  deadline: number
  /** Further work that may need these readers. Each item counts until it is first found to have ended. */
  others: ReadonlyArray<() => boolean>
  /** Whether the node is still sending messages, whose receivers may reply. */
  readonly isSending: () => boolean
  readonly ended: Latch.Latch
}

export class ReaderDrain {
  readonly poller: Poller
  readonly #engine: Engine
  readonly #budget: Budget
  /** Whether calls or jobs are finishing. */
  readonly #isWorking: () => boolean
  readonly #gates: Gates
  readonly #now: () => number
  readonly #drains = new Set<Drain>()
  /** It is open while there are no drains, and no fiber is checking them. */
  readonly #idle = Latch.makeUnsafe(true)
  /** The channels whose readers are closed. */
  readonly #closed = new Set<string>()
  /** Resumes this node's own senders whenever a channel opens again. */
  #lifted = Latch.makeUnsafe()
  #stopSpending: (() => void) | undefined

  constructor(engine: Engine, budget: Budget, isWorking: () => boolean) {
    this.poller = new Poller(engine.parts)
    this.#engine = engine
    this.#budget = budget
    this.#isWorking = isWorking
    this.#gates = new Gates(engine)
    this.#now = stopwatch(engine.parts.clock)
  }

  get isFinishing(): boolean {
    return this.#drains.size > 0
  }

  /** Waits until no readers are finishing. */
  get finished(): Effect.Effect<void> {
    return this.#idle.await
  }

  /** Checks again now, because work has ended, or a member has answered or gone. */
  wake(): void {
    this.poller.wake()
  }

  /**
   * Returns the wait for a message that this node sends to itself, if it has one. That is only the case while nothing else is
   * finishing its work, because such work may be passing on its results.
   */
  ownWait(channel: string): Effect.Effect<void> | undefined {
    if (this.#closed.size === 0 || !this.#closed.has(channel) || this.#isWorking()) return undefined
    const isOtherBusy = this.#engine.mailboxes.intakes.read().some((each) => each.channel !== channel && isBusy(each))
    return isOtherBusy ? undefined : this.#lifted.await
  }

  /** Lets the consumers of an owner finish, because they are about to be stopped. */
  finish(owner: object | undefined, others: Drain["others"]): Effect.Effect<void> {
    const { links, mailboxes } = this.#engine
    return Effect.withFiber((caller) => {
      const intakes = mailboxes.intakes.read((consumer) => consumer.owner === owner)
      if (intakes.length === 0 || Latch.isOpen(links.hasLeft)) return Effect.void
      const paces = new Map(intakes.map((intake) => [intake, new Pace()]))
      const readers = owner === undefined ? mailboxes.intakes.read().filter((intake) => !paces.has(intake)) : []
      const all = [...others, ...readers.map((intake) => () => isBusy(intake))]
      return this.#run({ caller, isLast: false, paces, others: all, isSending: () => false }, owner !== undefined)
    })
  }

  /** Lets all readers finish, after all other work. */
  finishAll(caller: AnyFiber, isSending: Drain["isSending"]): Effect.Effect<void> {
    return Effect.suspend(() => this.#run({ caller, isLast: true, paces: new Map(), others: [], isSending }, false))
  }

  /** Pauses a channel's senders until what they have accepted has arrived, for at most `millis`. */
  awaitAccepted(channel: string, millis: number): Effect.Effect<void> {
    return Effect.suspend(() => {
      const user = {}
      const deadline = this.#now() + millis
      const isOver = (): boolean => {
        this.#gates.set(user, channel, "paused")
        return this.#gates.isAnswered(channel) || this.#now() >= deadline
      }
      return Effect.ensuring(
        this.poller.until(isOver),
        Effect.sync(() => this.#gates.set(user, channel, "open"))
      )
    })
  }

  /** Ends all waits, once the node has left. */
  end(): void {
    for (const drain of this.#drains) this.#end(drain)
    this.#idle.openUnsafe()
    this.#closed.clear()
    this.#lifted.openUnsafe()
  }

  /** Waits for a drain. `isFinal` says that its readers are certain to stop afterwards. */
  #run(parts: Omit<Drain, "deadline" | "ended" | "gates">, isFinal: boolean): Effect.Effect<void> {
    const deadline = this.#now() + this.#budget.timeLeft()
    const drain: Drain = { ...parts, deadline, gates: new Map(), ended: Latch.makeUnsafe() }
    this.#drains.add(drain)
    // Yield once, so that the layers which close beside this one can join the first check.
    const checking = Effect.andThen(
      Effect.yieldNow,
      this.poller.until(() => this.#check())
    )
    if (this.#idle.closeUnsafe()) this.#engine.parts.fork(checking)
    else this.wake()
    const onEnd = Effect.sync(() => {
      this.#end(drain)
      this.#engine.parts.fork(this.#linger(drain, isFinal))
    })
    return Effect.ensuring(drain.ended.await, onEnd)
  }

  /** Applies the rule to all drains, and ends those that are over. Returns whether none is left. */
  #check(): boolean {
    const now = this.#now()
    const drains = [...this.#drains]
    for (const drain of drains) this.#observe(drain, now)
    const readers = drains.flatMap(({ deadline, paces }) =>
      [...paces.values()].map((pace) => ({ pace, timeLeft: deadline - now }))
    )
    const isWorking = this.#isWorking() || drains.some(({ others }) => others.length > 0)
    const hasBusyReader = readers.some(({ pace }) => pace.isBusy)
    closeReaders(readers, isWorking)
    const over = drains.filter((drain) => this.#steer(drain, isWorking || hasBusyReader || drain.isSending(), now))
    for (const drain of over) this.#drains.delete(drain)
    const stopSpending = this.#stopSpending
    this.#stopSpending = hasBusyReader && this.isFinishing ? this.#budget.spend() : undefined
    stopSpending?.()
    const isOver = !this.isFinishing
    if (isOver) this.#idle.openUnsafe()
    for (const drain of over) this.#end(drain)
    return isOver
  }

  #observe(drain: Drain, now: number): void {
    const { caller, isLast, paces } = drain
    drain.others = drain.others.filter((isRunning) => isRunning())
    // A job can take longer than `drainTimeout`, and its readers are needed until then.
    if (isLast && this.#isWorking()) drain.deadline = Math.max(drain.deadline, now + this.#budget.least)
    if (isLast) for (const each of this.#engine.mailboxes.intakes.read()) paces.set(each, paces.get(each) ?? new Pace())
    for (const [intake, pace] of paces) {
      pace.note({ isBusy: isBusy(intake, caller), backlog: intake.backlog, taken: intake.taken }, now)
    }
  }

  /** Sets the gates of a drain. `isNeeded` says whether anything may need its readers. Returns whether the drain is over. */
  #steer(drain: Drain, isNeeded: boolean, now: number): boolean {
    const { deadline, isLast, paces } = drain
    const readers = [...paces]
    const isOpen = isNeeded && now < deadline
    const gateOf = (intake: Intake, { isClosed }: Pace): string => (isLast && !isClosed ? allChannels : intake.channel)
    const wanted = new Map<string, GateState>()
    if (isLast && readers.length > 0) wanted.set(allChannels, isOpen ? "open" : "paused")
    for (const [{ channel }, { isClosed }] of readers) {
      if (isClosed) this.#closed.add(channel)
      if (isClosed) wanted.set(channel, "closed")
      else if (!isLast && !wanted.has(channel)) wanted.set(channel, isOpen ? "open" : "paused")
    }
    for (const [channel, state] of wanted) this.#setGate(drain, channel, state)
    const answered = new Set([...wanted.keys()].filter((channel) => this.#gates.isAnswered(channel)))
    const hasArrived = ([intake, pace]: readonly [Intake, Pace]): boolean =>
      (pace.isClosed || !isOpen) && answered.has(gateOf(intake, pace)) && intake.isArriving !== true
    const isFinished = readers.every((reader) => hasArrived(reader) && !reader[1].isBusy)
    const isOver = isLast
      ? !this.#isWorking() && ((isFinished && !isOpen) || now >= deadline + quietPatience)
      : isFinished || now >= deadline
    for (const reader of readers) if (hasArrived(reader) && (isOver || reader[1].isClosed)) reader[0].hold?.(true)
    return isOver
  }

  /** Only a stopping node refuses messages. It doesn't pause its senders for long either, because a broadcast would wait. */
  #setGate(drain: Drain, channel: string, wanted: GateState): void {
    const isRefusing =
      this.#engine.shutdown.isStopping && (wanted === "closed" || this.#gates.ageOf(channel) >= lingerTime)
    const state = wanted === "open" ? wanted : isRefusing ? "closed" : "paused"
    drain.gates.set(channel, state)
    this.#gates.set(drain, channel, state)
  }

  /** Ends a drain, and reports the readers that haven't finished. */
  #end(drain: Drain): void {
    if (Latch.isOpen(drain.ended)) return
    this.#drains.delete(drain)
    for (const intake of drain.paces.keys()) {
      if (!isBusy(intake, drain.caller)) continue
      this.#engine.mailboxes.intakes.noteLoss(intake.senders())
      this.#engine.log.warn(`unfinished ${intake.channel}`, unfinished, { channel: intake.channel })
    }
    drain.ended.openUnsafe()
  }

  /** Opens the gates of a drain again after a while. On a stopping node, a gate is closed for as long as nothing reads its channel. */
  #linger(drain: Drain, isFinal: boolean): Effect.Effect<void> {
    const { mailboxes, shutdown } = this.#engine
    if (isFinal) for (const channel of drain.gates.keys()) this.#setGate(drain, channel, "closed")
    const lift = (): void => {
      const read = new Set(mailboxes.intakes.read().map(({ channel }) => channel))
      const isLeft = (channel: string): boolean => shutdown.isStopping && (drain.isLast || !read.has(channel))
      for (const channel of drain.gates.keys()) {
        this.#setGate(drain, channel, isLeft(channel) ? "closed" : "open")
        if (isLeft(channel)) continue
        drain.gates.delete(channel)
        if (!shutdown.isLeaving) this.#closed.delete(channel)
      }
      if (drain.isLast || (shutdown.isLeaving && !this.isFinishing)) return
      for (const intake of drain.paces.keys()) intake.hold?.(false)
      const lifted = this.#lifted
      this.#lifted = Latch.makeUnsafe()
      lifted.openUnsafe()
    }
    const step = Effect.map(Effect.sleep(lingerTime), lift)
    return Effect.asVoid(Effect.repeat(step, { while: () => drain.gates.size > 0 }))
  }
}
