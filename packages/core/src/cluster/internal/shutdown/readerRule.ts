/**
 * Decides which of the readers that are finishing still take new messages. There is one rule:
 *
 * **A reader takes new messages while other work may be waiting for them, and for as long as it can finish in time.**
 *
 * gc can't tell a channel of orders from one of replies. But as soon as a reader is the only one that is busy, and no call or job
 * is running, nothing can be waiting for it. That reader is closed, and stays so, while the others go on serving it.
 */

/**
 * The time within which readers have to be able to finish if all that keeps them open is each other, in milliseconds. Two that
 * are fed steadily would otherwise use up a `drainTimeout` of any length.
 */
const mutualTime = 1_500

/** A reader is being fed if its last message has arrived within this many milliseconds. */
const fedWithin = 200

/** What one check has found out about a reader. */
export interface Sample {
  readonly isBusy: boolean
  /** The number of messages that have ever arrived. */
  readonly arrived: number
  /** How many of those the reader hasn't got yet. */
  readonly waiting: number
  /** How many of those its async listeners are still handling. */
  readonly running: number
}

/** How a reader has got on while it was finishing. All times are in milliseconds. */
export class Pace {
  isClosed = false
  /** An estimate of the time that the reader needs if it is closed now. */
  needs = 0
  /** When a message was last found to have arrived. */
  fedAt = -Infinity
  /** Since when the reader has been busy without a break, and how many messages it had finished by then. */
  #busy: { readonly since: number; readonly finished: number } | undefined
  #longestBusy = 0
  #arrived = Infinity

  get isBusy(): boolean {
    return this.#busy !== undefined
  }

  note({ arrived, isBusy, running, waiting }: Sample, now: number): void {
    if (arrived > this.#arrived) this.fedAt = now
    this.#arrived = arrived
    const finished = arrived - waiting - running
    const busy = (this.#busy = isBusy ? (this.#busy ?? { since: now, finished }) : undefined)
    const busyFor = now - (busy?.since ?? now)
    const done = Math.max(finished - (busy?.finished ?? finished), 0)
    // Listeners may run side by side or wait for each other, and nothing shows which until one has finished.
    const backlog = done === 0 ? waiting : waiting + running
    this.#longestBusy = Math.max(this.#longestBusy, busyFor)
    // No message has taken longer than the reader has been busy, so that time is the margin for one more.
    this.needs = this.#longestBusy + (backlog * busyFor) / Math.max(done, 1)
  }
}

/** What a check knows about some readers that are finishing together. */
export interface Situation {
  readonly now: number
  readonly timeLeft: number
  /** Whether calls or jobs are running. */
  readonly isWorking: boolean
  /** Whether the members know that the readers are finishing, and what they had sent before that has arrived. */
  readonly isKnown: boolean
}

/** Closes the readers that have to stop taking messages. */
export const closeReaders = (readers: ReadonlyArray<Pace>, { isKnown, isWorking, now, timeLeft }: Situation): void => {
  const busy = readers.filter(({ isBusy }) => isBusy)
  const isMutual = !isWorking && busy.length > 1 && busy.every(({ fedAt }) => now - fedAt < fedWithin)
  for (const pace of readers) {
    const isAlone = isKnown && !isWorking && busy.length === 1 && pace.isBusy
    pace.isClosed ||= isAlone || pace.needs >= (isMutual ? Math.min(timeLeft, mutualTime) : timeLeft)
  }
}
