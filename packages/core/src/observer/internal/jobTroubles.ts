import { readFailedRuns } from "../../leader/internal/memory/lostJobs.ts"
import type { Member } from "../../nodes/Member.ts"
import type { JobReport, JobStatus } from "../Observer.ts"
import { readJobs } from "./participants.ts"

/** Lists the jobs in the members' metadata, and adds what their reports say about jobs that are failing or have no leader. */
export const withTroubles = (
  members: ReadonlyArray<Member>,
  reports: ReadonlyMap<string, JobReport>
): ReadonlyArray<JobStatus> => {
  const jobs = new Map(readJobs(members).map((job) => [job.name, job]))
  const jobOf = (name: string): JobStatus => jobs.get(name) ?? { name, leaders: [], waiting: [] }
  for (const [node, { failingJobs, jobFailures = [], leaderlessJobs = [] }] of reports) {
    for (const { name, ...leaderless } of leaderlessJobs) {
      const job = jobOf(name)
      const isLost = leaderless.lastCandidate !== undefined
      // A node that is cut off, or whose report is a moment old, contradicts the members.
      if (job.leaders.length > 0 || isLost !== (job.waiting.length === 0)) continue
      if (job.leaderless?.isOverdue !== true) jobs.set(name, { ...job, leaderless })
    }
    for (const name of failingJobs) {
      const job = jobOf(name)
      const at = jobFailures.find((failure) => failure.name === name)?.at
      const isLatest = job.failure === undefined || (at ?? 0) > (job.failure.at ?? 0)
      if (isLatest) jobs.set(name, { ...job, failure: { node, ...(at !== undefined && { at }) } })
    }
  }
  // A node withdraws for a while after its job has failed, and then tries again.
  for (const [node, { failingJobs }] of reports) {
    for (const job of failingJobs.map(jobOf)) {
      const isListed = job.leaders.includes(node) || job.waiting.includes(node)
      if (!isListed && job.leaderless?.lastCandidate === undefined)
        jobs.set(job.name, { ...job, waiting: [...job.waiting, node].toSorted() })
    }
  }
  // The metadata also has the failure while a schedule is moving, and names the node on which the run has failed.
  for (const [name, { appVersion: failed = "", at, due, node }] of members.flatMap(({ metadata }) => [
    ...readFailedRuns(metadata)
  ])) {
    const job = jobs.get(name)
    // A deploy may have removed or renamed a job whose last candidate has left, and no run could then end its failure.
    if (job === undefined || job.leaderless?.expiresAt !== undefined || at < (job.failure?.at ?? 0)) continue
    const next = members.find((member) => member.name === (job.leaders[0] ?? job.waiting[0]))
    const current = next === undefined ? failed : (next.appVersion ?? "")
    jobs.set(name, { ...job, failure: { node, at, due, ...(current !== failed && { versions: { failed, current } }) } })
  }
  return [...jobs.values()].toSorted((one, other) => (one.name < other.name ? -1 : 1))
}
