/**
 * Decides which of the readers that are finishing still take new messages. There is one rule:
 *
 * **A busy reader takes new messages only while older work may be waiting for them, and only as long as it can finish in time.**
 *
 * gc can't tell a channel of orders from one of replies. But a reply always comes after the work that asked for it, so nothing
 * can be waiting for the reader that has been busy the longest. That reader is closed, and stays so, while the others go on
 * serving it. Calls and jobs count as older than every reader. Readers that were first seen busy together keep each other open.
 */

/** What one check has found out about a reader. */
export interface Sample {
  readonly isBusy: boolean
  /** The number of messages that are waiting. */
  readonly backlog: number
  /** The number of messages that the reader has ever taken. */
  readonly taken: number
}

/** How a reader has got on while it was finishing. All times are in milliseconds. */
export class Pace {
  isClosed = false
  /** Since when the reader has been busy without a break. It is `Infinity` while the reader is idle. */
  busySince = Infinity
  /** An estimate of the time that the reader needs if it is closed now. */
  needs = 0
  #takenBefore = 0
  #longestBusy = 0

  get isBusy(): boolean {
    return this.busySince !== Infinity
  }

  note({ backlog, isBusy, taken }: Sample, now: number): void {
    if (!this.isBusy) this.#takenBefore = taken
    this.busySince = isBusy ? Math.min(this.busySince, now) : Infinity
    const busyFor = isBusy ? now - this.busySince : 0
    this.#longestBusy = Math.max(this.#longestBusy, busyFor)
    // The time of one message is unknown if listeners overlap, but it is never longer than the reader has been busy.
    this.needs = this.#longestBusy + (backlog * busyFor) / (taken - this.#takenBefore + 1)
  }
}

/** Closes the readers that have to stop taking messages. `isWorking` says whether calls or jobs are running. */
export const closeReaders = (
  readers: ReadonlyArray<{ readonly pace: Pace; readonly timeLeft: number }>,
  isWorking: boolean
): void => {
  const oldest = readers.reduce((since, { pace }) => Math.min(since, pace.busySince), Infinity)
  const first = readers.filter(({ pace }) => pace.isBusy && pace.busySince === oldest)
  if (!isWorking && first.length === 1) for (const { pace } of first) pace.isClosed = true
  for (const { pace, timeLeft } of readers) pace.isClosed ||= pace.needs >= timeLeft
}
