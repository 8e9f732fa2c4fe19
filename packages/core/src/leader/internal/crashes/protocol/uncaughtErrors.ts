/**
 * Decides which uncaught error is the reason why a process stops. Many apps handle one by leaving the cluster, which looks just like a deploy.
 *
 * An exception counts if the process stops soon after it. A rejection needs more evidence, because many apps only log those, and may
 * have some at any time. Only the first one can count, since an app that ends on rejections has no later ones. It is also cleared
 * if a signal begins the stop, and it only counts against work that is being stopped for good.
 */

/** A process that stops within this many milliseconds after an uncaught error counts as having crashed. */
const crashWindow = 30_000

/** A signal within this many milliseconds after a rejection comes from the app's own handler. */
const ownSignalTime = 250

/** An uncaught error, with its time in milliseconds since 1970. */
export interface Uncaught {
  readonly at: number
}

export class UncaughtErrors {
  #exception: Uncaught | undefined
  /** The first rejection, unless the app has survived it. */
  #rejection: Uncaught | undefined
  /** An error in a process that is already stopping isn't the reason for its end. */
  #isStopping = false

  onException(now: number): void {
    if (!this.#isStopping) this.#exception = { at: now }
  }

  /** Only call this for the first rejection. */
  onRejection(now: number): void {
    if (!this.#isStopping) this.#rejection = { at: now }
  }

  onStopping(hasSignal: boolean, now: number): void {
    this.#isStopping = true
    const rejection = this.#rejection
    if (hasSignal && rejection !== undefined && now - rejection.at > ownSignalTime) this.#rejection = undefined
  }

  /** Returns the latest error that counts. `isMove` says that the work may only be going to another node, while this one goes on. */
  recent(isMove: boolean, now: number): Uncaught | undefined {
    const [exception, rejection] = [this.#exception, this.#rejection]
    const counts = rejection !== undefined && (this.#isStopping || !isMove)
    const last = counts && rejection.at > (exception?.at ?? -Infinity) ? rejection : exception
    return last !== undefined && now - last.at <= crashWindow ? last : undefined
  }
}
