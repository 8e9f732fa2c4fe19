/** How long work waits after it may have ended its process. The same table applies to every kind of work. */

/** How long the last candidate waits for another after one death, in milliseconds. */
const lastWait = 5_000

/** The pause after two deaths, in milliseconds. A supervisor should restart a process in this time. */
const firstPause = 30_000

const maxPause = 600_000

/**
 * Work that never ends, such as a job, counts as healthy once it has run for this many milliseconds. That is shorter than the
 * longest pause, so that healthy work can recover between two attempts of a neighbour that crashes their process.
 */
export const healthyAfter = 300_000

/**
 * Returns the pause before the next attempt, in milliseconds since the last death. `deaths` is the number of processes
 * that have died in a row during the work, and `isLast` says that no other node could take the work over.
 */
export const quarantineAfter = (deaths: number, isLast: boolean): number => {
  if (deaths >= 2) return Math.min(firstPause * 4 ** (deaths - 2), maxPause)
  return deaths === 1 && isLast ? lastWait : 0
}
