import type { Member } from "@gc/core/Member"
import { type JobReport, jobsOf } from "@gc/core/Observer"
import { LeaderlessJobs } from "@gc/core/unstable/Node"
import { type Expires, settleTime } from "./reports.ts"
import type { Absent, Job } from "./update.ts"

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

  onReport({ instance, name }: Member, report: JobReport): void {
    this.#reports.set(name, { ...report, instance })
  }

  /** Drops the report of a node that can't update it any more. */
  onLinkEnd(name: string): void {
    this.#reports.delete(name)
  }

  /** Drops all reports, after a time without observation. */
  forgetReports(): void {
    this.#reports.clear()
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
    return jobs.map(({ failure, leaderless, leaders, name, waiting }) => {
      const { expiresAt, lastCandidate, since: lostAt = 0 } = leaderless ?? {}
      const lost = lastCandidate === undefined ? [] : [lastCandidate]
      const hasLeft = lastCandidate !== undefined && expiresAt !== undefined
      // A candidate whose state is unknown may have started the job, or stopped it.
      const since = this.#contested.get(name)
      const running = since === undefined || expires(since + settleTime) ? leaders.filter(isKnown) : []
      const candidates = waiting.filter(isKnown)
      const unknown = [...leaders, ...waiting].filter((node) => !running.includes(node) && !candidates.includes(node))
      const isProblem = leaderless?.isOverdue === true && unknown.length === 0
      const job: Job = {
        leaders: running,
        candidates,
        ...(unknown.length > 0 && { unknown }),
        ...(isProblem && { leaderless: { since: lostAt, lost } }),
        ...(hasLeft && { departure: { node: lastCandidate, at: lostAt, expiresAt } }),
        ...(failure && { failure })
      }
      return [name, job]
    })
  }
}
