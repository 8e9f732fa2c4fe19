/** How many milliseconds a problem has to last before the first warning about it. */
const firstDelay = 2_000
/** The time between two warnings about the same problem, in milliseconds. */
const interval = 60_000

/**
 * Throttles warnings: a problem is reported once it has lasted 2 seconds, and then once a minute.
 */
export class LastingProblems {
  /** The time of the next warning about each problem, by key. */
  readonly #dueAt = new Map<string, number>()

  /**
   * Takes the texts of all current problems by key, and returns those that should be logged now.
   */
  due(current: ReadonlyMap<string, string>, now: number): ReadonlyArray<string> {
    for (const key of this.#dueAt.keys()) if (!current.has(key)) this.#dueAt.delete(key)
    const warnings: Array<string> = []
    for (const [key, text] of current) {
      const dueAt = this.#dueAt.get(key)
      if (dueAt === undefined || dueAt <= now) this.#dueAt.set(key, now + (dueAt === undefined ? firstDelay : interval))
      if (dueAt !== undefined && dueAt <= now) warnings.push(text)
    }
    return warnings
  }
}
