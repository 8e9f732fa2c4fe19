/**
 * Finds the jobs of `Leader` that nobody runs, for the tools and the metrics. No election depends on it.
 *
 * A job only exists in the metadata of its candidates, so it would disappear together with the last of them. Every member therefore
 * remembers such a **lost** job, even if it has no jobs itself, and so does the live page. A job is lost if its last candidate goes away
 * or is stopping. If that node withdraws and stays, the app has ended the job on purpose.
 *
 * Nodes that start later can't have seen the loss, so the oldest member lists the lost jobs in its metadata, and all others adopt them.
 *
 * A deploy that removes a job looks like a loss too, and nothing announces it. The job is forgotten once a **successor** of the last
 * candidate has been up for a minute without becoming a candidate. A generated name doesn't say which node that is, so the job of such
 * a candidate only goes if it has left gracefully, and all nodes that ran beside it have been replaced too. Otherwise, the job is
 * forgotten after an hour, or after a day if the candidate has crashed. Where the evidence is unclear, the job stays, because
 * a false alarm is better than a false all-clear.
 *
 * Times are in milliseconds since 1970.
 */
import type { Member } from "../../../nodes/Member.ts"
import { keysOfKind } from "../../../protocol/wire/ownKeys.ts"
import { remember } from "../../../protocol/wire/remember.ts"
import { jobEntry, lostEntry } from "../../protocol/entryKinds.ts"
import type { LeaderlessJob } from "../jobReports.ts"
import { departureOf, lifetimes, type Lost, readLostJobs } from "./lostJobs.ts"

/** How long a node may take to become a candidate, and a job to start or move. */
const startTime = 60_000

/** The longest time from a withdrawal until the node's departure, if the two belong together. */
const leavingTime = 60_000

/** The longest time from a candidate's departure until the start of a successor with another name. */
const deployTime = 600_000

/** The longest time for which such a successor runs beside the candidate, if a deploy starts new nodes before it stops old ones. */
const overlapTime = 60_000

/** The maximum number of lost jobs, and of those whose last candidate has just withdrawn. */
const maxJobs = 64

type Node = Pick<Member, "appVersion" | "generation" | "instance" | "metadata" | "name" | "state">

/** A job that has candidates. */
interface Offered {
  /** Whether each candidate is running the job, by the candidate's name. */
  readonly candidates: Map<string, boolean>
  leaderlessSince: number | undefined
}

/** A job whose last candidate has withdrawn or gone. */
interface Dropped {
  readonly since: number
  readonly candidate: Node
}

const jobsOf = ({ metadata }: Node): ReadonlyArray<string> =>
  keysOfKind(metadata, jobEntry).map((key) => key.slice(jobEntry.key.length))

/** Returns the first word of a node's name, which usually says what kind of node it is, as in `worker-2@10.0.0.7`. */
const kindOf = ({ name }: Lost["candidate"]): string => name.replace(/[^a-z].*/is, "")

const hasGeneratedName = ({ name }: Lost["candidate"]): boolean => /^node-[\da-f]{8}@/.test(name)

/** Whether a node has probably been started to replace the last candidate. After a crash, the timing alone doesn't show that. */
const isSuccessor = (node: Node, { candidate, how, since }: Lost): boolean => {
  if (node.name === candidate.name) return node.generation !== candidate.generation
  const isInSameDeploy = node.generation >= since - overlapTime && node.generation <= since + deployTime
  const isLater = node.generation >= candidate.generation + startTime
  const isPlanned = how === "left" || node.appVersion !== candidate.appVersion
  return !hasGeneratedName(node) && kindOf(node) === kindOf(candidate) && isInSameDeploy && isLater && isPlanned
}

/** Returns the time at which the last candidate seems to have been replaced, or `undefined` if it hasn't been. */
const replacedAt = (members: ReadonlyArray<Node>, lost: Lost): number | undefined => {
  if (!hasGeneratedName(lost.candidate)) {
    const starts = members.filter((member) => isSuccessor(member, lost)).map(({ generation }) => generation)
    return starts.length > 0 ? Math.min(...starts) : undefined
  }
  const starts = members.map(({ generation }) => generation)
  const areAllNew = starts.length > 0 && Math.min(...starts) >= lost.since
  // Any of the new nodes may be the one that brings the job back.
  return lost.how === "left" && areAllNew ? Math.max(...starts) : undefined
}

/**
 * Follows the members, and remembers the jobs that have no leader.
 *
 * @category models
 * @since 0.6.0
 */
export class LeaderlessJobs {
  readonly #members = new Map<string, Node>()
  readonly #offered = new Map<string, Offered>()
  readonly #withdrawn = new Map<string, Dropped>()
  readonly #lost = new Map<string, Lost>()

