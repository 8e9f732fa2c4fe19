import { limits } from "./limits.ts"

/** The limits of log lines. */
export interface LogLimit {
  /** The interval between two lines of one key in milliseconds; `Infinity` writes only one. Default: a minute. */
  readonly every?: number
  /** The maximum number of keys in that time. Lines of further keys are not written. Default: 1,024. */
  readonly keys?: number
}

/**
 * Whether a log line of this key is due at `now`, in milliseconds. `writtenAt` has the time of the last line of each
 * key, and is updated if one is due.
 */
export const isLogDue = (
  writtenAt: Map<string, number>,
  key: string,
  now: number,
  { every = limits.logInterval, keys = limits.logKeys }: LogLimit = {}
): boolean => {
  const last = writtenAt.get(key)
  if (last !== undefined && now - last < every) return false
  writtenAt.delete(key)
  if (writtenAt.size >= keys) {
    for (const [oldest, at] of writtenAt) {
      if (now - at < every) return false
      writtenAt.delete(oldest)
      break
    }
  }
  writtenAt.set(key, now)
  return true
}
