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
 * The `protocol` folder makes the decisions. `quarantine.ts` has the times, and `deploys.ts` tells deploys from crashes. The guard of
 * `@gc/effect-cluster` shares both. `Tally` keeps the count, `Conduct` decides what this node reports, and `Admission` when the work
 * starts. This file publishes the report and does the waiting, and `storedDeaths.ts` carries the count through a restart of all candidates.
 */
import * as Cause from "effect/Cause"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Latch from "effect/Latch"
import * as Scope from "effect/Scope"
import { Cluster, type Service } from "../../../cluster/Cluster.ts"
import { featureNodeOf } from "../../../cluster/internal/extension/opening.ts"
import type { ClusterEvent } from "../../../nodes/ClusterEvent.ts"
import type { Member } from "../../../nodes/Member.ts"
import { isStopping } from "../../../protocol/wire/ownKeys.ts"
import { jobPrefix, readEntry } from "../../protocol/jobMetadata.ts"
import { isGone } from "../jobEvents.ts"
import { jobsOn } from "../nodeJobs.ts"
import { type Publish, publisher } from "../publisher.ts"
import { Admission, type Decision, type Rival } from "./protocol/admission.ts"
import { Conduct } from "./protocol/conduct.ts"
import { deathsPrefix, readReport, type Sighting, Tally, writeReport } from "./protocol/deaths.ts"
import type { Process } from "./protocol/deploys.ts"
import { healthyAfter } from "./protocol/quarantine.ts"
import { logEarlyAttempt, reportQuarantine } from "./reportQuarantine.ts"
import { type RecentUncaught, watchUncaught } from "./uncaught.ts"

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
  readonly #conduct = new Conduct(this.tally)
  readonly #admission: Admission
  readonly #recentUncaught: RecentUncaught
  /** Opens at each event that concerns the job, and is then replaced by a new latch. */
  #changed = Latch.makeUnsafe()
  /** Whether the other candidates have been sent everything that they need to count the death of this node. */
  #isAnnounced = false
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
    recentUncaught: RecentUncaught,
    self: Process
  ) {
    this.#name = name
    this.#cluster = cluster
    this.#clock = clock
    this.#publish = publisher(cluster, deathsPrefix + name, scope)
    const tallies = (): ReadonlyArray<Tally> =>
      [this, ...jobsOn(featureNodeOf(cluster)).guards].map(({ tally }) => tally)
    this.#admission = new Admission(name, self, this.tally, tallies)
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
      const all = jobsOn(featureNodeOf(cluster)).guards.add(guard)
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
    this.tally.onSighting(sighting, this.#conduct.leads, now)
    const isOrderly = event._tag === "Left" || isStopping(member.metadata)
    if (isGone(event)) this.#admission.departures.onGone({ process: member, at: now, isOrderly })
    else if (entry !== undefined) this.#admission.departures.onCandidate(member)
    const waiting = this.#changed
    this.#changed = Latch.makeUnsafe()
    waiting.openUnsafe()
  }

  /** Updates the report. It has to be there for as long as this node's entry says that it leads. */
  onRole(leads: boolean): Effect.Effect<void> {
    return Effect.suspend(() => {
      if (leads !== this.#conduct.leads) this.#isAnnounced = false
      this.#conduct.leads = leads
      return this.report
    })
  }

  /** Call this when the process is told to stop. Its death then doesn't count, unless an uncaught error has come first. */
  onStopping(): void {
    if (!this.#conduct.onStopping(this.#recentUncaught())) return
    featureNodeOf(this.#cluster).shutdown.recordStop(Effect.andThen(this.report, this.onOrderlyStop))
  }

  /** Call this if the process exits without leaving, because its work is never told to stop then. */
  onExit(): void {
    if (!this.#conduct.isWorking) return
    this.#conduct.onExit(this.#recentUncaught(), this.#now())
    featureNodeOf(this.#cluster).fork(this.report)
  }

  /** Runs just before the candidate's entry goes. */
  readonly beforeEnd: Effect.Effect<void> = Effect.suspend(() => {
    const ending = this.#conduct.onEnd(this.#recentUncaught(), this.#now())
    if (ending === "crashed") return Effect.andThen(this.report, this.#announce)
    return ending === "orderly" ? this.onOrderlyStop : Effect.void
  })

  /** Says that work will use this guard. */
  expectWork(): void {
    this.#conduct.hasWork = true
  }

  /** Whether the death of this process would count. */
  get isBusy(): boolean {
    return this.#conduct.isBusy
  }

  /** Brings the report in the metadata up to date. */
  readonly report: Effect.Effect<void> = Effect.suspend(() => {
    const { report } = this.#conduct
    if (report !== undefined) this.#isAnnounced = false
    const warn = Effect.sync(() => {
      if (report?.count === 0) return
      const text = `cannot tell the other candidates how many processes went down during ${this.#name}, because this node's metadata is full, so it may not be quarantined if it crashes them; use fewer leaders, schedules or metadata, or shorter names`
      featureNodeOf(this.#cluster).log("Warn", "no room for deaths", text, {})
    })
    return this.#publish(report && writeReport(report)).pipe(Effect.catch(() => warn))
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

  /** Returns a time that puts this node behind the youngest candidate, if it has to make way. It then has to give up the lead too. */
  placeBehindYoungest(members: ReadonlyArray<Member>, since: number): Effect.Effect<number | undefined> {
    return Effect.suspend(() => {
      const { isWorking, leads } = this.#conduct
      const asLeader = this.#waiting > 0 && !isWorking ? "waiting" : "leader"
      const place = this.#admission.makeWay(leads ? asLeader : "follower", since, this.#rivalsIn(members), this.#now())
      return place === undefined ? Effect.undefined : this.#carryOut(place)
    })
  }

  /**
   * Does the work, during which the death of this node counts. `onStop` runs when the work has ended, or as soon as it is
   * told to stop, because the process may exit before the work has obeyed.
   */
  attempt<A, E, R>(work: Effect.Effect<A, E, R>, onStop: Effect.Effect<void> = Effect.void): Effect.Effect<A, E, R> {
    const begin = Effect.suspend(() => {
      this.#conduct.onAttempt(this.#recentUncaught())
      return Effect.andThen(
        this.report,
        Effect.forkChild(Effect.andThen(this.#announce, work), { uninterruptible: false })
      )
    })
    return Effect.acquireUseRelease(begin, Fiber.join, (fiber) =>
      Effect.gen({ self: this }, function* () {
        const isCutShort = fiber.pollUnsafe() === undefined
        fiber.interruptUnsafe()
        this.#conduct.onAttemptEnd(isCutShort, this.#recentUncaught(!this.#conduct.leads), this.#now())
        yield* Effect.all([this.report, this.#announce, onStop], { discard: true })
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

  #rivalsIn(members: ReadonlyArray<Member>): ReadonlyArray<Rival> {
    return members.flatMap(({ appVersion, generation, instance, metadata, self, state }) => {
      const entry = self ? undefined : readEntry(metadata[jobPrefix + this.#name])
      return entry === undefined ? [] : { ...entry, appVersion, generation, instance, isAlive: state === "alive" }
    })
  }

  /** Tells the log and the other candidates if a decision has ended the quarantine, and returns its time. */
  #carryOut({ at, hasReleased }: Decision): Effect.Effect<number> {
    if (!hasReleased) return Effect.succeed(at)
    logEarlyAttempt(this.#cluster, this.#name)
    return Effect.as(this.report, at)
  }

  /** Returns when the work may start. */
  #waitsUntil(): Effect.Effect<number> {
    if (this.#admission.isFree(this.#now())) return Effect.succeed(-Infinity)
    return Effect.flatMap(this.#cluster.members, (members) =>
      this.#carryOut(this.#admission.start(this.#rivalsIn(members), this.#now()))
    )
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
