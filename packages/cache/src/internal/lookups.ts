/**
 * The lookups of one key that are under way, and the readers that wait for them.
 *
 * A reader may only get the result of a lookup that reflects every write that had returned before the read began. It *shares* a
 * running lookup if the node trusts its values, and the key hasn't been invalidated since that lookup began. Otherwise, it is
 * *queued* for the next one, which begins when the running one ends. However often a key is read, it thus has one lookup at a time.
 *
 * The exception is a lookup that seems to be stuck. A later reader then gets a new one, whose result serves the earlier readers
 * too. Each further lookup has twice as much time, so that a database that is merely slow isn't flooded.
 */
import * as Exit from "effect/Exit"

/** After this many milliseconds, a lookup no longer holds up the next. */
const stuckAfter = 3_000

export interface Host<A, E> {
  readonly now: () => number
  /** When the node last resumed from a pause. A lookup that was paused with it isn't stuck. */
  readonly resumedAt: () => number
  /** Returns a function that cancels the timer. */
  readonly after: (millis: number, action: () => void) => () => void
  /** Starts a lookup, which may end before this returns. Returns a function that interrupts it. */
  readonly start: (key: string, onExit: (exit: Exit.Exit<A, E>) => void) => () => void
  /** Called with a value that is still current. */
  readonly keep: (key: string, value: A) => void
  /** Called when the key has neither lookups nor readers. */
  readonly onIdle: (key: string) => void
  readonly onStuck: () => void
}

interface Lookup {
  readonly number: number
  readonly startedAt: number
  stop: () => void
}

interface Reader<A, E> {
  /** The number of the first lookup whose value it may get. */
  readonly first: number
  /** The number of the lookup whose failure it gets. */
  readonly own: number
  readonly resume: (exit: Exit.Exit<A, E>) => void
}

export class Lookups<A, E> {
  readonly #key: string
  readonly #host: Host<A, E>
  /** The oldest comes first. */
  #running: ReadonlyArray<Lookup> = []
  readonly #readers = new Set<Reader<A, E>>()
  /** The numbers of the next lookup, and of the first that began after the last invalidation. */
  #next = 0
  #firstCurrent = 0
  #cancelTimer: (() => void) | undefined

  constructor(key: string, host: Host<A, E>) {
    this.#key = key
    this.#host = host
  }

  /** Notes that the running lookups may return an old value. */
  invalidate(): void {
    this.#firstCurrent = this.#next
  }

  /** Adds a reader. Returns a function that removes it. */
  read(isTrusted: boolean, resume: Reader<A, E>["resume"]): () => void {
    const first = isTrusted ? this.#firstCurrent : this.#next
    const newest = this.#running.at(-1)
    const shares = newest !== undefined && newest.number >= first && this.#timeLeft() > 0
    const reader = { first, own: shares ? newest.number : this.#next, resume }
    this.#readers.add(reader)
    if (!shares) this.#startWhenDue()
    return () => {
      if (this.#readers.delete(reader)) this.#tidy()
    }
  }

  /** The milliseconds until another lookup may begin. */
  #timeLeft(): number {
    const newest = this.#running.at(-1)
    if (newest === undefined) return 0
    const since = Math.max(newest.startedAt, this.#host.resumedAt())
    return since + stuckAfter * 2 ** (this.#running.length - 1) - this.#host.now()
  }

  #startWhenDue(): void {
    const left = this.#timeLeft()
    if (left > 0) {
      this.#cancelTimer ??= this.#host.after(Math.ceil(left), () => this.#tidy())
      return
    }
    if (this.#running.length > 0) this.#host.onStuck()
    const lookup: Lookup = { number: this.#next++, startedAt: this.#host.now(), stop: () => {} }
    this.#running = [...this.#running, lookup]
    lookup.stop = this.#host.start(this.#key, (exit) => this.#onExit(lookup, exit))
  }

  #onExit(lookup: Lookup, exit: Exit.Exit<A, E>): void {
    if (!this.#running.includes(lookup)) return
    this.#running = this.#running.filter((each) => each !== lookup)
    const { number } = lookup
    const hasValue = Exit.isSuccess(exit)
    if (hasValue && number >= this.#firstCurrent) this.#host.keep(this.#key, exit.value)
    const served = [...this.#readers].filter(({ first, own }) => (hasValue ? first <= number : own === number))
    for (const reader of served) this.#readers.delete(reader)
    this.#tidy()
    for (const { resume } of served) resume(exit)
  }

  #hasReader(matches: (reader: Reader<A, E>) => boolean): boolean {
    for (const reader of this.#readers) if (matches(reader)) return true
    return false
  }

  /** Interrupts the lookups that nobody can use, and starts the one that queued readers are waiting for. */
  #tidy(): void {
    this.#cancelTimer?.()
    this.#cancelTimer = undefined
    const unused = this.#running.filter(({ number }) => !this.#hasReader(({ first }) => first <= number))
    this.#running = this.#running.filter((lookup) => !unused.includes(lookup))
    if (this.#readers.size === 0) this.#host.onIdle(this.#key)
    for (const { stop } of unused) stop()
    if (this.#hasReader(({ own }) => own === this.#next)) this.#startWhenDue()
  }
}
