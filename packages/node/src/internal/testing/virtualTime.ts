import type * as Clock from "effect/Clock"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Scheduler from "effect/Scheduler"
import { MessageChannel } from "node:worker_threads"

interface Sleeper {
  readonly at: number
  readonly wake: () => void
}

/** Somebody who wants time to pass. */
interface Demand {
  readonly until: number
  readonly isDone: () => boolean
  readonly resolve: () => void
  readonly reject: (error: unknown) => void
}

/** The longest step while fake timers follow, in milliseconds. */
const maxFakeStep = 10

/** A clock that only moves while somebody wants it to. It uses nothing that fake timers replace: just promises and a message port. */
export class VirtualTime {
  readonly clock: Clock.Clock
  /** Runs fibers as promise jobs, so that they all come to rest before the next step. */
  readonly scheduler: Scheduler.Scheduler = new Scheduler.MixedScheduler("async", (task) => {
    let isCancelled = false
    void Promise.resolve().then(() => isCancelled || task())
    return () => void (isCancelled = true)
  })
  readonly #advanceTimers: ((millis: number) => unknown) | undefined
  /** Sorted by time, and then by age. */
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

  /** Lets some milliseconds pass, or fewer if `isDone` holds before. Several demands at once share the same time. */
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
        // After the turn of a port, every promise job has run that waits for nothing else.
        await new Promise((resolve) => {
          port1.once("message", resolve)
          port2.postMessage(0)
        })
        // Whoever continues after a demand does so before any more time passes.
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

  /** Returns whether any demand has been met. */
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
