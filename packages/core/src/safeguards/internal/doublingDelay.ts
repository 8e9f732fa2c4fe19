/** The delays between the attempts at something that keeps failing. This file imports nothing, so the live page can use it too. */

/** A series of delays, each of which is twice as long as the one before. */
export interface Delays {
  /** The first delay, in milliseconds. */
  readonly first: number
  /** The delay at which the doubling ends, in milliseconds. */
  readonly longest: number
  /** The share by which each delay varies in both directions, so that nodes don't retry at the same moment. Default: 0. */
  readonly jitter?: number
}

/** The delays before the app's failed work runs again. */
export const restartDelays: Delays = { first: 1_000, longest: 30_000 }

/** Returns the milliseconds to wait after one or more failures in a row. For jitter, pass a `random` number from 0 to 1. */
export const doublingDelay = ({ first, jitter = 0, longest }: Delays, failures: number, random = 0.5): number =>
  Math.min(first * 2 ** (failures - 1), longest) * (1 + jitter * (2 * random - 1))
