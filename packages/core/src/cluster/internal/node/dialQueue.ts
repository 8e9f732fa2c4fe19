import type * as Clock from "effect/Clock"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import type * as Fiber from "effect/Fiber"
import { ProcessDialLimit, type LimitedDial } from "../../../protocol/node/dialing/processDialLimit.ts"
import { isUrgent } from "../../../protocol/node/dialing/nodeDialLimit.ts"
import type { Engine } from "./engine.ts"

interface Turn extends LimitedDial {
  start?: () => void
}

/**
 * Queues the dials of all nodes in this process that share a clock, and starts each when `ProcessDialLimit` allows it.
 */
class DialQueue {
  readonly #limit = new ProcessDialLimit<Turn>()
  readonly #clock: Clock.Clock
  /** The timer for the next queued dial. It isn't tied to any node's scope, and only runs while dials are waiting. */
  #timer: Fiber.Fiber<void> | undefined
  #timerAt = Infinity

  constructor(clock: Clock.Clock) {
    this.#clock = clock
  }

  add(turn: Turn): void {
    this.#start(this.#limit.add(turn, this.#now()))
  }

  remove(turn: Turn, isAnswered: boolean): void {
    this.#start(this.#limit.remove(turn, isAnswered, this.#now()))
  }

  #now(): number {
    return Number(this.#clock.monotonicTimeNanosUnsafe()) / 1_000_000
  }

  #start(due: ReadonlyArray<Turn>): void {
    for (const { start } of due) start?.()
    const now = this.#now()
    const at = this.#limit.dueAt(now)
    if (at >= this.#timerAt && at < Infinity) return
    this.#timer?.interruptUnsafe()
    this.#timerAt = at
    this.#timer =
      at === Infinity
        ? undefined
        : Effect.runFork(
            Effect.map(this.#clock.sleep(Duration.millis(Math.max(1, Math.ceil(at - now)))), this.#onTimer)
          )
  }

  readonly #onTimer = (): void => {
    const due = this.#limit.onTimer(this.#timerAt, this.#now())
    this.#timer = undefined
    this.#timerAt = Infinity
    this.#start(due)
  }
}

/** There is one queue for each clock, because a test's virtual clock may stand still while the others run. */
const byClock = new WeakMap<Clock.Clock, DialQueue>()

/**
 * Runs a dial once the process-wide limit on dials allows it, and never synchronously. Dials on the simulated network
 * bypass the limit, so that a simulation depends only on its seed, and not on other nodes in the process.
 */
export const inTurn = <A, E, R>(
  engine: Engine,
  id: number,
  target: string,
  dial: () => Effect.Effect<A, E, R>
): Effect.Effect<A, E, R> => {
  const { clock, transport } = engine.parts
  const run = Effect.flatMap(Effect.yieldNow, dial)
  if (transport.protocols.includes("memory")) return run
  const queue = byClock.getOrInsertComputed(clock, () => new DialQueue(clock))
  const turn: Turn = { node: engine, target, isUrgent: () => isUrgent(engine.state, id) }
  const started = Effect.callback<void>((resume) => {
    turn.start = () => resume(Effect.void)
    queue.add(turn)
  })
  return Effect.onExit(Effect.andThen(started, run), (exit) =>
    Effect.sync(() => queue.remove(turn, Exit.isSuccess(exit)))
  )
}
