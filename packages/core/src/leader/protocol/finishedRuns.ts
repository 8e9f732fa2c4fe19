/** The most stretches of runs that are remembered. */
const maxStretches = 16

/** Runs that followed each other without a skipped one. `next` is the time of the run after the last. */
interface Stretch {
  readonly first: number
  next: number
}

/**
 * The latest runs that have ended on this node, by the times at which they were due.
 *
 * A clock that is ahead makes a schedule do runs early. Once it is corrected, the schedule can't wait for its old position,
 * which may be years away. It goes on from the present instead, and leaves out the runs that it finds here.
 */
export class FinishedRuns {
  readonly #stretches: Array<Stretch> = []

  add(due: number, next: number): void {
    const last = this.#stretches.at(-1)
    if (last?.next === due) last.next = next
    else this.#stretches.push({ first: due, next })
    if (this.#stretches.length > maxStretches) this.#stretches.shift()
  }

  /** If a run has ended here, returns the time of the first run after its stretch. */
  resumesAt(due: number): number | undefined {
    return this.#stretches.find(({ first, next }) => first <= due && due < next)?.next
  }
}
