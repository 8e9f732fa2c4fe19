/**
 * What "closed" means for everything in this package. The cluster object has a `Lifetime`, and each thing that the app opens
 * through it has one inside that. Once a lifetime is over:
 *
 * - No listener is called any more, apart from the thing's last event. An event that is being emitted still reaches all of
 *   its listeners, as it does with any `EventEmitter`.
 * - Every loop ends. It first gets the messages that had already arrived, unless the app has closed its subscription.
 * - Everything inside it is over too, and so is whatever the app opens there later.
 *
 * `IsolatedEmitter` keeps the first promise, and each class keeps the second in an action that it passes to `onEnd`.
 */
export class Lifetime {
  #isOver = false
  readonly #actions = new Set<() => void>()

  constructor(outer?: Lifetime) {
    if (outer !== undefined) this.onEnd(outer.onEnd(() => this.end()))
  }

  get isOver(): boolean {
    return this.#isOver
  }

  /** Runs `action` at the end, or immediately if that has passed. Returns a function that cancels this. */
  onEnd(action: () => void): () => void {
    if (this.#isOver) action()
    else this.#actions.add(action)
    return () => void this.#actions.delete(action)
  }

  end(): void {
    if (this.#isOver) return
    this.#isOver = true
    for (const action of this.#actions) action()
    this.#actions.clear()
  }
}
