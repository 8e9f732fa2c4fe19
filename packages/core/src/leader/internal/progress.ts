/** What operators see of a schedule: its metrics, and the report that the leader gives to observers. */
import type * as Clock from "effect/Clock"
import { counter, gauge } from "../../metrics/NodeMetric.ts"
import { failedSchedulesOn } from "./memory/failedSchedules.ts"
import { clearFailure, reportFailure } from "./failingJobs.ts"
import { encodeSchedules, type ScheduleReport, schedulesQuestion } from "./scheduleReports.ts"
import type { FeatureNode } from "../../cluster/internal/extension/privateParts.ts"
import { jobsOn } from "./nodeJobs.ts"

const dueTime = gauge({
  name: "gc_schedule_due_timestamp_seconds",
  description:
    'The time of the run that the leader is waiting for or working on, by the attribute "name"; 0 on other candidates'
})
const runs = counter({
  name: "gc_schedule_runs_total",
  description:
    'Runs that have ended, by the attributes "name" and "result": stored if lastRun or the store returned the run afterwards, or if it succeeded in a schedule that has neither; otherwise unstored',
  values: { result: ["stored", "unstored"] }
})

/** Tracks what one schedule is doing on this node, for metrics and observers. Times are in milliseconds since 1970. */
export class Progress {
  readonly #about: Pick<ScheduleReport, "cron" | "name" | "timeZone">
  readonly #node: FeatureNode
  readonly #clock: Clock.Clock
  #phase: Pick<ScheduleReport, "next" | "since" | "state"> = { state: "reading", since: 0 }
  #unknownSince: number | undefined
  #stored: number | undefined
  /** The last run that ended on this node or failed on the previous leader, and whether its result has been counted. */
  #ended: { readonly due: number; isCounted: boolean } | undefined
  /** Whether another leader may have done runs that this node can't know of. */
  #isOutdated = false

  constructor(about: Pick<ScheduleReport, "cron" | "name" | "timeZone">, node: FeatureNode, clock: Clock.Clock) {
    this.#about = about
    this.#node = node
    this.#clock = clock
  }

  /** Creates the schedule's metrics. Call it once the name is known to be valid, and not in use by another job. */
  start(): void {
    runs.start(this.#node.context, { name: this.#about.name })
    this.#setDue(0)
  }

  /**
   * Records what the leader is doing now. `next` is the time of the next run, which is unknown until `lastRun` returns.
   */
  enter(state: ScheduleReport["state"], next: number | undefined): void {
    const since = this.#clock.currentTimeMillisUnsafe()
    this.#phase = { state, since, ...(next !== undefined && { next }) }
    // A leader that cannot find its next run counts as late from then on, so that the alert fires.
    this.#unknownSince = next === undefined ? (this.#unknownSince ?? since) : undefined
    this.#setDue(next ?? this.#unknownSince ?? since)
    const all = jobsOn(this.#node).led.add(this)
    this.#node.tools.onQuestion(() => encodeSchedules([...all].map((each) => each.#report())), schedulesQuestion)
  }

  onRunEnded(due: number): void {
    this.#ended = { due, isCounted: false }
    this.#isOutdated = false
  }

  /** Notes the result of `lastRun`, which shows whether the last run has stored its time. */
  onStored(stored: number | undefined): void {
    this.#stored = stored
    this.#count()
  }

  /** Notes that this node has become the leader. If the last run has failed on another node, the schedule is still failing. */
  onTermStarted(): void {
    const { name } = this.#about
    const failure = failedSchedulesOn(this.#node).onTermStarted(name)
    if (failure === undefined) return
    reportFailure(this.#node, name, Infinity, failure.at)
    this.#ended = { due: failure.due, isCounted: true }
    this.#isOutdated = false
  }

  /** Notes that this node has stopped being the leader. With storage, it will find the runs of other leaders there. */
  onTermEnded(hasStorage: boolean): void {
    this.#isOutdated = !hasStorage
    this.#unknownSince = undefined
    this.#setDue(0)
    clearFailure(this.#node, this.#about.name)
    failedSchedulesOn(this.#node).onTermEnded(this.#about.name)
    jobsOn(this.#node).led.delete(this)
  }

  get #isStored(): boolean {
    return this.#ended === undefined || (this.#stored ?? -Infinity) >= this.#ended.due
  }

  #count(): void {
    if (this.#ended?.isCounted !== false) return
    this.#ended.isCounted = true
    runs.add(this.#node.context, 1, { name: this.#about.name, result: this.#isStored ? "stored" : "unstored" })
  }

  #setDue(time: number): void {
    dueTime.set(this.#node.context, time / 1_000, { name: this.#about.name })
  }

  #report(): ScheduleReport {
    if (this.#isOutdated) return { ...this.#about, ...this.#phase, isStored: true }
    const last = this.#isStored ? this.#stored : this.#ended?.due
    const hasFailed = jobsOn(this.#node).failing.get(this.#about.name)?.isLasting === true
    const known = { ...(last !== undefined && { last }), ...(hasFailed && { hasFailed }) }
    return { ...this.#about, ...this.#phase, ...known, isStored: this.#isStored }
  }
}
