/**
 * Work of the app that belongs to no request, call or reader, such as an export that outlives its request.
 *
 * A server of the app that closes before the node leaves waits for this work within its own time limit. A leaving node then waits
 * for it alongside its calls, and keeps its readers and servers open for it. That wait takes nothing from the `Budget` of a
 * node that is only stopping. Whatever is still running at the goodbye is logged.
 */
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Latch from "effect/Latch"
import type { FeatureShutdown } from "./shutdown.ts"

interface Task {
  /** What the log calls it, such as "waitUntil()". */
  readonly source: string
  readonly ended: Latch.Latch
}

export class BackgroundWork {
  readonly #shutdown: FeatureShutdown
  readonly #warn: (text: string) => void
  readonly #tasks = new Set<Task>()
  /** It is open while there are no tasks. */
  readonly #idle = Latch.makeUnsafe(true)
  /** Starts a wait for later tasks, once `finishAlongside` has begun. */
  #fork: ((wait: Effect.Effect<void>) => Fiber.Fiber<void>) | undefined
  #laterWait: Fiber.Fiber<void> | undefined
  /** Removes the participant. It is `undefined` once nothing waits any more. */
  #remove: (() => void) | undefined
  #hasWarnedLate = false

  /** `warn` has to work after the node has left, which the node's own log doesn't. */
  constructor(shutdown: FeatureShutdown, warn: (text: string) => void) {
    this.#shutdown = shutdown
    this.#warn = warn
    this.#remove = shutdown.join({
      isWorking: () => this.isWorking,
      finish: this.finishAlongside(Effect.void),
      goodbye: Effect.sync(() => this.close()),
      abandonedAtExit: () => (this.isWorking ? this.#describe() : undefined)
    })
  }

  get isWorking(): boolean {
    return this.#tasks.size > 0
  }

  /** Records that a task has begun. Returns the function that ends it. */
  begin(source: string): () => void {
    if (this.#remove === undefined) {
      const text = `cannot wait for a task of ${source}, because this node has left; start such work before the node leaves`
      if (!this.#hasWarnedLate) this.#warn(text)
      this.#hasWarnedLate = true
      return () => {}
    }
    const task: Task = { source, ended: Latch.makeUnsafe() }
    this.#tasks.add(task)
    // A handler that is finishing may start the first task. Without the condition, a chain of tasks could delay the goodbye for ever.
    if (this.#idle.closeUnsafe() && this.#shutdown.hasTimeLeft) this.#laterWait = this.#fork?.(this.#wait)
    return () => {
      if (this.#tasks.delete(task) && !this.isWorking) this.#idle.openUnsafe()
      task.ended.openUnsafe()
    }
  }

  /** Waits for the tasks that are running now, but not for later ones. It has no time limit. */
  readonly awaitCurrent: Effect.Effect<void> = Effect.suspend(() =>
    Effect.forEach([...this.#tasks], ({ ended }) => ended.await, { discard: true })
  )

  /** Waits for `others`, and for the tasks, including those that the others start. They get the time that the shutdown has left. */
  finishAlongside(others: Effect.Effect<void>): Effect.Effect<void> {
    return Effect.withFiber(({ context }) => {
      this.#fork = Effect.runForkWith(context)
      const later = Effect.suspend(() => (this.#laterWait === undefined ? Effect.void : Fiber.join(this.#laterWait)))
      return Effect.andThen(Effect.all([this.#wait, others], { concurrency: "unbounded" }), later)
    })
  }

  /** Stops waiting, and logs the tasks that are left. */
  close(): void {
    this.#remove?.()
    this.#remove = undefined
    if (!this.isWorking) return
    const text =
      `stopped waiting for ${this.#describe()} that did not finish in time; raise drainTimeout, or the closeTimeout of ` +
      "closeOnShutdown(), and add as much to your platform's grace period"
    this.#warn(text)
    this.#shutdown.noteCutOff()
    this.#tasks.clear()
    this.#idle.openUnsafe()
  }

  readonly #wait: Effect.Effect<void> = Effect.suspend(() => {
    if (!this.isWorking) return Effect.void
    const shutdown = this.#shutdown
    const timeout = shutdown.timers.sleep(shutdown.timeLeft())
    return shutdown.asWork(Effect.raceFirst(Effect.interruptible(this.#idle.await), timeout))
  })

  /** Returns a text such as "2 tasks of waitUntil()". */
  #describe(): string {
    const groups = Map.groupBy(this.#tasks, ({ source }) => source)
    return Array.from(
      groups,
      ([source, { length }]) => `${length} ${length === 1 ? "task" : "tasks"} of ${source}`
    ).join(" and ")
  }
}
