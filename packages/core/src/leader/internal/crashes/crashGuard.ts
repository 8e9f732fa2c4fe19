/**
 * Keeps a job or a schedule that ends its process from ending one leader after another.
 *
 * The candidates count the leaders that went down in a row while they were working. The next leader keeps the work in
 * **quarantine** before it starts it again, and for longer after each death. Nothing is dropped, because a kill looks like a crash.
 *
 * Only the leader publishes the count, and only while it isn't zero, so healthy work sends nothing. The other candidates
 * remember that report. If the leader goes down while it is busy, or without a report, they add one. If it stops cleanly, they
 * adopt its count as it is. A leader that is told to stop reports that it isn't busy, so it doesn't matter how it ends. A process
 * that turns out to be alive is taken off the count again, and the count is cleared when a run has ended, or a job has run for long
 * enough. During a quarantine, the other candidates line up behind the youngest, which makes the next attempt.
 *
 * `protocol/quarantine.ts` has the times, and `protocol/deploys.ts` tells deploys from crashes. The guard of `@gc/effect-cluster`
 * shares both. `Tally` keeps the count, and `storedDeaths.ts` carries it through a restart of all candidates. This file owns the
 * report in the metadata, and the wait.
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
import type { Member } from "../../../nodes/Member.ts"
import { isStopping } from "../../../protocol/wire/ownKeys.ts"
import { rankWhileStopping } from "../../protocol/election.ts"
import { jobPrefix, readEntry } from "../../protocol/jobMetadata.ts"
import { isGone } from "../jobEvents.ts"
import { jobsOn } from "../nodeJobs.ts"
import { type Publish, publisher } from "../publisher.ts"
import {
  deathsPrefix,
  endOfQuarantine,
  readReport,
  released,
  type Report,
  type Sighting,
  Tally,
  writeReport
} from "./protocol/deaths.ts"
import { Departures, type Process, youngestOf } from "./protocol/deploys.ts"
import { type Deaths, healthyAfter, lastWaitsUntil } from "./protocol/quarantine.ts"
import { logEarlyAttempt, reportQuarantine } from "./reportQuarantine.ts"
import { type Uncaught, watchUncaught } from "./uncaught.ts"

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
  readonly #departures: Departures
  readonly #recentUncaught: () => Uncaught | undefined
  /** Opens at each event that concerns the job, and is then replaced by a new latch. */
  #changed = Latch.makeUnsafe()
  #leads = false
  /** Whether any work uses this guard. A leader that only answers `isSelf` has nothing to report. */
  #hasWork = false
  /** The number of attempts in progress. Several jobs can share one leader. */
  #attempts = 0
  /** Whether the other candidates have been sent everything that they need to count the death of this node. */
  #isAnnounced = false
  /** The last uncaught exception that isn't held against the work, or that has been counted. */
  #excused: Uncaught | undefined
  #hasConfessed = false
  /** Whether the process is stopping for another reason than a crash. */
  #isStopping = false
  /** How many jobs or runs are waiting for the end of their quarantine. */
  #waiting = 0
  /** Is called when work begins to wait. */
  onWait: () => void = () => {}
  /** Runs when the process is told to stop, and again when the candidate ends, unless the process has crashed. */
  onOrderlyStop: Effect.Effect<void> = Effect.void

  private constructor(
    name: string,
    cluster: Service,
    clock: Clock.Clock,
    scope: Scope.Scope,
    recentUncaught: () => Uncaught | undefined,
    self: Process
  ) {
    this.#name = name
    this.#cluster = cluster
    this.#clock = clock
    this.#publish = publisher(cluster, deathsPrefix + name, scope)
    this.#departures = new Departures(self)
    this.#recentUncaught = recentUncaught
  }

  /** Creates the guard of a candidate. Its report is removed when the scope closes. */
  static readonly make: (name: string) => Effect.Effect<CrashGuard, never, Cluster | Scope.Scope> = Effect.fnUntraced(
    function* (name: string) {
      const cluster = yield* Cluster
      const scope = yield* Scope.fork(yield* Effect.scope)
      // Only the member has the version of the app.
      const self = (yield* cluster.members).find((member) => member.self) ?? cluster.self
      const guard = new CrashGuard(name, cluster, yield* Clock.Clock, scope, yield* watchUncaught(cluster), self)
      const all = jobsOn(cluster.unstableHandle()).guards.add(guard)
      yield* Effect.addFinalizer(() => Effect.sync(() => all.delete(guard)))
      return guard
    }
  )

  onEvent(event: ClusterEvent): void {
    const { member } = event
    if (member.self) return
    const now = this.#now()
    const entry = readEntry(member.metadata[jobPrefix + this.#name])
    const report = readReport(member.metadata[deathsPrefix + this.#name])
    const sighting = { instance: member.instance, state: stateOf(event), runs: entry?.runs === true, report }
    this.tally.onSighting(sighting, this.#leads, now)
    const isOrderly = event._tag === "Left" || isStopping(member.metadata)
    if (isGone(event)) this.#departures.onGone({ process: member, at: now, isOrderly })
    else if (entry !== undefined) this.#departures.onCandidate(member)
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

  /** Call this when the process is told to stop. Its death then doesn't count, unless an uncaught exception has come first. */
  onStopping(): void {
    if (this.#recentUncaught() !== undefined) return
    this.#isStopping = true
    this.#cluster.unstableHandle().fork(Effect.andThen(this.report, this.onOrderlyStop))
  }

  /** Call this if the process exits without leaving, because its work is never told to stop then. */
  onExit(): void {
    if (this.#attempts === 0) return
    this.#isStopping = true
    this.#cluster.unstableHandle().fork(Effect.andThen(this.#confess, this.report))
  }

  /** Runs just before the candidate's entry goes. If this process has counted its own death, the quarantine only begins now. */
  readonly beforeEnd: Effect.Effect<void> = Effect.suspend(() => {
    if (!this.#hasConfessed) return this.#recentUncaught() === undefined ? this.onOrderlyStop : Effect.void
    this.#hasConfessed = false
    this.tally.moveTo(this.#now())
    return Effect.andThen(this.report, this.#announce)
  })

  /** Says that work will use this guard. */
  expectWork(): void {
    this.#hasWork = true
  }

  /** Whether the death of this process would count. */
  get isBusy(): boolean {
    return this.#attempts > 0 && !this.#isStopping
  }

  #currentReport(): Report | undefined {
    if (!this.#leads || !this.#hasWork) return undefined
    // Without a report, the others would assume that this leader was busy.
    return this.#isStopping ? { ...this.tally.deaths, isBusy: false } : this.tally.report(this.isBusy)
  }

  /** Brings the report in the metadata up to date. */
  readonly report: Effect.Effect<void> = Effect.suspend(() => {
    const report = this.#currentReport()
    if (report !== undefined) this.#isAnnounced = false
    const warn = Effect.sync(() => {
      if (report?.count === 0) return
      const text = `cannot tell the other candidates how many processes went down during ${this.#name}, because this node's metadata is full, so it may not be quarantined if it crashes them; use fewer leaders, schedules or metadata, or shorter names`
      this.#cluster.unstableHandle().log.warn("no room for deaths", text, {})
    })
    return this.#publish(report && writeReport(report)).pipe(Effect.catch(() => warn))
  })

  /** Counts the death of this process, if it is stopping its work after an uncaught exception. */
  readonly #confess: Effect.Effect<void> = Effect.suspend(() => {
    const uncaught = this.#recentUncaught()
    if (uncaught === undefined || uncaught === this.#excused) return Effect.void
    this.#excused = uncaught
    this.#hasConfessed = true
    this.tally.raise({ count: this.tally.deaths.count + 1, at: this.#now() })
    return this.report
  })

  /** Waits until the work may start, and returns whether it had to wait. */
  quarantine(kind: "job" | "schedule"): Effect.Effect<boolean> {
    return Effect.gen({ self: this }, function* () {
      this.tally.onDue()
      yield* this.report
      let hasWaited = false
      for (let until = yield* this.#waitsUntil(); until > this.#now(); until = yield* this.#waitsUntil()) {
        hasWaited = true
        const work = { kind, name: this.#name, deaths: this.tally.deaths.count, until }
        const report = work.deaths > 0 ? reportQuarantine(this.#cluster, work) : Effect.void
        yield* Effect.scoped(Effect.andThen(report, this.#waitWhile(until)))
      }
      return hasWaited
    })
  }

  /**
   * Lets the youngest candidate take over work that is in quarantine. If this node, which has been a candidate `since` that time, is
   * ahead of the youngest, this returns a time that puts it behind. It then has to give up the lead too.
   */
  placeBehindYoungest(members: ReadonlyArray<Member>, since: number): Effect.Effect<number | undefined> {
    return Effect.gen({ self: this }, function* () {
      const now = this.#now()
      // A candidate learns the count, and how far a schedule has got, from a leader that is waiting. Nobody makes way before that.
      const isWaiting = this.#leads && this.#waiting > 0 && this.#attempts === 0
      const waiting = isWaiting ? [this.tally.deaths] : this.tally.waitingLeaders
      if (!waiting.some((deaths) => endOfQuarantine(this.#name, deaths) > now)) return undefined
      const others = this.#candidatesIn(members)
      const youngest = youngestOf(
        this.#cluster.self,
        others.filter(({ state }) => state === "alive")
      )
      const entry = readEntry(youngest?.metadata[jobPrefix + this.#name])
      // The entry of a leader or of a stopping node can have a rank instead of a time.
      if (entry === undefined || entry.runs || entry.since === rankWhileStopping || entry.since < since)
        return undefined
      // The youngest may not have seen the deploy.
      if (this.#leads && this.#earlyAttemptAt(others) < Infinity) yield* this.#release()
      return Math.max(now, entry.since + 1)
    })
  }

  /**
   * Does the work, during which the death of this node counts. `onStop` runs when the work has ended, or as soon as it is
   * told to stop, because the process may exit before the work has obeyed.
   */
  attempt<A, E, R>(work: Effect.Effect<A, E, R>, onStop: Effect.Effect<void> = Effect.void): Effect.Effect<A, E, R> {
    const begin = Effect.suspend(() => {
      if (this.#attempts++ === 0) this.#excused = this.#recentUncaught()
      return Effect.andThen(
        this.report,
        Effect.forkChild(Effect.andThen(this.#announce, work), { uninterruptible: false })
      )
    })
    return Effect.acquireUseRelease(begin, Fiber.join, (fiber) =>
      Effect.gen({ self: this }, function* () {
        const isCutShort = fiber.pollUnsafe() === undefined
        // Work that has ended by itself has survived any uncaught exception.
        if (!isCutShort) this.#excused = this.#recentUncaught()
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

  #candidatesIn(members: ReadonlyArray<Member>): ReadonlyArray<Member> {
    return members.filter(({ metadata, self }) => !self && readEntry(metadata[jobPrefix + this.#name]) !== undefined)
  }

  /** Returns the deaths during each job of this node. */
  #allDeaths(): ReadonlyArray<Deaths> {
    return [this, ...jobsOn(this.#cluster.unstableHandle()).guards].map(({ tally }) => tally.deaths)
  }

  #earlyAttemptAt(others: ReadonlyArray<Member>): number {
    return this.#departures.earlyAttemptAt(Math.max(...this.#allDeaths().map(({ at }) => at)), others)
  }

  /** While other work is crashing the servers, the last one also holds back work that hasn't ended a process yet. */
  #lastWaitsUntil(): number {
    const { backAt, latest } = this.#departures
    if (latest === undefined) return lastWaitsUntil(this.tally.deaths, backAt)
    const now = this.#now()
    return Math.max(
      ...this.#allDeaths().map((deaths) => (deaths.at > now ? -Infinity : lastWaitsUntil(deaths, backAt)))
    )
  }

  /** Ends the quarantine after a deploy. */
  #release(): Effect.Effect<void> {
    this.tally.moveTo(released)
    logEarlyAttempt(this.#cluster, this.#name)
    return this.report
  }

  /** Returns when the work may start. */
  #waitsUntil(): Effect.Effect<number> {
    const { tally } = this
    if (tally.deaths.count === 0 && this.#lastWaitsUntil() <= this.#now()) return Effect.succeed(-Infinity)
    return Effect.gen({ self: this }, function* () {
      const others = this.#candidatesIn(yield* this.#cluster.members)
      const now = this.#now()
      // A death that lies in the future comes from a wrong clock.
      tally.moveTo(Math.min(tally.deaths.at, now))
      const earlyAt = this.#earlyAttemptAt(others)
      const lastUntil = others.length > 0 ? -Infinity : this.#lastWaitsUntil()
      // The quarantine stays while this node waits for another, because that one may bring the fix.
      const isReleased = Math.max(earlyAt, lastUntil) <= now
      if (isReleased && endOfQuarantine(this.#name, tally.deaths) > now) yield* this.#release()
      return Math.max(Math.min(endOfQuarantine(this.#name, tally.deaths), earlyAt), lastUntil)
    })
  }

  /** Waits until a time, unless an event moves the end of the wait. */
  #waitWhile(until: number): Effect.Effect<void, never, Scope.Scope> {
    return Effect.gen({ self: this }, function* () {
      this.#waiting++
      yield* Effect.addFinalizer(() => Effect.sync(() => this.#waiting--))
      this.onWait()
      for (let changed = this.#changed; (yield* this.#waitsUntil()) === until; changed = this.#changed) {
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
