/**
 * One key on a node that serves it, from its claim to the end of its `stop`. It goes through these phases:
 *
 * 1. **claiming**: the node asks the members whether they have claimed the key too (see `keyServer.ts`).
 * 2. **starting**: the app's `start` runs, while the requests for it wait.
 * 3. **running**: the key is a hold, whose calls take turns (see `turns.ts`).
 * 4. **ending**: it refuses new calls, and waits for its running handlers. Its streams are then cut off.
 * 5. **stopping**: the app's `stop` runs. The key keeps its entry, so that a node without a link to this one can hear of it.
 * 6. **gone**: the key is free, and its callers ask for a new start.
 */
import type { Calls, Served } from "@gc/core/unstable/Calls"
import { soon } from "@gc/core/unstable/Features"
import type * as Cause from "effect/Cause"
import type { Deadlines } from "./deadlines.ts"
import type { FailedStops } from "./failedStops.ts"
import { type Accept, type HoldEnd, refuse, type StartedHold } from "./holds.ts"
import { subjectOf } from "./texts.ts"
import { type TurnRules, Turns } from "./turns.ts"
import { startAnswer } from "./wire.ts"

export type StopReason = "idle" | "closed" | "shutdown" | "replaced"

/** Answers a request that has been waiting for a start. */
export type Reply = (call: Served) => void

/** How an API tells the engine what the app's functions have done. Whatever comes too late is ignored. */
interface KeyEvents {
  onStarted(accept: Accept): void
  /** `reply` sends the app's error to a caller. */
  onStartFailed(reply: Reply): void
  onStopped(failure?: Cause.Cause<unknown>): void
  /** The app wants the key to end. */
  close(): void
}

/** What an API has started for one key. */
export interface Instance {
  /** Runs the app's `stop`. */
  stop(reason: StopReason): void
  /** Cancels whatever is left. It is called once, when the key has gone in whatever way. */
  abort(): void
}

/** Runs the app's `start`. */
export type Start = (key: string, events: KeyEvents) => Instance

/** What the keys of a server share. */
export interface KeyParts extends TurnRules {
  readonly node: Calls["node"]
  readonly registry: string
  readonly start: Start
  /** Returns `undefined` if the node has left. */
  readonly hold: (key: string, accept: Accept, onEnd: (why: HoldEnd) => void) => StartedHold | undefined
  readonly starting: Deadlines<StartedKey>
  readonly idle: Deadlines<StartedKey>
  readonly stopping: Deadlines<StartedKey>
  readonly failedStops: FailedStops
  readonly onStopping: (key: StartedKey) => void
  readonly onGone: (key: StartedKey) => void
}

export const askAgain: Reply = (call) => refuse(call, startAnswer.later)

export const failWith =
  (detail: string): Reply =>
  (call) => {
    call.outcome = "failed"
    call.answer(startAnswer.failed, JSON.stringify(detail))
  }

export class StartedKey implements KeyEvents {
  readonly key: string
  phase: "claiming" | "starting" | "running" | "ending" | "stopping" | "gone" = "claiming"
  readonly #parts: KeyParts
  /** The requests that are waiting for this start, or for the next one. */
  #waiting: Set<Served> | undefined
  #instance: Instance | undefined
  #held: StartedHold | undefined
  #turns: Turns | undefined
  /** The first reason for which the key has to end, unless it is replaced, which `stop` has to know. */
  #reason: StopReason | undefined

  constructor(key: string, parts: KeyParts) {
    this.key = key
    this.#parts = parts
  }

  /** Answers a request once the key is running, or has gone. */
  onRequest(call: Served): void {
    if (this.phase === "running") return call.answer(startAnswer.running, `${this.#held?.hold.rank}`)
    const waiting = (this.#waiting ??= new Set()).add(call)
    call.onEnded = () => void waiting.delete(call)
  }

  start(): void {
    this.phase = "starting"
    this.#parts.starting.set(this)
    this.#instance = this.#parts.start(this.key, this)
  }

  onStarted(accept: Accept): void {
    if (this.phase !== "starting") return
    const { hold, idle, starting } = this.#parts
    starting.delete(this)
    // The callers would otherwise start the key again and again.
    if (this.#reason === "closed") this.#reply(failWith("its start has closed the key"))
    if (this.#reason !== undefined) return this.#stop()
    const turns = (this.#turns = new Turns(this.#parts, this, accept))
    const receive: Accept = (call, input, id, wantsResult) => turns.receive(call, input, id, wantsResult)
    this.#held = hold(this.key, receive, (why) => this.#onHoldEnd(why))
    if (this.#held === undefined) return this.#stop()
    this.phase = "running"
    idle.set(this)
    // One request stands for the start in the counts, however many nodes have asked for it.
    const first = this.#waiting?.values().next().value
    if (first !== undefined) first.outcome = "answered"
    this.#reply((call) => this.onRequest(call))
  }

  onStartFailed(reply: Reply): void {
    if (this.phase === "starting") this.drop(reply)
  }

  onUnused(): void {
    if (this.phase === "running") this.#parts.idle.set(this)
    else this.#stopIfEnded()
  }

  onIdleTimeout(): void {
    if (this.#turns?.isUsed === false) this.end("idle")
  }

  close(): void {
    this.end("closed")
  }

  end(reason: StopReason): void {
    this.#reason ??= reason
    if (this.phase !== "running") return
    this.phase = "ending"
    this.#parts.idle.delete(this)
    this.#turns?.refuseQueued()
    this.#held?.hold.refuseCalls("released")
    this.#stopIfEnded()
  }

  /** Ends the key, because its server is closing. The waiting requests turn to another node. */
  shutDown(): void {
    if (this.phase === "claiming") return this.drop(askAgain)
    this.#reply(askAgain)
    this.end("shutdown")
  }

  /** Stops waiting for the key's `start` or its handlers. */
  cutOff(): void {
    if (this.phase === "starting") return this.drop(askAgain)
    this.#held?.hold.end("closed")
    if (this.phase === "ending") this.#stop()
  }

  onStopped(failure?: Cause.Cause<unknown>): void {
    if (this.phase !== "stopping") return
    if (failure !== undefined) this.#parts.failedStops.add(this.key, failure)
    this.drop(askAgain)
  }

  /** Frees the key, without a `stop` if that hasn't run. */
  drop(reply: Reply): void {
    const { onGone, starting, stopping } = this.#parts
    if (this.phase !== "claiming") soon(() => this.#instance?.abort())
    this.phase = "gone"
    starting.delete(this)
    stopping.delete(this)
    this.#held?.free()
    onGone(this)
    this.#reply(reply)
  }

  #onHoldEnd(why: HoldEnd): void {
    if (why === "replaced") {
      const { node, registry } = this.#parts
      const text =
        `${subjectOf(registry, this.key)} is also running on another node, as happens after a partition or a long pause; ` +
        "the newer copy stays, and this one stops"
      node.log("Warn", `replaced ${registry}`, text, { registry })
      this.end((this.#reason = "replaced"))
    }
    this.#stopIfEnded()
  }

  #stopIfEnded(): void {
    if (this.phase === "ending" && this.#held?.hold.endedBy !== undefined && this.#turns?.isUsed === false) this.#stop()
  }

  #stop(): void {
    this.phase = "stopping"
    this.#parts.stopping.set(this)
    this.#parts.onStopping(this)
    // The app must not run in the middle of a change, or of its own `close`.
    soon(() => this.#instance?.stop(this.#reason ?? "shutdown"))
  }

  #reply(reply: Reply): void {
    const waiting = this.#waiting
    this.#waiting = undefined
    waiting?.forEach((call) => reply(call))
  }
}
