import type { Calls } from "@gc/core/unstable/Calls"
import { logCause, quoted } from "@gc/core/unstable/Safeguards"
import type * as Cause from "effect/Cause"
import { Deadlines } from "./deadlines.ts"

/** How long further failures are collected after the first, in milliseconds. */
const delay = 1_000

/** Logs the stops that fail together in one line, because thousands do so when a database is away. */
export class FailedStops {
  readonly #node: Calls["node"]
  readonly #registry: string
  readonly #timer: Deadlines<FailedStops>
  #first: { readonly key: string; readonly cause: Cause.Cause<unknown> } | undefined
  #count = 0
  #isCollecting = false

  constructor(node: Calls["node"], registry: string) {
    this.#node = node
    this.#registry = registry
    this.#timer = new Deadlines(node, delay, () => this.#isCollecting || this.log())
  }

  add(key: string, cause: Cause.Cause<unknown>): void {
    this.#first ??= { key, cause }
    if (++this.#count === 1) this.#timer.set(this)
  }

  /** Logs nothing until you call `log`. */
  collect(): void {
    this.#isCollecting = true
  }

  log(): void {
    if (this.#first === undefined) return
    const { cause, key } = this.#first
    const text =
      this.#count === 1
        ? `the stop of 1 key in the registry ${this.#registry} failed, so its state may be lost; it was ${quoted(key)}`
        : `the stops of ${this.#count} keys in the registry ${this.#registry} failed, so their state may be lost; the first was ${quoted(key)}`
    this.#first = undefined
    this.#count = 0
    this.#node.fork(logCause(text, cause))
  }
}
