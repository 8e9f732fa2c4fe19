import type { Member } from "@gc/core/Member"
import { type JobReport, jobsOf, type JobStatus, type ScheduleStatus } from "@gc/core/Observer"
import { LeaderlessJobs } from "@gc/core/unstable/Node"
import { wordsOf } from "./activities.ts"
import { type Failure, failingFor, Failures } from "./failures.ts"
import { failingJobOf } from "./rates/problems.ts"
import { type Expires, settleTime } from "./reports.ts"
import type { Absent, Job, Schedule } from "./update.ts"

const describeFailure = (
  name: string,
  failure: Failure,
  reports: ReadonlyMap<string, JobReport>,
  members: ReadonlyMap<string, Member>
): NonNullable<Job["failure"]> => {
  // The nodes that have replaced it in a deploy may have a version without the bug.
  const problem = {
    ...failingJobOf(name, failure, reports),
    ...(!members.has(failure.node) && { isGone: true as const })
  }
  return { nodes: problem.nodes, ...(failure.due !== undefined && { isOfRun: true }), ...wordsOf(problem) }
}

/**
 * Combines the members' metadata with their reports of jobs that are failing or have no leader. The members know what happened before
 * the page was opened. The server applies the same rule to what it sees itself, so that a row doesn't vanish until the next report
 * arrives, or when no member is left to report it.
 */
export class Jobs {
  #seen = new LeaderlessJobs()
  /** The latest report of each member, by its name. */
  readonly #reports = new Map<string, JobReport & Pick<Member, "instance">>()
  #members: ReadonlyMap<string, Member> = new Map()
  /** Since when each job has had several leaders. A leader that resumes after a pause takes a moment to step down. */
  #contested: ReadonlyMap<string, number> = new Map()
  #schedules: ReadonlyArray<ScheduleStatus> = []
  readonly #failures = new Map<string, Failures>()
  /** The instance of each job's sole leader, and since when the server has seen it lead. */
  readonly #terms = new Map<string, { readonly instance: string; readonly since: number }>()

  onSchedules(schedules: ReadonlyArray<ScheduleStatus>): void {
    this.#schedules = schedules
  }

  onReport({ instance, name }: Member, report: JobReport): void {
    this.#reports.set(name, { ...report, instance })
  }

  /** Drops the report of a node that can't update it any more. */
  onLinkEnd(name: string): void {
    this.#reports.delete(name)
  }

  /** Drops all reports, after a time without observation in which any job may have moved or succeeded. */
  forgetReports(): void {
    for (const each of [this.#reports, this.#failures, this.#terms]) each.clear()
    this.#schedules = []
  }

  /** Forgets the members that the server has seen, because it has missed how some of them went. */
  forgetMembers(): void {
    this.#seen = new LeaderlessJobs()
    this.#members = new Map()
  }

  /**
   * Returns the jobs to show. `fateOf` says what has become of a node that is no member any more. While that is unknown, or a member
   * is silent, the node's jobs count neither as running nor as lost.
   */
  current(
    found: ReadonlyMap<string, Member>,
    silent: ReadonlySet<string>,
    fateOf: (node: string) => Absent["was"] | undefined,
    at: number,
    expires: Expires
  ): ReadonlyArray<readonly [name: string, job: Job]> {
    const members = new Map(found)
    for (const member of found.values()) this.#seen.onMember(member, at)
    for (const [name, member] of this.#members) {
      if (found.has(name)) continue
      if (fateOf(name) === "unknown") members.set(name, member)
      else this.#seen.onGone(name, fateOf(name) === "left" ? "left" : "down", at)
    }
    this.#members = members
    const isKnown = (name: string) => found.has(name) && !silent.has(name)
    const reports = new Map<string, JobReport>([
      ...[...this.#reports].filter(([name, { instance }]) => isKnown(name) && members.get(name)?.instance === instance),
      ["", { failingJobs: [], leaderlessJobs: this.#seen.current(at) }]
    ])
    const jobs = jobsOf([...members.values()], reports)
    const contested = jobs.filter(({ leaders }) => leaders.filter(isKnown).length > 1)
    this.#contested = new Map(contested.map(({ name }) => [name, this.#contested.get(name) ?? at]))
    const names = new Set(jobs.map(({ name }) => name))
    for (const map of [this.#failures, this.#terms]) {
      for (const name of map.keys()) if (!names.has(name) && !this.#seen.mayExist(name, at)) map.delete(name)
    }
    return jobs.map((status) => {
      const { leaderless, leaders, name, waiting } = status
      const { expiresAt, lastCandidate, since: lostAt = 0 } = leaderless ?? {}
      const lost = lastCandidate === undefined ? [] : [lastCandidate]
      const hasLeft = lastCandidate !== undefined && expiresAt !== undefined
      // A candidate whose state is unknown may have started the job, or stopped it.
      const since = this.#contested.get(name)
      const running = since === undefined || expires(since + settleTime) ? leaders.filter(isKnown) : []
      const candidates = waiting.filter(isKnown)
      const unknown = [...leaders, ...waiting].filter((node) => !running.includes(node) && !candidates.includes(node))
      const isProblem = leaderless?.isOverdue === true && unknown.length === 0
      const schedule = this.#schedules.find((each) => each.name === name && running.includes(each.leader))
      const leaderSince = this.#leaderSince(name, running, at)
      const failure = this.#failureOf(status, schedule, leaderSince, at, expires)
      const failedAt = this.#failures.get(name)?.failedAt
      const job: Job = {
        leaders: running,
        candidates,
        ...(unknown.length > 0 && { unknown }),
        ...(isProblem && { leaderless: { since: lostAt, lost } }),
        ...(hasLeft && { departure: { node: lastCandidate, since: lostAt, expiresAt } }),
        ...(failure && { failure: describeFailure(name, failure, reports, members) }),
        ...(failedAt !== undefined && { failedAt, ...(leaderSince !== undefined && { leaderSince }) }),
        ...(schedule && { schedule })
      }
      return [name, job]
    })
  }

  #leaderSince(name: string, [leader = "", rival]: ReadonlyArray<string>, at: number): number | undefined {
    const instance = rival === undefined ? this.#members.get(leader)?.instance : undefined
    if (instance === undefined) this.#terms.delete(name)
    else if (this.#terms.get(name)?.instance !== instance) this.#terms.set(name, { instance, since: at })
    return this.#terms.get(name)?.since
  }

  /** Returns the failure that the members report, or else one that they have forgotten too early. */
  #failureOf(
    { failure, leaderless, leaders, name, waiting }: JobStatus,
    schedule: Schedule | undefined,
    leaderSince: number | undefined,
    at: number,
    expires: Expires
  ): Failure | undefined {
    const next = this.#members.get(leaders[0] ?? waiting[0] ?? "")
    const version = next && (next.appVersion ?? "")
    if (failure !== undefined) {
      const seen = this.#failures.getOrInsertComputed(name, () => new Failures(failure, at))
      seen.onReported(failure, version, schedule, at)
      return failure
    }
    const seen = this.#failures.get(name)
    if (seen === undefined) return undefined
    if (schedule !== undefined) seen.onProgress(schedule)
    // A deploy may have removed the schedule, or turned it into a job that runs all the time.
    const isRemoved = leaderless?.expiresAt !== undefined
    const isConverted = schedule === undefined && leaderSince !== undefined && expires(leaderSince + failingFor)
    return seen.remembered(!isRemoved && !isConverted, version, expires)
  }
}
