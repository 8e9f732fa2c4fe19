/**
 * Counts the messages of a subscriber. A subject must not look fast by losing messages, so each has to arrive once, and in the order of
 * its publisher. The publishers take turns: of three, the second one publishes the messages 1, 4, 7 and so on.
 */
import { firstNumber } from "./client.ts"

export class Receipts {
  /** The number of the next message of each publisher. */
  readonly #expected: Array<number>
  readonly #probes = new Set<number>()
  #count = 0
  #fault: Error | undefined
  #waiting: { readonly total: number; readonly wake: () => void } | undefined

  constructor(publishers = 1) {
    this.#expected = Array.from({ length: publishers }, (_, publisher) => publisher)
  }

  /** Whether the probe of every publisher has arrived, which is a message with a number below the first. */
  get isProbed(): boolean {
    return this.#probes.size === this.#expected.length
  }

  add(n: number): void {
    if (n < firstNumber) return void this.#probes.add(n)
    const number = n - firstNumber
    const publisher = number % this.#expected.length
    if (number !== this.#expected[publisher]) {
      this.#fault ??= new Error(`expected message ${this.#expected[publisher]}, but received message ${number}`)
    }
    this.#expected[publisher] = number + this.#expected.length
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
