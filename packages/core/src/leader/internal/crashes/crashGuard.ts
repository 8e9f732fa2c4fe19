/**
 * Keeps a job or a schedule that ends its process from ending one leader after another.
 *
 * The candidates count the leaders that went down in a row while they were working. The next leader pauses before it starts
 * the work again, and pauses longer after each death. Nothing is dropped, because a kill looks just like a crash.
 *
 * Only the leader publishes the count, and only while it isn't zero, so healthy work sends nothing. The other candidates
 * remember that report. If the leader goes down while it is busy, or without a report, they add one. If it stops cleanly, they
 * adopt its count as it is. A process that turns out to be alive is taken off the count again, and the count is cleared when a
 * run has ended, or a job has run for long enough.
 *
 * A crash also counts against the healthy work in the same process. Jobs that are paused after the same death therefore get
 * pauses of different lengths, so that the next death tells them apart.
 *
 * `Tally` has these rules, and `storedDeaths.ts` carries the count through a restart of all candidates. This file owns the
 * report in the metadata, and the pause.
 */
import * as Cause from "effect/Cause"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Latch from "effect/Latch"
import * as Scope from "effect/Scope"
import { Cluster, type Service } from "../../../cluster/Cluster.ts"
import type { ClusterEvent } from "../../../nodes/ClusterEvent.ts"
import type { LocalNode } from "../../../nodes/LocalNode.ts"
import { deathsPrefix, readReport, type Sighting, Tally, writeReport } from "./protocol/deaths.ts"
import { jobPrefix, readEntry } from "../../protocol/jobMetadata.ts"
import { healthyAfter } from "./protocol/quarantine.ts"
import { isGone } from "../jobEvents.ts"
import { rivalsIn } from "../participants.ts"
import { reportQuarantine } from "./reportQuarantine.ts"
import { type Publish, publisher } from "../publisher.ts"
import { crashWindow, watchUncaught } from "./uncaught.ts"

/** The guards of each node. */
const neighbours = new WeakMap<LocalNode, Set<CrashGuard>>()

const stateOf = (event: ClusterEvent): Sighting["state"] => {
  if (event._tag === "Down" && event.reason !== "disconnected") return "lost"
  return isGone(event) ? "gone" : "present"
}

export class CrashGuard {
  readonly tally: Tally = new Tally()
  readonly #name: string
  readonly #cluster: Service
  readonly #clock: Clock.Clock
  readonly #publish: Publish
  /** Opens at each event that concerns the job, and is then replaced by a new latch. */
  #changed = Latch.makeUnsafe()
  #leads = false
  /** Whether any work uses this guard. A leader that only answers `isSelf` has nothing to report. */
  #hasWork = false
  /** The number of attempts in progress. Several jobs can share one leader. */
  #attempts = 0
  /** Whether the other candidates have been sent everything that they need to count the death of this node. */
  #isAnnounced = false
  /** When the last uncaught exception happened during an attempt, in milliseconds since 1970. */
  #uncaughtAt = -Infinity
  #hasConfessed = false
  /** The random share by which the pause after a number of deaths is lengthened, if other jobs are paused with it. */
  #draw = { count: 0, jitter: 0 }

  private constructor(name: string, cluster: Service, clock: Clock.Clock, scope: Scope.Scope) {
    this.#name = name
    this.#cluster = cluster
    this.#clock = clock
    this.#publish = publisher(cluster, deathsPrefix + name, scope)
  }

