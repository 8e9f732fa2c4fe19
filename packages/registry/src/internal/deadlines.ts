import type { Calls } from "@gc/core/unstable/Calls"
import * as Effect from "effect/Effect"
import type * as Fiber from "effect/Fiber"

/** Gives many subjects the same time, with a single timer. Their deadlines are therefore in the order in which they were set. */
export class Deadlines<A> {
  readonly #node: Calls["node"]
  readonly #millis: number
  readonly #onDue: (subject: A) => void
  readonly #dueAt = new Map<A, number>()
  #timer: Fiber.Fiber<void> | undefined

  constructor(node: Calls["node"], millis: number, onDue: (subject: A) => void) {
    this.#node = node
    this.#millis = millis
    this.#onDue = onDue
  }

  /** Starts the time of a subject, or starts it again. */
  set(subject: A): void {
    if (this.#millis === Infinity) return
    this.#dueAt.delete(subject)
    this.#dueAt.set(subject, this.#node.now() + this.#millis)
    if (this.#timer === undefined) this.#sleep(this.#millis)
  }

  delete(subject: A): void {
    this.#dueAt.delete(subject)
  }

  clear(): void {
    this.#dueAt.clear()
    this.#timer?.interruptUnsafe()
    this.#timer = undefined
  }

  #sleep(millis: number): void {
    this.#timer = this.#node.fork(Effect.map(Effect.sleep(Math.ceil(millis)), () => this.#onTimer()))
  }

  #onTimer(): void {
    const now = this.#node.now()
    for (const [subject, dueAt] of this.#dueAt) {
      if (dueAt > now) return this.#sleep(dueAt - now)
      this.#dueAt.delete(subject)
      this.#onDue(subject)
    }
    this.#timer = undefined
  }
}
