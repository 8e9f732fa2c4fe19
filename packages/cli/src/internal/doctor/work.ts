/** Checks the work of a running cluster. Its findings are warnings, because none of them keeps a node from joining. */
import type { Member } from "@gc/core/Member"
import { type JobStatus, jobsOf, type Observer } from "@gc/core/Observer"
import type { Peer } from "@gc/core/Peer"
import * as Findings from "@gc/core/unstable/Findings"
import { describeVersions } from "@gc/ui/unstable/Rates"
import * as Effect from "effect/Effect"
import * as Stream from "effect/Stream"
import { adviceAfterLeaving, secondOf } from "../listings.ts"
import { askAboutWork, type WorkReports } from "../workReports.ts"
import type { Finding } from "./finding.ts"

const step = "work"

/** The milliseconds that a node has for listing its members. */
const listTimeout = 5_000

const warn = (about: string, reason: string, detail: string, remedy: string): Finding => ({
  step,
  about,
  status: "warning",
  reason,
  detail,
  remedy
})

const checkLeader = ({ leaderless, name }: JobStatus): ReadonlyArray<Finding> => {
  if (leaderless === undefined) return []
  const { expiresAt, isOverdue, lastCandidate, since } = leaderless
  const text = `the job has had no leader since ${secondOf(since)}`
  if (lastCandidate !== undefined && expiresAt !== undefined) {
    const detail = `${text}, and its last candidate, ${lastCandidate}, has left`
    return [
      isOverdue ? warn(name, "job_leaderless", detail, adviceAfterLeaving(expiresAt)) : Findings.ok(step, name, detail)
    ]
  }
  if (lastCandidate !== undefined) {
    const remedy = "start a node that is a candidate for this job"
    return [warn(name, "job_leaderless", `${text}, because its last candidate, ${lastCandidate}, is gone`, remedy)]
  }
  const remedy = "check the logs of the candidates, and the job's settle and minMembers options"
  return isOverdue ? [warn(name, "job_leaderless", `${text}, although it has candidates`, remedy)] : []
}

const checkFailure = ({ failure, name }: JobStatus): ReadonlyArray<Finding> => {
  if (failure === undefined) return []
  const when = failure.at === undefined ? "" : ` at ${secondOf(failure.at)}`
  const detail =
    failure.versions === undefined
      ? `the job is failing, and had its last error on ${failure.node}${when}`
      : `the job's last run failed on ${failure.node}${when} ${describeVersions(failure.versions)}`
  return [warn(name, "job_failing", detail, "find the error in that node's log")]
}

const checkQuarantine = ({ deaths, kind, name, node, until }: WorkReports["quarantined"][number]): Finding => {
  const dead = deaths === 1 ? "a process" : `${deaths} processes in a row`
  return warn(
    name,
    "work_quarantined",
    `the ${kind} is quarantined on ${node} until ${secondOf(until)}, because ${dead} went down while running it`,
    "look for the cause at the end of the logs of the processes that went down"
  )
}

/** Returns the findings for what the members have reported. A cluster without jobs or quarantined work has none. */
const findingsOfWork = (members: ReadonlyArray<Member>, work: WorkReports): ReadonlyArray<Finding> => {
  const jobs = jobsOf(members, work.reports)
  const warnings = [
    ...jobs.flatMap(checkLeader),
    ...jobs.flatMap(checkFailure),
    ...work.quarantined.map(checkQuarantine)
  ]
  if (jobs.length === 0) return warnings
  if (work.unasked.length > 0) {
    const detail = `cannot ask ${work.unasked.join(", ")} about their work, so it is unknown`
    const remedy =
      'if this machine should be able to reach those nodes, check that they respond, and their "advertise" option'
    return [...warnings, warn("", "work_unknown", detail, remedy)]
  }
  return warnings.length > 0
    ? warnings
    : [Findings.ok(step, "", "no job is failing, is quarantined or has lost its leader")]
}

const membersOf = (observer: Observer, peer: Peer) =>
  observer.observe(peer).pipe(
    Stream.takeWhile((event) => event._tag !== "Synced"),
    Stream.filter((event) => event._tag === "Up"),
    Stream.map(({ member }) => member),
    Stream.runCollect,
    Effect.timeout(listTimeout)
  )

/** Asks the members that a running node sees about their work. */
export const checkWork = (observer: Observer, peer: Peer): Effect.Effect<ReadonlyArray<Finding>> =>
  Effect.gen(function* () {
    const members = yield* membersOf(observer, peer)
    // A node lists itself first.
    const reached = new Map(members.slice(0, 1).map(({ name }) => [name, peer]))
    return findingsOfWork(members, yield* askAboutWork(observer, members, reached))
  }).pipe(
    Effect.orElseSucceed(() => [Findings.skipped(step, "", "no node has listed its members, so their work is unknown")])
  )
