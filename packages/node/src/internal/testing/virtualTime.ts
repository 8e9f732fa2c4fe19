import type * as Clock from "effect/Clock"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Scheduler from "effect/Scheduler"
import { MessageChannel } from "node:worker_threads"

interface Sleeper {
  readonly at: number
  readonly wake: () => void
}

/** A pending request to advance virtual time, up to `until` or until `isDone` returns true. */
interface Demand {
  readonly until: number
  readonly isDone: () => boolean
  readonly resolve: () => void
  readonly reject: (error: unknown) => void
}

/**
 * The longest step of virtual time, in milliseconds, when the test's fake timers are advanced along
 * with it.
 */
const maxFakeStep = 10

/**
 * A virtual clock that only advances during a call to `pass`. It relies on promises and a message
 * port alone, because fake timers don't replace those.
 */
export class VirtualTime {
  readonly clock: Clock.Clock
  /**
   * Runs fibers as microtasks, so that all of them have finished or are waiting before the clock
   * advances.
   */
  readonly scheduler: Scheduler.Scheduler = new Scheduler.MixedScheduler("async", (task) => {
    let isCancelled = false
    void Promise.resolve().then(() => isCancelled || task())
    return () => void (isCancelled = true)
  })
  readonly #advanceTimers: ((millis: number) => unknown) | undefined
  /** The sleeping fibers, sorted by their wake-up time, and then by when they went to sleep. */
  readonly #sleepers: Array<Sleeper> = []
  readonly #demands = new Set<Demand>()
  #elapsed = 0
  /** The wall clock when `#elapsed` was 0. */
  #origin: number
  #isMoving = false

  constructor(now: number, advanceTimers: ((millis: number) => unknown) | undefined) {
    this.#origin = now
    this.#advanceTimers = advanceTimers
    const millis = () => this.now
    const nanos = () => BigInt(Math.round(this.now * 1_000)) * 1_000n
    const monotonic = () => BigInt(Math.round(this.#elapsed * 1_000_000))
    this.clock = {
      currentTimeMillisUnsafe: millis,
      currentTimeMillis: Effect.sync(millis),
      currentTimeNanosUnsafe: nanos,
      currentTimeNanos: Effect.sync(nanos),
      monotonicTimeNanosUnsafe: monotonic,
      monotonicTimeNanos: Effect.sync(monotonic),
      sleep: (duration) => this.#sleep(Duration.toMillis(duration))
    }
  }

  /** The wall clock. Setting it fires no timer. */
  get now(): number {
    return this.#origin + this.#elapsed
  }

  set now(now: number) {
    this.#origin = now - this.#elapsed
  }

  /**
   * Advances the clock by `millis`, or until `isDone` returns true. Concurrent calls overlap
   * instead of adding up.
   */
  pass(millis: number, isDone = (): boolean => false): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#demands.add({ until: this.#elapsed + millis, isDone, resolve, reject })
      if (!this.#isMoving) void this.#move()
    })
  }

  async #move(): Promise<void> {
    this.#isMoving = true
    const { port1, port2 } = new MessageChannel()
    try {
      while (this.#demands.size > 0) {
        // A message through the port arrives only after all pending microtasks have run.
        await new Promise((resolve) => {
          port1.once("message", resolve)
          port2.postMessage(0)
        })
        // If a `pass` has just resolved, let its caller continue before the clock advances again.
        if (!this.#settleDemands()) await this.#step()
      }
    } catch (error) {
      for (const { reject } of this.#demands) reject(error)
      this.#demands.clear()
    } finally {
      port1.close()
      this.#isMoving = false
    }
  }

  /**
   * Resolves the calls to `pass` that have reached their goal, and returns whether there were any.
   */
  #settleDemands(): boolean {
    const met = [...this.#demands].filter(({ isDone, until }) => until <= this.#elapsed || isDone())
    for (const demand of met) {
      this.#demands.delete(demand)
      demand.resolve()
    }
    return met.length > 0
  }

  async #step(): Promise<void> {
    const from = this.#elapsed
    let to = Math.min(this.#sleepers[0]?.at ?? Infinity, this.#advanceTimers ? from + maxFakeStep : Infinity)
    for (const { until } of this.#demands) to = Math.min(to, until)
    this.#elapsed = to
    await this.#advanceTimers?.(to - from)
    while ((this.#sleepers[0]?.at ?? Infinity) <= to) this.#sleepers.shift()?.wake()
  }

  #sleep(millis: number): Effect.Effect<void> {
    if (millis <= 0) return Effect.yieldNow
    return Effect.callback((resume) => {
      const sleeper = { at: this.#elapsed + Math.ceil(millis), wake: () => resume(Effect.void) }
      this.#sleepers.splice(this.#sleepers.findLastIndex(({ at }) => at <= sleeper.at) + 1, 0, sleeper)
      return Effect.sync(() => {
        const index = this.#sleepers.indexOf(sleeper)
        if (index >= 0) this.#sleepers.splice(index, 1)
      })
    })
  }
}
