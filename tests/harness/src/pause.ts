const interval = 50
let last = performance.now()
let total = 0

/** Counts a pause that has just ended, and returns the time. Readers call it too, since they may run before the timer does. */
const update = (): number => {
  const now = performance.now()
  if (now - last > 5 * interval) total += now - last - interval
  last = now
  return now
}

setInterval(update, interval).unref()

/**
 * The total time that this process has paused since the module was loaded, in milliseconds. Delays below 200 ms are not counted. A
 * process pauses when the host suspends its machine or gives the cores to others.
 */
export const pausedTime = (): number => {
  update()
  return total
}

/** A clock in milliseconds that stops while the process pauses. Use it only for upper bounds: timers run on during a pause. */
export const runningTime = (): number => update() - total
