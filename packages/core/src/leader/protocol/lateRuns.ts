/** Decides when a run is too late to take place. Times are in milliseconds. */

/** How late a run may always start, unless the `catchUp` option is set. */
export const minCatchUp = 86_400_000

/** Whether a run has to be skipped. Without `catchUp`, it is kept for a day, or until the next one is due if that is longer. */
export const isTooLate = (
  due: number,
  now: number,
  next: (after: number) => number,
  catchUp: number | undefined
): boolean => (catchUp === undefined ? now - due > minCatchUp && now >= next(due) : now - due > catchUp)
