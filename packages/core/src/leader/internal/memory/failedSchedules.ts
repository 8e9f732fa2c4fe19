/**
 * Remembers the schedules whose last run has failed, so that a restart of the leader doesn't make them look healthy. Like
 * `LeaderlessJobs`, it is only for the tools and the metrics.
 *
 * While a schedule has a leader, that member's metadata is the truth, and all others copy it. While it has none, they keep their copy,
 * and the oldest member publishes it for the nodes that start later. The next leader inherits the failure. If it has another
 * `appVersion`, it leaves the failure out of its metrics, so that a repaired monthly job doesn't alert for a month. The failure is forgotten after a successful run, or together with its job.
 */
import type { Member } from "../../../nodes/Member.ts"
import { remember } from "../../../protocol/wire/remember.ts"
import type { LeaderlessJobs } from "./leaderlessJobs.ts"
import { type FailedRun, readFailedRuns } from "./lostJobs.ts"
import { perNode } from "../../../cluster/internal/perNode.ts"

/** The maximum number of failures that are remembered. */
const maxFailures = 64

class FailedSchedules {
  /** Called when this node has something else to publish. */
  onChange: () => void = () => {}
  readonly #failures = new Map<string, FailedRun>()
  /** The schedules that this node is leading. */
  readonly #led = new Set<string>()
  /** The failing schedules that this node has led, and that nobody has taken over yet. */
  readonly #vacated = new Set<string>()
  #self: Member | undefined

  /** Handles a member that is new or has changed, after `jobs` has. */
  onMember(member: Member, jobs: LeaderlessJobs): void {
    if (member.self) return void (this.#self = member)
    const listed = readFailedRuns(member.metadata)
    for (const name of new Set([...this.#failures.keys(), ...listed.keys()])) {
      if (this.#led.has(name)) continue
      const leaders = jobs.leadersOf(name)
      if (leaders.includes(member.name)) this.#set(name, listed.get(name))
      else if (leaders.length === 0 && !this.#failures.has(name)) this.#set(name, listed.get(name))
    }
  }

  /** Notes that this node has become the leader, and returns the failure that its metrics have to show. */
  onTermStarted(name: string): FailedRun | undefined {
    this.#led.add(name)
    const failure = this.#failures.get(name)
    if (failure === undefined) return undefined
    const isOutdated = failure.isOutdated || failure.appVersion !== this.#self?.appVersion
    this.#set(name, { ...failure, isOutdated })
    this.onChange()
    return isOutdated ? undefined : failure
  }

  onTermEnded(name: string): void {
    this.#led.delete(name)
    if (this.#failures.has(name)) this.#vacated.add(name)
  }

  onFailure(name: string, run: Pick<FailedRun, "at" | "due" | "node">): void {
    this.#set(name, { ...run, appVersion: this.#self?.appVersion, isOutdated: false })
    this.onChange()
  }

  onSuccess(name: string): void {
    if (this.#failures.delete(name)) this.onChange()
  }

  /** Forgets the failures of jobs that no longer exist, and returns those that this node has to publish. */
  toPublish(jobs: LeaderlessJobs, self: string, now: number): ReadonlyMap<string, FailedRun> {
    const published = new Map<string, FailedRun>()
    for (const [name, failure] of this.#failures) {
      const isVacant = jobs.leadersOf(name).every((leader) => leader === self)
      if (this.#led.has(name)) published.set(name, failure)
      else if (!jobs.mayExist(name, now)) this.#failures.delete(name)
      else if (isVacant && (this.#vacated.has(name) || jobs.isOldest(self))) published.set(name, failure)
    }
    for (const name of this.#vacated) if (!published.has(name)) this.#vacated.delete(name)
    return published
  }

  get isEmpty(): boolean {
    return this.#failures.size === 0
  }

  #set(name: string, failure: FailedRun | undefined): void {
    if (failure === undefined) this.#failures.delete(name)
    else remember(this.#failures, name, failure, maxFailures)
  }
}

export const failedSchedulesOn = perNode(() => new FailedSchedules())
