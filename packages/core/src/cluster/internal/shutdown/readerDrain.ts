/**
 * Lets the readers of channels and topics finish before they are stopped, so that a deploy loses nothing that a sender's
 * `send` has accepted (GC/1 section 4.7).
 *
 * Waiting alone isn't enough, because a steady sender never lets a slow reader catch up. The node therefore sets a **gate** on
 * the channel. Each member stops accepting messages for it, and answers once it has written those that it had accepted. Nobody
 * waits for the readers of a topic, so their gate only asks for that answer, and the subscription then holds back what arrives later.
 *
 * - `readerRule.ts` decides when a reader is *closed*. Its senders then fail, so that they can turn to another node.
 * - All other readers stay open while any work is running. Once none is, their senders are *paused* for a round trip. If that brings
 *   more work, they open again, and otherwise the readers have finished.
 *
 * The readers that are stopped together share a `Drain`. An Effect app has one for the layers that close side by side, and a
 * leaving node has one for everything. This file runs the drains, and lifts their gates afterwards.
 */
import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import { isAppChannel } from "../../../protocol/wire/ownChannels.ts"
import { type AnyFiber, type Intake, isBusy } from "../channel/intakes.ts"
import type { Engine } from "../node/engine.ts"
import type { Budget } from "./budget.ts"
import { Drain } from "./drain.ts"
import { Gates, longestPause, quietPatience } from "./gates.ts"
import { everything, graphOf, type LayerGraph } from "./layerGraph.ts"
import { Poller } from "./poller.ts"

const unfinished =
  "a reader has not finished its messages within drainTimeout, so their senders get a gap when this node leaves; make the reader faster or raise drainTimeout, do not wait for leave() inside a reader, and close an iterator that you have stopped reading"

export class ReaderDrain {
  readonly poller: Poller
  readonly #engine: Engine
  readonly #budget: Budget
  /** Whether calls or jobs of a graph are finishing. */
  readonly #isWorking: (graph: LayerGraph) => boolean
  readonly #gates: Gates
  readonly #now: () => number
  readonly #drains = new Map<LayerGraph, Drain>()
  /** Resumes this node's own senders whenever gates are lifted. */
  #lifted = Latch.makeUnsafe()

  constructor(engine: Engine, budget: Budget, isWorking: (graph: LayerGraph) => boolean) {
    this.poller = new Poller(engine.shutdownTimers)
    this.#engine = engine
    this.#budget = budget
    this.#isWorking = isWorking
    this.#gates = new Gates(engine)
    this.#now = engine.shutdownTimers.stopwatch()
  }

  get isFinishing(): boolean {
    return this.#drains.size > 0
  }

  /** Waits for the readers of a graph that are finishing. */
  finished(graph: LayerGraph): Effect.Effect<void> {
    return this.#drains.get(graph)?.ended.await ?? Effect.void
  }