  /** Creates the guard of a candidate. Its report is removed when the scope closes. */
  static readonly make: (name: string) => Effect.Effect<CrashGuard, never, Cluster | Scope.Scope> = Effect.fnUntraced(
    function* (name: string) {
      const guard = new CrashGuard(name, yield* Cluster, yield* Clock.Clock, yield* Scope.fork(yield* Effect.scope))
      const all = neighbours.get(guard.#cluster.self) ?? new Set<CrashGuard>()
      neighbours.set(guard.#cluster.self, all.add(guard))
      yield* Effect.addFinalizer(() => Effect.sync(() => all.delete(guard)))
      yield* watchUncaught(() => {
        if (guard.#attempts > 0) guard.#uncaughtAt = guard.#now()
      })
      return guard
    }
  )

  onEvent(event: ClusterEvent): void {
    const { instance, metadata, self } = event.member
    if (self) return
    const runs = readEntry(metadata[jobPrefix + this.#name])?.runs === true
    const report = readReport(metadata[deathsPrefix + this.#name])
    this.tally.onSighting({ instance, state: stateOf(event), runs, report }, this.#leads, this.#now())
    const waiting = this.#changed
    this.#changed = Latch.makeUnsafe()
    waiting.openUnsafe()
  }

  /** Updates the report. It has to be there for as long as this node's entry says that it leads. */
  onRole(leads: boolean): Effect.Effect<void> {
    return Effect.suspend(() => {
      if (leads !== this.#leads) this.#isAnnounced = false
      this.#leads = leads
      return this.report
    })
  }

  /** Call this if the process exits without leaving, because its work is never told to stop then. */
  onExit(): void {
    this.#cluster.unstableHandle().fork(this.#confess)
  }

  /** Runs just before the candidate's entry goes. If this process has counted its own death, the pause only begins now. */
  readonly beforeEnd: Effect.Effect<void> = Effect.suspend(() => {
    if (!this.#hasConfessed) return Effect.void
    this.#hasConfessed = false
    this.tally.postpone(this.#now())
    return Effect.andThen(this.report, this.#announce)
  })

  /** Says that work will use this guard. */
  expectWork(): void {
    this.#hasWork = true
  }

  /** Brings the report in the metadata up to date. */
  readonly report: Effect.Effect<void> = Effect.suspend(() => {
    const report = this.#leads && this.#hasWork ? this.tally.report(this.#attempts > 0) : undefined
    if (report !== undefined) this.#isAnnounced = false
    const warn = Effect.sync(() => {
      const text = `cannot tell the other candidates how many processes went down during ${this.#name}, because this node's metadata is full, so it may not be paused if it crashes them; use fewer leaders, schedules or metadata, or shorter names`
      this.#cluster.unstableHandle().log.warn("no room for deaths", text, {})
    })
    return this.#publish(report && writeReport(report)).pipe(Effect.catch(() => warn))
  })

  /** Counts the death of this process, if it is stopping its work after an uncaught exception. */
  readonly #confess: Effect.Effect<void> = Effect.suspend(() => {
    const now = this.#now()
    if (now - this.#uncaughtAt > crashWindow) return Effect.void
    this.#uncaughtAt = -Infinity
    this.#hasConfessed = true
    this.tally.raise({ count: this.tally.deaths.count + 1, at: now })
    return this.report
  })

  /** Waits until the work may start, and returns whether there was a pause. */
  quarantine(kind: "job" | "schedule"): Effect.Effect<boolean> {
    return Effect.gen({ self: this }, function* () {
      let hasPaused = false
      for (let until = yield* this.#pausedUntil(); until > this.#now(); until = yield* this.#pausedUntil()) {
        hasPaused = true
        const work = { kind, name: this.#name, deaths: this.tally.deaths.count, until }
        yield* Effect.scoped(Effect.andThen(reportQuarantine(this.#cluster, work), this.#waitWhile(until)))
      }
      return hasPaused
    })
  }

  /**
   * Does the work, during which the death of this node counts. `onStop` runs when the work has ended, or as soon as it is
   * told to stop, because the process may exit before the work has obeyed.
   */
  attempt<A, E, R>(work: Effect.Effect<A, E, R>, onStop: Effect.Effect<void> = Effect.void): Effect.Effect<A, E, R> {
    const begin = Effect.suspend(() => {
      this.#attempts++
      this.tally.onAttempt()
      return Effect.andThen(
        this.report,
        Effect.forkChild(Effect.andThen(this.#announce, work), { uninterruptible: false })
      )
    })
    return Effect.acquireUseRelease(begin, Fiber.join, (fiber) =>
      Effect.gen({ self: this }, function* () {
        const isCutShort = fiber.pollUnsafe() === undefined
        // Work that has ended by itself has survived any uncaught exception.
        if (!isCutShort) this.#uncaughtAt = -Infinity
        fiber.interruptUnsafe()
        this.#attempts--
        yield* Effect.all([this.#confess, this.report, this.#announce, onStop], { discard: true })
        const exit = yield* Fiber.await(fiber)
        if (isCutShort && Exit.isFailure(exit) && !Cause.hasInterruptsOnly(exit.cause)) yield* exit
      })
    )
  }

  /** Guards a job, which counts as healthy once it has run for long enough. */
  job<A, E, R>(job: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> {
    const recover = Effect.suspend(() => {
      this.tally.clear()
      return this.report
    })
    return this.attempt(Effect.andThen(Effect.forkChild(Effect.delay(recover, healthyAfter)), job))
  }

  #now(): number {
    return this.#clock.currentTimeMillisUnsafe()
  }

  #jitter(): number {
    const { self } = this.#cluster
    const others = [...(neighbours.get(self) ?? [])].filter((other) => other !== this && other.#hasWork)
    if (!others.some(({ tally }) => this.tally.isPausedWith(tally))) return 0
    const { count } = this.tally.deaths
    if (this.#draw.count !== count)
      this.#draw = { count, jitter: (this.#cluster.unstableHandle().nonce()[0] ?? 0) / 256 }
    return this.#draw.jitter
  }

  #pausedUntil(): Effect.Effect<number> {
    if (this.tally.deaths.count === 0) return Effect.succeed(-Infinity)
    return Effect.map(this.#cluster.members, (members) =>
      this.tally.pausedUntil(rivalsIn(members, jobPrefix + this.#name).length === 0, this.#jitter(), this.#now())
    )
  }

  /** Waits until a time, unless an event moves the end of the pause. */
  #waitWhile(until: number): Effect.Effect<void> {
    return Effect.gen({ self: this }, function* () {
      for (let changed = this.#changed; (yield* this.#pausedUntil()) === until; changed = this.#changed) {
        if (this.#now() >= until) return
        yield* Effect.timeoutOption(changed.await, until - this.#now())
      }
    })
  }

  /**
   * Lets the links write the metadata, because the work may end the process without ever yielding. A TLS stream may first have
   * to finish its previous write, which takes a second turn of the event loop.
   */
  readonly #announce: Effect.Effect<void> = Effect.suspend(() => {
    if (this.#isAnnounced) return Effect.void
    this.#isAnnounced = true
    return Effect.andThen(Effect.yieldNow, Effect.yieldNow)
  })
}
