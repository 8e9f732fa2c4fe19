/** Conditions that a program waits for. They are checked again when something has changed. */
export class Conditions {
  readonly #checks = new Set<() => void>()
  #isScheduled = false

  /** Checks all conditions again, once for all calls in a turn of the event loop. */
  recheck(): void {
    if (this.#isScheduled) return
    this.#isScheduled = true
    setImmediate(() => {
      this.#isScheduled = false
      for (const check of this.#checks) check()
    })
  }

  /** Waits until `find` returns a value, and returns it. Fails with the error that `find` throws, and when the signal aborts. */
  until<A>(find: () => A | undefined, signal?: AbortSignal): Promise<A> {
    return new Promise((resolve, reject) => {
      const settle = (how: () => void): void => {
        this.#checks.delete(check)
        signal?.removeEventListener("abort", check)
        how()
      }
      const check = (): void => {
        try {
          signal?.throwIfAborted()
          const found = find()
          if (found !== undefined) settle(() => resolve(found))
        } catch (error) {
          settle(() => reject(error))
        }
      }
      this.#checks.add(check)
      signal?.addEventListener("abort", check)
      check()
    })
  }

  /** Waits like `until`, and returns `undefined` after `millis` milliseconds. */
  async within<A>(millis: number, find: () => A | undefined): Promise<A | undefined> {
    let isLate = false
    const timer = setTimeout(() => {
      isLate = true
      this.recheck()
    }, millis)
    try {
      const { found } = await this.until(() => {
        const found = find()
        return found !== undefined || isLate ? { found } : undefined
      })
      return found
    } finally {
      clearTimeout(timer)
    }
  }
}
