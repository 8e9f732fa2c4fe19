import type { Member } from "@gc/core/Member"
import { type JobReport, jobsOf } from "@gc/core/Observer"
import { LeaderlessJobs } from "@gc/core/unstable/Node"
import type { Job } from "./update.ts"

/**
 * Combines the members' metadata with their reports of jobs that are failing or have no leader. The members know what happened before
 * the page was opened. The server applies the same rule to what it sees itself, so that a row doesn't vanish until the next report
 * arrives, or when no member is left to report it.
 */
export class Jobs {
  readonly #seen = new LeaderlessJobs()
  /** The latest report of each member, by its name. */
  readonly #reports = new Map<string, JobReport & Pick<Member, "instance">>()
  #members: ReadonlyMap<string, Member> = new Map()

  onReport({ instance, name }: Member, report: JobReport): void {
    this.#reports.set(name, { ...report, instance })
  }

  /** Drops the report of a node that can't update it any more. */
  onLinkEnd(name: string): void {
    this.#reports.delete(name)
  }

  /** Returns the jobs to show. `hasLeft` says whether a node that is no member any more has left gracefully. */
  current(
    members: ReadonlyMap<string, Member>,
    hasLeft: (node: string) => boolean,
    at: number
  ): ReadonlyArray<readonly [name: string, job: Job]> {
    for (const member of members.values()) this.#seen.onMember(member, at)
    for (const name of this.#members.keys()) {
      if (!members.has(name)) this.#seen.onGone(name, hasLeft(name) ? "left" : "down", at)
    }
    this.#members = members
    const reports = new Map<string, JobReport>([
      ...[...this.#reports].filter(([name, { instance }]) => members.get(name)?.instance === instance),
      ["", { failingJobs: [], leaderlessJobs: this.#seen.current(at) }]
    ])
    return jobsOf([...members.values()], reports).map(({ failure, leaderless, leaders, name, waiting }) => {
      const lost = leaderless?.lastCandidate === undefined ? [] : [leaderless.lastCandidate]
      const problem = leaderless?.isOverdue === true && { leaderless: { since: leaderless.since, lost } }
      return [name, { leaders, candidates: waiting, ...problem, ...(failure && { failure }) }]
    })
  }
}