  /**
   * Returns the wait for a message that this node sends to itself, if its reader is closed. That is only the case while nothing
   * else is finishing its work, because such work may be passing on its results.
   */
  ownWait(channel: string): Effect.Effect<void> | undefined {
    const users = this.#gates.usersOf(channel)
    if (users === undefined || Latch.isOpen(this.#engine.links.hasLeft) || this.#isWorking(everything)) return undefined
    if (![...users].some((user) => user instanceof Drain && user.hasClosed(channel))) return undefined
    return this.#read().some((each) => each.channel !== channel && isBusy(each)) ? undefined : this.#lifted.await
  }

  /** Lifts the gates that earlier readers have left on the channels of an owner, whose consumers have just started. */
  startOwn(owner: object): void {
    if (this.#gates.isEmpty) return
    for (const { channel } of this.#readBy(owner)) {
      for (const user of Array.from(this.#gates.usersOf(channel) ?? [])) {
        if (!(user instanceof Drain) || user.isLast || !Latch.isOpen(user.ended)) continue
        this.#gates.set(user, channel, "open")
        this.#resumeOwnSenders()
      }
    }
  }

  /** Lets the consumers of an owner finish, together with those of the layers that are closing beside it. */
  finishOwn(owner: object): Effect.Effect<void> {
    return Effect.withFiber((caller) => this.#join(graphOf(caller), caller, this.#readBy(owner)))
  }

  /** Lets the consumers without an owner finish. All other readers outlive them, and so count as other work. */
  finishFibers(others: Drain["others"]): Effect.Effect<void> {
    return Effect.withFiber((caller) => {
      const intakes = new Set(this.#readBy(undefined))
      const rest = this.#read().filter((intake) => !intakes.has(intake))
      const graph = {}
      const ended = this.#join(graph, caller, [...intakes], [...others, ...rest.map((intake) => () => isBusy(intake))])
      const drain = this.#drains.get(graph)
      if (drain !== undefined) drain.outlivesEnd = true
      return ended
    })
  }

  /** Lets all readers finish, after all other work. While `isSending`, the receivers of the node's messages may still reply. */
  finishAll(caller: AnyFiber, isSending: () => boolean): Effect.Effect<void> {
    return Effect.suspend(() => {
      const drain = this.#start(everything, (now, isWorking) => {
        drain.add(this.#read())
        // A job can take longer than `drainTimeout`, and may need the readers until then.
        if (isWorking) drain.deadline = Math.max(drain.deadline, now + this.#budget.least)
        const hasWork = drain.decide(now, isWorking)
        const isFinished = drain.steer(now < drain.deadline && (isWorking || hasWork || isSending()))
        return !isWorking && (isFinished || now >= drain.deadline + quietPatience)
      })
      drain.callers.add(caller)
      return drain.ended.await
    })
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

  /** Releases this node's own senders, once it has left. */
  end(): void {
    this.#lifted.openUnsafe()
  }

  #read(): ReadonlyArray<Intake> {
    return this.#engine.mailboxes.intakes.read()
  }

  #readBy(owner: object | undefined): ReadonlyArray<Intake> {
    return this.#engine.mailboxes.intakes.read((consumer) => consumer.owner === owner)
  }

  #resumeOwnSenders(): void {
    const lifted = this.#lifted
    this.#lifted = Latch.makeUnsafe()
    lifted.openUnsafe()
  }

  /** Adds readers to the drain of a graph, and waits for that. */
  #join(
    graph: LayerGraph,
    caller: AnyFiber,
    intakes: ReadonlyArray<Intake>,
    others: Drain["others"] = []
  ): Effect.Effect<void> {
    if (intakes.length === 0 || Latch.isOpen(this.#engine.links.hasLeft)) return Effect.void
    const drain: Drain =
      this.#drains.get(graph) ??
      this.#start(graph, (now, isFinishing) => {
        drain.others = drain.others.filter((isRunning) => isRunning())
        const isWorking = isFinishing || drain.others.length > 0
        const hasWork = drain.decide(now, isWorking)
        // Waiting for work that goes on afterwards costs that work none of its time.
        this.#budget.setWaiting(drain, hasWork)
        return drain.steer(isWorking || hasWork) || now >= drain.deadline
      })
    drain.add(intakes)
    drain.callers.add(caller)
    drain.others = [...drain.others, ...others]
    return drain.ended.await
  }

  /** Starts a drain, which ends once `check` returns true. */
  #start(graph: LayerGraph, check: (now: number, isWorking: boolean) => boolean): Drain {
    const drain = new Drain(this.#gates, this.#now() + this.#budget.timeLeft(), graph === everything)
    this.#drains.set(graph, drain)
    // Yield once, so that the layers which close beside this one can join the first check.
    const checking = Effect.andThen(
      Effect.yieldNow,
      this.poller.until(() => check(this.#now(), this.#isWorking(graph)))
    )
    const end = Effect.sync(() => {
      this.#drains.delete(graph)
      this.#budget.setWaiting(drain, false)
      for (const intake of drain.readers.keys()) {
        if (!drain.isBusy(intake)) continue
        this.#engine.mailboxes.intakes.noteLoss(intake.senders())
        this.#engine.log.warn(`unfinished ${intake.channel}`, unfinished, { channel: intake.channel })
      }
      drain.ended.openUnsafe()
    })
    this.#engine.parts.fork(Effect.andThen(Effect.ensuring(checking, end), this.#linger(drain)))
    return drain
  }

  /**
   * Keeps the gates of a drain for a moment, because the node has usually begun to leave by then, and lifts them. On a stopping
   * node, a gate is closed for as long as nothing reads its channel.
   */
  #linger(drain: Drain): Effect.Effect<void> {
    const { shutdown } = this.#engine
    const update = (isOver: boolean): boolean => {
      const read = new Set(this.#read().map(({ channel }) => channel))
      const isUnread = (channel: string): boolean => shutdown.isStopping && isAppChannel(channel) && !read.has(channel)
      for (const channel of this.#gates.channelsOf(drain)) {
        // A reader that is still running must not get later broadcasts after it has missed some.
        const hasMissed = drain.outlivesEnd && isAppChannel(channel) && drain.hasClosed(channel)
        if (drain.isLast ? isOver : hasMissed || isUnread(channel)) this.#gates.set(drain, channel, "closed")
        else if (isOver) this.#gates.set(drain, channel, "open")
      }
      if (!isOver || drain.isLast) return false
      if (!shutdown.isLeaving || this.isFinishing) for (const intake of drain.readers.keys()) intake.hold?.(false)
      this.#resumeOwnSenders()
      return this.#gates.channelsOf(drain).length > 0
    }
    const later = Effect.map(Effect.sleep(longestPause), () => update(true))
    // The readers have stopped by the next turn of the event loop.
    const soon = Effect.map(Effect.yieldNow, () => update(false))
    return Effect.asVoid(Effect.andThen(soon, Effect.repeat(later, { while: (hasGates) => hasGates })))
  }
}
