/**
 * Lets the budget count the work that handlers do after an `await` (see `workBudget.ts`).
 *
 * That work runs in microtasks, once the port has stopped starting handlers. The port therefore only starts a **slice** of
 * handlers that don't answer immediately, lets the microtasks run, and adds their time to the budget before it starts the next slice.
 * No timer or I/O comes in between. Work that follows a timer or I/O can't be counted, because its handlers have all started by then.
 */
import { soon } from "../../safeguards/internal/soon.ts"

/** A test may install fake timers later. */
const { nextTick } = process

/** The size of a slice of quick handlers. The first slice of slow ones is as large, and mustn't get the node declared down. */
const maxSize = 16

/** Slices shrink until they take about this many milliseconds, so that the last one before a break exceeds the budget by little. */
const targetTime = 50

export class Slices {
  readonly #now: () => number
  readonly #onEnd: () => void
  #size = maxSize
  /** The number of handlers in the current slice. */
  #count = 0
  #startedAt = 0

  /** `onEnd` is called when the microtasks of a slice have run. */
  constructor(now: () => number, onEnd: () => void) {
    this.#now = now
    this.#onEnd = onEnd
  }

  get isOpen(): boolean {
    return this.#count > 0
  }

  /** Whether the last slice was so quick that its size hasn't been reduced. */
  get isQuick(): boolean {
    return this.#size === maxSize
  }

  get isFull(): boolean {
    return this.#count >= this.#size
  }

  /** Adds a handler that has returned without an answer. */
  add(): void {
    if (this.#count++ > 0) return
    this.#startedAt = this.#now()
    soon(this.#endAfterMicrotasks)
  }

  /** A tick that a microtask asks for follows all microtasks. */
  readonly #endAfterMicrotasks = (): void => nextTick(this.end)

  /** Ends the current slice. Call it regularly too, in case gc was imported under fake timers. */
  readonly end = (): void => {
    if (!this.isOpen) return
    const timeOfEach = (this.#now() - this.#startedAt) / this.#count
    this.#size = Math.max(1, Math.min(maxSize, Math.floor(targetTime / timeOfEach)))
    this.#count = 0
    this.#onEnd()
  }
}
