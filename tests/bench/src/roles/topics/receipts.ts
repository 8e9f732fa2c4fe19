/** Counts the messages of a subscriber. A subject must not look fast by losing messages, so each has to arrive once and in order. */
import { now } from "../../clock.ts"
import { firstNumber } from "./client.ts"

export class Receipts {
  /** Whether a probe has arrived, which is a message with a number below the first. */
  isProbed = false
  /** While this is an array, it collects the time of each arrival. */
  times: Array<number> | undefined
  #count = 0
  #fault: Error | undefined
  #waiting: { readonly total: number; readonly wake: () => void } | undefined

  add(n: number): void {
    if (n < firstNumber) {
      this.isProbed = true
      return
    }
    this.times?.push(now())
    if (n !== firstNumber + this.#count) {
      this.#fault ??= new Error(`expected message ${this.#count}, but received message ${n - firstNumber}`)
    }
    this.#count++
    if (this.#count === this.#waiting?.total || this.#fault !== undefined) this.#waiting?.wake()
  }

  /** Waits until `total` messages have arrived, and fails if one was lost or repeated. Only one caller may wait at a time. */
  async reach(total: number): Promise<void> {
    if (this.#count < total && this.#fault === undefined) {
      await new Promise<void>((wake) => (this.#waiting = { total, wake }))
    }
    if (this.#fault !== undefined) throw this.#fault
  }
}
