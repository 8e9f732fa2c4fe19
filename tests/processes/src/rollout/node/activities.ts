import { setTimeout as sleep } from "node:timers/promises"

/** Repeats each activity, with its pause in milliseconds, until the returned function is called. That waits for the ones in progress. */
export const repeatAll = (
  activities: ReadonlyArray<readonly [pause: number, act: () => Promise<unknown>]>
): (() => Promise<unknown>) => {
  const stopping = new AbortController()
  const loops = activities.map(async ([pause, act]) => {
    while (!stopping.signal.aborted) {
      await act()
      await sleep(pause, undefined, { signal: stopping.signal }).catch(() => {})
    }
  })
  return () => {
    stopping.abort()
    return Promise.all(loops)
  }
}
