/** How long work waits after it may have ended its process. The same rules apply to every kind of work. */
import { createHash } from "node:crypto"

/** How many processes have died in a row, and when the last one did, in milliseconds since 1970. */
export interface Deaths {
  readonly count: number
  readonly at: number
}

/** How long the last candidate waits for another after a single death, in milliseconds. It is short, because that delays a failover. */
export const lastWait = 5_000

/** A supervisor should restart a process within this many milliseconds, so this is the quarantine after two deaths. */
export const restartTime = 30_000

const maxQuarantine = 600_000

/** The share by which a quarantine can be longer. The first one then still ends within 45 seconds of a silent death. */
const maxJitter = 0.25

/**
 * Work that never ends, such as a job, counts as healthy once it has run for this many milliseconds. That is shorter than the
 * longest quarantine, so that healthy work can recover between two attempts of a neighbour that crashes their process.
 */
export const healthyAfter = 300_000

/**
 * Returns the shortest wait before the next attempt, in milliseconds since the last death. `deaths` is the number of processes
 * that have died in a row during the work, and `isLast` says that no other node could take the work over.
 */
export const quarantineAfter = (deaths: number, isLast: boolean): number => {
  if (deaths >= 2) return Math.min(restartTime * 4 ** (deaths - 2), maxQuarantine)
  return deaths === 1 && isLast ? lastWait : 0
}

/**
 * Returns the length of the quarantine of the work with this key, in milliseconds. A crash also counts against the healthy work in
 * the same process, so each key gets another length, and the next death tells them apart. All nodes agree on it.
 */
export const quarantineOf = (key: string, deaths: number): number => {
  const jitter = createHash("sha256").update(`${deaths} ${key}`).digest().readUInt16BE() / 2 ** 16
  return Math.floor(quarantineAfter(deaths, false) * (1 + maxJitter * jitter))
}

/**
 * Returns until when the last candidate waits for another. After several deaths, it also waits until `backAt` for one that has gone,
 * because a crash would now take down the last server, and with it the count of a job.
 */
export const lastWaitsUntil = ({ at, count }: Deaths, backAt: number): number => {
  if (count === 0) return -Infinity
  return Math.max(at + lastWait, count === 1 ? -Infinity : backAt)
}
