/**
 * Counts the messages of a subscriber. A subject must not look fast by losing messages, so each has to arrive once, and in the order of
 * its publisher. The publishers take turns: of three, the second one publishes the messages 1, 4, 7 and so on.
 */
import { firstNumber } from "./client.ts"

export class Receipts {
  /** The number of the next message of each publisher. */
  readonly #expected: Array<number>
  readonly #isWanted: (number: number) => boolean
  readonly #probes = new Set<number>()
  #count = 0
  /** How many of the first `#checked` messages are wanted. */
  #due = 0
  #checked = 0
  #fault: Error | undefined
  #wake: (() => void) | undefined

  /** `isWanted` tells whether the message with a number is on a topic of this subscriber. */
  constructor(publishers = 1, isWanted = (_number: number): boolean => true) {
    this.#isWanted = isWanted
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
    let expected = this.#expected[publisher] as number
    while (!this.#isWanted(expected)) expected += this.#expected.length
    if (number !== expected) this.#fault ??= new Error(`expected message ${expected}, but received message ${number}`)
    this.#expected[publisher] = number + this.#expected.length
    this.#count++
    if (this.#count === this.#due || this.#fault !== undefined) this.#wake?.()
  }

  /** Waits for as many messages as it wants of the first `total`, and fails if one was lost or repeated. Only one caller may wait at a time. */
  async reach(total: number): Promise<void> {
    for (; this.#checked < total; this.#checked++) if (this.#isWanted(this.#checked)) this.#due++
    if (this.#count < this.#due && this.#fault === undefined) await new Promise<void>((wake) => (this.#wake = wake))
    if (this.#fault !== undefined) throw this.#fault
  }
}
