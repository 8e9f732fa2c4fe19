/**
 * Lets the readers of channels and topics finish before they are stopped, so that a deploy loses nothing that a sender's
 * `send` has accepted (GC/1 section 4.7).
 *
 * Waiting alone isn't enough, because a steady sender never lets a slow reader catch up. The node therefore sets a **gate** on
 * the channel. Each member stops accepting messages for it, and answers once it has written those that it had accepted. Nobody
 * waits for the readers of a topic, so their gate only asks for that answer, and the subscription then holds back what arrives later.
 *
 * - `readerRule.ts` decides when a reader is *closed*. Its senders then fail, so that they can turn to another node.
 * - `gateRule.ts` decides the gates of all other readers, which are *open* while any work is running, and then *paused*.
 *
 * The readers that are stopped together share a `Drain`. An Effect app has one for the layers that close side by side, and a
 * leaving node has one for everything. This file runs the drains, and lifts their gates afterwards.
 */
import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import { type AnyFiber, type Intake, isBusy } from "../channel/intakes.ts"
import type { Engine } from "../node/engine.ts"
import type { Budget } from "./budget.ts"
import { Drain } from "./drain.ts"
import { type Kind, longestPause } from "./gateRule.ts"
import { Gates, quietPatience } from "./gates.ts"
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
        if (!(user instanceof Drain) || user.kind === "node" || !Latch.isOpen(user.ended)) continue
        this.#gates.set(user, channel, "open")
        this.#resumeOwnSenders()
      }
    }
  }

  /** Lets the consumers of an owner finish, together with those of the layers that are closing beside it. */
  finishOwn(owner: object): Effect.Effect<void> {
    return Effect.withFiber((caller) => this.#join("layers", graphOf(caller), caller, this.#readBy(owner)))
  }

  /** Lets the consumers without an owner finish. All other readers outlive them, and so count as other work. */
  finishFibers(others: ReadonlyArray<() => boolean>): Effect.Effect<void> {
    return Effect.withFiber((caller) => {
      const intakes = new Set(this.#readBy(undefined))
      const rest = this.#read().filter((intake) => !intakes.has(intake))
      let running = [...others, ...rest.map((intake) => () => isBusy(intake))]
      // Each piece of work counts until it is first found to have ended.
      const hasOthers = (): boolean => (running = running.filter((isRunning) => isRunning())).length > 0
      return this.#join("fibers", {}, caller, [...intakes], hasOthers)
    })
  }

  /** Lets all readers finish, after all other work. While `isSending`, the receivers of the node's messages may still reply. */
  finishAll(caller: AnyFiber, isSending: () => boolean): Effect.Effect<void> {
    return Effect.suspend(() => {
      const drain = this.#start("node", everything, (now, isWorking) => {
        drain.add(this.#read())
        // A job can take longer than `drainTimeout`, and may need the readers until then.
        if (isWorking) drain.deadline = Math.max(drain.deadline, now + this.#budget.least)
        const hasWork = drain.decide(now, isWorking)
        const isNeeded = now < drain.deadline && (isWorking || hasWork || isSending())
        const isFinished = drain.steer(isNeeded ? "working" : "settling")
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

  /** Adds readers to the drain of a graph, and waits for that. `hasOthers` reports further work that may need them. */
  #join(
    kind: Kind,
    graph: LayerGraph,
    caller: AnyFiber,
    intakes: ReadonlyArray<Intake>,
    hasOthers: () => boolean = () => false
  ): Effect.Effect<void> {
    if (intakes.length === 0 || Latch.isOpen(this.#engine.links.hasLeft)) return Effect.void
    const drain: Drain =
      this.#drains.get(graph) ??
      this.#start(kind, graph, (now, isFinishing) => {
        const isWorking = hasOthers() || isFinishing
        const hasWork = drain.decide(now, isWorking)
        // Waiting for work that goes on afterwards costs that work none of its time.
        this.#budget.setWaiting(drain, hasWork)
        return drain.steer(isWorking || hasWork ? "working" : "settling") || now >= drain.deadline
      })
    drain.add(intakes)
    drain.callers.add(caller)
    return drain.ended.await
  }

  /** Starts a drain, which ends once `check` returns true. */
  #start(kind: Kind, graph: LayerGraph, check: (now: number, isWorking: boolean) => boolean): Drain {
    const deadline = this.#now() + this.#budget.timeLeft()
    const drain = new Drain(kind, deadline, this.#gates, () => this.#engine.shutdown.isStopping)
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

  /** Keeps the gates of a drain for a moment, because the node has usually begun to leave by then, and lifts those that it can. */
  #linger(drain: Drain): Effect.Effect<void> {
    // The readers have stopped by the next turn of the event loop.
    const end = Effect.map(Effect.yieldNow, () => drain.linger("ended", this.#read()))
    const release = Effect.map(Effect.sleep(longestPause), () => {
      drain.linger("released", this.#read())
      if (drain.kind === "node") return false
      if (!this.#engine.shutdown.isLeaving || this.isFinishing)
        for (const intake of drain.readers.keys()) intake.hold?.(false)
      this.#resumeOwnSenders()
      return this.#gates.channelsOf(drain).length > 0
    })
    return Effect.asVoid(Effect.andThen(end, Effect.repeat(release, { while: (hasGates) => hasGates })))
  }
}