  /** Handles a member that is new, or may have changed. */
  onMember(member: Node, now: number): void {
    if (this.#members.get(member.name)?.instance !== member.instance) this.onGone(member.name, "down", now)
    const before = this.#members.get(member.name)
    this.#members.set(member.name, member)
    if (before?.metadata !== member.metadata) {
      const jobs = new Set(jobsOf(member))
      for (const job of before === undefined ? [] : jobsOf(before)) {
        if (!jobs.has(job)) this.#withdraw(job, member, now)
      }
      for (const job of jobs) this.#offer(job, member, now)
      if (member.metadata[lostEntry.key] !== before?.metadata[lostEntry.key]) this.#adopt(member)
    }
    if (member.state === "stopping") this.#loseJobsOf(member, "left", now)
  }

  /** Handles a member that has left or is down. */
  onGone(name: string, how: Lost["how"], now: number): void {
    const member = this.#members.get(name)
    if (member === undefined) return
    this.#members.delete(name)
    for (const job of jobsOf(member)) this.#withdraw(job, member, now)
    this.#loseJobsOf(member, how, now)
  }

  /** Returns the jobs without a leader, beginning with those that are overdue. */
  current(now: number): ReadonlyArray<LeaderlessJob> {
    const jobs: Array<LeaderlessJob> = []
    for (const [name, lost] of this.#lost) {
      const { candidate, how, since } = lost
      const replaced = replacedAt([...this.#members.values()], lost)
      const isRemoved = replaced !== undefined && now - replaced >= startTime
      if (isRemoved || now - since >= lifetimes[how]) {
        this.#lost.delete(name)
        continue
      }
      const isOverdue = replaced === undefined && (how === "down" || now - since >= startTime)
      jobs.push({ name, since, isOverdue, lastCandidate: candidate.name, ...departureOf(lost) })
    }
    for (const [name, { leaderlessSince: since }] of this.#offered) {
      if (since !== undefined) jobs.push({ name, since, isOverdue: now - since >= startTime })
    }
    return jobs.toSorted((one, other) => Number(other.isOverdue) - Number(one.isOverdue))
  }

  /** The jobs that have lost their last candidate, as of the last call of `current`. */
  get lost(): ReadonlyMap<string, Lost> {
    return this.#lost
  }

  isOldest(name: string): boolean {
    const start = this.#members.get(name)?.generation
    return start !== undefined && this.#members.values().every(({ generation }) => generation >= start)
  }

  leadersOf(job: string): ReadonlyArray<string> {
    return [...(this.#offered.get(job)?.candidates ?? [])].flatMap(([name, runs]) => (runs ? [name] : []))
  }

  /** Whether a job has candidates or is lost, or may yet turn out to be lost. */
  mayExist(job: string, now: number): boolean {
    const withdrawnAt = this.#withdrawn.get(job)?.since ?? -Infinity
    return this.#offered.has(job) || this.#lost.has(job) || now - withdrawnAt <= leavingTime
  }

  #adopt({ metadata }: Node): void {
    for (const [name, lost] of readLostJobs(metadata)) {
      if (!this.#offered.has(name) && !this.#lost.has(name)) remember(this.#lost, name, lost, maxJobs)
    }
  }

  #offer(name: string, member: Node, now: number): void {
    this.#withdrawn.delete(name)
    this.#lost.delete(name)
    const job = this.#offered.getOrInsertComputed(name, () => ({
      candidates: new Map<string, boolean>(),
      leaderlessSince: undefined
    }))
    job.candidates.set(member.name, member.metadata[jobEntry.key + name]?.endsWith("runs") === true)
    noteLeader(job, now)
  }

  #withdraw(name: string, candidate: Node, now: number): void {
    const job = this.#offered.get(name)
    if (job === undefined) return
    job.candidates.delete(candidate.name)
    if (job.candidates.size > 0) return noteLeader(job, now)
    this.#offered.delete(name)
    remember(this.#withdrawn, name, { since: now, candidate }, maxJobs)
  }

  /** Counts the jobs as lost from which this member has just withdrawn as their last candidate. */
  #loseJobsOf(member: Node, how: Lost["how"], now: number): void {
    for (const [name, job] of this.#withdrawn) {
      if (job.candidate.name !== member.name || job.candidate.instance !== member.instance) continue
      this.#withdrawn.delete(name)
      if (now - job.since <= leavingTime) remember(this.#lost, name, { ...job, how }, maxJobs)
    }
  }
}

const noteLeader = (job: Offered, now: number): void => {
  const hasLeader = [...job.candidates.values()].includes(true)
  job.leaderlessSince = hasLeader ? undefined : (job.leaderlessSince ?? now)
}
