/**
 * Passes the runs of a schedule through its `CrashGuard`, and keeps the guard's count in the schedule's store, if it has one.
 *
 * A leader only uses the store if a run is in doubt: processes have died during it, or it was already overdue when this node
 * found no other leader. That is all that a restarted process can see of a crash. Other runs neither read nor write a count.
 */
import * as Effect from "effect/Effect"
import { afterDeath, released } from "./protocol/deaths.ts"
import type { CrashGuard } from "./crashGuard.ts"
import type { StoredDeaths } from "./storedDeaths.ts"

export class GuardedRuns {
  readonly #guard: CrashGuard
  readonly #store: StoredDeaths | undefined
  readonly #now: () => number
  #hasLooked = false
  /** Whether a process that no candidate has seen may have died during the next run. */
  #isInDoubt = false
  /** Whether the store may have a count that the end of a run has to clear. */
  #isStored = false

  constructor(guard: CrashGuard, store: StoredDeaths | undefined, now: () => number) {
    guard.expectWork()
    this.#guard = guard
    this.#store = store
    this.#now = now
    // Only a process that meets no leader reads the store, so all the present candidates have been replaced by then.
    guard.onOrderlyStop = Effect.suspend(() => (guard.tally.seesLeader ? Effect.void : this.#storeIdle(released)))
  }

  /** Records that no run is in progress, if the store may have a count. */
  #storeIdle(at: number): Effect.Effect<void> {
    const { count } = this.#guard.tally.deaths
    if (this.#store === undefined || (count === 0 && !this.#isStored)) return Effect.void
    this.#isStored = false
    return this.#store.set({ count, at, isBusy: false })
  }

  /** Notes the next run, and the stored time of the last one. Returns whether it has waited for the store. */
  onNextRun(due: number, lastRun: number | undefined): Effect.Effect<boolean> {
    return Effect.gen({ self: this }, function* () {
      const { tally } = this.#guard
      const isFirst = !this.#hasLooked
      this.#hasLooked = true
      tally.onNextRun(due)
      if (!isFirst || tally.hasMetLeader || due > this.#now() || this.#store === undefined) return false
      this.#isInDoubt = true
      const report = yield* this.#store.get
      // A run that has succeeded since the report has outdated it.
      if (report === undefined || (report.at !== released && report.at < (lastRun ?? 0))) return true
      tally.raise(afterDeath(report, this.#now()))
      // Record when the death was noticed, or each restart would begin the quarantine again.
      if (report.isBusy) yield* this.#store.set({ ...tally.deaths, isBusy: false })
      yield* this.#guard.report
      return true
    })
  }

  /** Does a run, and clears the count when it has ended. */
  attempt<A, R>(run: Effect.Effect<A, never, R>): Effect.Effect<A, never, R> {
    const { tally } = this.#guard
    const store = this.#store
    const record = Effect.suspend(() => {
      if (store === undefined || !this.#guard.isBusy) return Effect.void
      if (tally.deaths.count === 0 && !this.#isInDoubt) return Effect.void
      this.#isStored = true
      // If a run in doubt ends this process too, it has most likely ended the one that left it overdue.
      return store.set({ count: tally.report(true)?.count ?? 1, at: this.#now(), isBusy: true })
    })
    const onStop = Effect.suspend(() => this.#storeIdle(tally.deaths.at))
    const clear = Effect.sync(() => {
      this.#isInDoubt = false
      tally.clear()
    })
    return this.#guard.attempt(Effect.andThen(record, Effect.tap(run, clear)), onStop)
  }
}
