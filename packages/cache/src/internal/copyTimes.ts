/**
 * Notices that the copies of one large value are slow, whether each takes long, or a page reads the value again for every text in it.
 * Copies form a **run** while the time between them is shorter than they are. All times are in milliseconds.
 */

/** A run counts as slow each time that its copies have taken this long. */
const slowTime = 0.5

/** That has to happen this often without a quick run in between, because a garbage collection can make any copy slow. */
const slowInARow = 5

export class CopyTimes {
  #endedAt = -Infinity
  #runTime = 0
  #slowCount = 0

  /** Notes a copy, and returns whether the copies are slow. */
  add(startedAt: number, endedAt: number): boolean {
    const took = endedAt - startedAt
    if (startedAt - this.#endedAt > took) {
      if (this.#runTime < slowTime) this.#slowCount = 0
      this.#runTime = 0
    }
    if ((this.#runTime % slowTime) + took >= slowTime) this.#slowCount++
    this.#runTime += took
    this.#endedAt = endedAt
    return this.#slowCount >= slowInARow
  }
}
