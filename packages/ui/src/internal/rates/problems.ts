/**
 * The problems that the rows of a cluster reveal, with their conditions and their fixes. `gcluster stats` and the live
 * page both report them. The constants below say when a node is overloaded and when calls are failing, and
 * `recurringFaults.ts` says when a fault is recurring. The other conditions are these:
 *
 * - Two nodes have the same name if a member has refused the second one in the last 10 seconds.
 * - A member is not reporting if its reports are 10 seconds overdue, or if `stats` times out while connecting to it.
 * - A job is failing if it has failed in the last minute. A schedule is also failing if its last run has failed, or if
 *   its `lastRun` or store hasn't answered for 30 seconds.
 * - Work is quarantined while its node says so, because processes went down during it.
 * - Messages are being dropped if a node discards any, whether they belong to topics, a channel, a presence, a call or
 *   the socket.io adapter. That includes an answer that its caller can't read, although the server counts the call as
 *   answered. If several channels lose messages for the same reason, all are counted under the channel of the latest.
 */
import type { Member } from "@gc/core/Member"
import { type JobReport, type JobStatus, jobsOf } from "@gc/core/Observer"
import { entityCalls } from "@gc/core/unstable/Calls"
import { describeRecurring, type Recurring, recurringOf } from "./faults.ts"
import {
  type CacheOnNode,
  type CallOnNode,
  type CallRow,
  loadOf,
  regroup,
  type Rows,
  type Sample,
  sum,
  type TopicsOnNode
} from "./rows.ts"

/** A node is overloaded if it is busy for this share of the period, or blocked for `maxBlockedTime` milliseconds. */
const maxBusy = 0.9
const maxBlockedTime = 3_000

/**
 * In the few seconds of `gcluster stats`, pauses rarely add up to `maxBlockedTime`. A node is therefore also overloaded
 * if it reaches both of these shares. The limit on `busy` keeps a single pause from counting.
 */
const maxShares = { blocked: 0.1, busy: 0.5 }

/**
 * The shortest period from which a node counts as overloaded, in milliseconds. In less, one burst would look like
 * overload.
 */
export const minBusyPeriod = 3_000

/** Calls, or the reads of a cache, are failing if both the number and the share of failures reach these limits. */
const minFailures = 3
const minFailing = 0.05

/** If no call was answered, fewer failures are enough. Callers avoid a failing server, so it only gets a few calls. */
const minFailuresWithoutAnswer = 2

interface Overloaded {
  readonly kind: "overloaded"
  readonly node: string
  readonly period: number
  readonly busy: number | undefined
  readonly blockedTime: number
}

interface Overdue {
  readonly kind: "overdue"
  readonly node: string
  readonly period: number
}

interface Duplicate {
  readonly kind: "duplicate"
  /** The name that two running nodes have. */
  readonly node: string
  readonly period: number
}

interface Failing {
  readonly kind: "failing"
  /** The name of the row, such as `call.price`. */
  readonly name: string
  readonly period: number
  readonly failures: number
  /** The share of failures in the whole cluster. */
  readonly failing: number
  /** The most common outcome among the failures. */
  readonly cause: "failed" | "cancelled" | "unserved"
  /** The servers that reach the limits, the worst first. It is empty if the problem isn't one of particular servers. */
  readonly nodes: ReadonlyArray<string>
  /** The version that has all the failures, if other versions serve the name without any. */
  readonly version: string | undefined
}

interface Dropping {
  readonly kind: "dropping"
  /** The name of the set of topics. */
  readonly name: string
  readonly period: number
  readonly lost: number
  /** The way in which most of the messages were lost. */
  readonly cause: "overflowed" | "dropped" | "invalid"
  /** The nodes that lost messages in that way, the worst first. */
  readonly nodes: ReadonlyArray<string>
}

/** Messages that aren't those of topics. */
interface Discarding {
  readonly kind: "discarding"
  /** The channel of the latest one, or its call if it was an answer, such as `call.price`. */
  readonly name: string
  readonly period: number
  readonly lost: number
  /** A `DiscardCause`, or one of a later release. */
  readonly cause: string
  readonly nodes: ReadonlyArray<string>
}

interface FailingJob {
  readonly kind: "failingJob"
  readonly name: string
  readonly period: number
  /** Set if a schedule hasn't run since it has got another version. */
  readonly versions?: NonNullable<JobStatus["failure"]>["versions"]
  /** Set if the node of the failure is no member any more. */
  readonly isGone?: true
  readonly nodes: ReadonlyArray<string>
}

interface FailingCache {
  readonly kind: "failingCache"
  readonly name: string
  readonly period: number
  /** The number of lookups that have failed on those nodes. */
  readonly failures: number
  /** The nodes that reach the limits, the worst first. */
  readonly nodes: ReadonlyArray<string>
}

interface Paused {
  readonly kind: "paused"
  /** The kind and the name of the work, such as `job mailbox`. */
  readonly name: string
  readonly period: number
  readonly deaths: number
  /** When the work is tried again, in milliseconds since 1970. */
  readonly until: number
  readonly nodes: ReadonlyArray<string>
}

/** Something that needs an operator's attention, although the nodes are up. `period` is the measured time. */
export type Problem =
  | Duplicate
  | Overloaded
  | Overdue
  | Recurring
  | Paused
  | Failing
  | FailingCache
  | FailingJob
  | Dropping
  | Discarding

const descending = <A>(list: ReadonlyArray<A>, valueOf: (each: A) => number | undefined): ReadonlyArray<A> =>
  list.toSorted((one, other) => (valueOf(other) ?? 0) - (valueOf(one) ?? 0))

const overloadOf = (sample: Sample): ReadonlyArray<Overloaded> => {
  const { blocked = 0, busy, period = 0 } = loadOf({ ...sample, first: sample.afterStart })
  const blockedTime = Math.round(blocked * period)
  const busyLimit = blocked >= maxShares.blocked ? maxShares.busy : maxBusy
  // A process that was suspended while it was idle has been blocked without being busy.
  const wasSuspended = busy !== undefined && busy < blocked / 2
  const isOverloaded =
    (blockedTime >= maxBlockedTime && !wasSuspended) || ((busy ?? 0) >= busyLimit && period >= minBusyPeriod)
  return isOverloaded ? [{ kind: "overloaded", node: sample.member.name, period, busy, blockedTime }] : []
}

const isFailing = ({ failing = 0, failures = 0 }: CallRow | CallOnNode): boolean =>
  failures >= (failing === 1 ? minFailuresWithoutAnswer : minFailures) && failing >= minFailing

const failingVersionOf = (row: CallRow, servers: ReadonlyArray<CallOnNode>): string | undefined => {
  const version = servers.find(({ failures = 0 }) => failures > 0)?.version
  const own = servers.filter((server) => server.version === version)
  const hasAll = sum(own.map(({ failures }) => failures)) === row.failures
  return hasAll && row.unknown === 0 && own.length < servers.length ? version : undefined
}

/**
 * Finds out whether the calls to a name are failing, overall or on a single server. Callers avoid a failing server, so
 * its failures may be only a small share of all calls.
 */
const failuresOf = (row: CallRow, rows: ReadonlyArray<CallOnNode>, period: number): ReadonlyArray<Failing> => {
  const servers = rows.filter(({ isServer }) => isServer)
  const failingServers = descending(servers.filter(isFailing), ({ failures }) => failures)
  if (failingServers.length === 0 && !isFailing(row)) return []
  const { failing = 0, failures = 0, name } = row
  const [cause = "failed"] = descending(["failed", "cancelled", "unserved"] as const, (outcome) => row[outcome])
  const isOfSome = !isFailing(row) || (failingServers.length === 1 && servers.length > 1 && cause !== "unserved")
  const nodes = isOfSome ? failingServers.map(({ node }) => node) : []
  return [{ kind: "failing", name, period, failures, failing, cause, nodes, version: failingVersionOf(row, servers) }]
}

const lossOf = (name: string, rows: ReadonlyArray<TopicsOnNode>, period: number): ReadonlyArray<Dropping> => {
  const total = (key: Dropping["cause"] | "lost"): number => sum(rows.map((row) => row[key])) ?? 0
  if (total("lost") === 0) return []
  const [cause = "dropped"] = descending(["overflowed", "dropped", "invalid"] as const, total)
  const nodes = descending(rows, (row) => row[cause]).flatMap((row) => ((row[cause] ?? 0) > 0 ? [row.node] : []))
  return [{ kind: "dropping", name, period, lost: total("lost"), cause, nodes }]
}

const discardedOn = ({ first, last, member }: Sample) => {
  const rows = (last?.discarded ?? []).flatMap(({ cause, channel: name, count }) => {
    const lost = count - (first?.discarded.find((row) => row.cause === cause)?.count ?? 0)
    return first !== undefined && lost > 0 ? [{ name, cause, lost, node: member.name }] : []
  })
  return new Map(rows.map((row) => [`${row.cause} ${row.name}`, row]))
}

const discardingOf = (samples: ReadonlyArray<Sample>, period: number): ReadonlyArray<Discarding> =>
  [...regroup(samples.map(discardedOn)).values()].flatMap((rows) => {
    const lost = sum(rows.map((row) => row.lost)) ?? 0
    const worst = descending(rows, (row) => row.lost)
    const nodes = worst.map(({ node }) => node)
    return worst.slice(0, 1).map(({ cause, name }) => ({ kind: "discarding", name, period, lost, cause, nodes }))
  })

const failingCacheOf = (
  name: string,
  rows: ReadonlyArray<CacheOnNode>,
  period: number
): ReadonlyArray<FailingCache> => {
  const failing = rows.filter(
    ({ failedLookups = 0, failedReadsPerSecond = 0, readsPerSecond = 0 }) =>
      failedLookups >= minFailures && failedReadsPerSecond >= minFailing * readsPerSecond
  )
  const failures = sum(failing.map(({ failedLookups }) => failedLookups))
  const nodes = descending(failing, ({ failedLookups }) => failedLookups).map(({ node }) => node)
  return failures === undefined ? [] : [{ kind: "failingCache", name, period, failures, nodes }]
}

/** Returns the problem of a failing job. `reports` has the latest report of each member, by its name. */
export const failingJobOf = (
  name: string,
  { node, versions }: NonNullable<JobStatus["failure"]>,
  reports: ReadonlyMap<string, JobReport>,
  period = 0
): FailingJob => {
  const nodes = [...reports].flatMap(([by, { failingJobs }]) => (failingJobs.includes(name) ? [by] : []))
  // A new leader reports the failed run of a schedule too, but the error is in the log of the previous one.
  return {
    kind: "failingJob",
    name,
    period,
    nodes: nodes.includes(node) ? nodes : [node],
    ...(versions && { versions })
  }
}

const failingJobsOf = (samples: ReadonlyArray<Sample>, period: number): ReadonlyArray<FailingJob> => {
  const reports = new Map(samples.flatMap(({ last, member }) => (last === undefined ? [] : [[member.name, last]])))
  const members = samples.map(({ member }) => member as Member)
  return jobsOf(members, reports).flatMap(({ failure, name }) =>
    failure === undefined ? [] : failingJobOf(name, failure, reports, period)
  )
}

const pausedOn = ({ last, member }: Sample, period: number): ReadonlyArray<Paused> =>
  (last?.pausedWork ?? []).map(({ deaths, kind, name, until }) => ({
    kind: "paused",
    name: `${kind} ${name}`,
    period,
    deaths,
    until,
    nodes: [member.name]
  }))

export const problemsOf = (
  samples: ReadonlyArray<Sample>,
  { cachesByNode, calls, callsByNode, nodes, topicsByNode }: Rows,
  overdue: ReadonlyMap<string, number>
): ReadonlyArray<Problem> => {
  const period = Math.max(0, ...nodes.map((node) => node.period ?? 0))
  const failing = calls.flatMap((row) => failuresOf(row, callsByNode.get(row.name) ?? [], period))
  const dropping = [...topicsByNode].flatMap(([name, rows]) => lossOf(name, rows, period))
  const late = Array.from(overdue, ([node, waited]): Overdue => ({ kind: "overdue", node, period: waited }))
  const contested = new Set(samples.flatMap(({ last }) => last?.contested ?? []))
  return [
    ...Array.from(contested, (node): Duplicate => ({ kind: "duplicate", node, period })),
    ...descending(samples.flatMap(overloadOf), (each) => (each.busy ?? 0) + each.blockedTime / each.period),
    ...descending(late, (each) => each.period),
    ...descending(
      samples.flatMap((sample) => pausedOn(sample, period)),
      ({ deaths }) => deaths
    ),
    ...recurringOf(samples, period),
    ...descending(failing, ({ failures }) => failures),
    ...[...cachesByNode].flatMap(([name, rows]) => failingCacheOf(name, rows, period)),
    ...failingJobsOf(samples, period),
    ...descending([...dropping, ...discardingOf(samples, period)], ({ lost }) => lost)
  ]
}

/** A problem in words. The names in them come from other nodes, and aren't escaped. */
interface Words {
  readonly headline: string
  readonly detail: string
  readonly fix: string
}

const counted = (count: number, noun: string): string =>
  `${Math.round(count).toLocaleString("en")} ${noun}${Math.round(count) === 1 ? "" : "s"}`

const percent = (share: number): string => `${Math.round(share * 100)}%`

const fixOf = ({ cause, name }: Failing): string => {
  if (cause === "unserved") return "Start a node that serves this name. If there is one, check that it can keep up."
  // No node reports the callers' timeout, or how much of it was left when a call arrived.
  if (cause === "cancelled")
    return "Check whether these calls ran for too long, or used up their timeout while they waited for a server or for the holder of a key."
  if (name === entityCalls)
    return "Calls to entities fail and are repeated while shards move. If this lasts, log the errors that the callers receive."
  if (name.startsWith("rpc.")) return "Find the error in the servers' logs. The callers have received it too."
  return "The callers have received the error. To see it on a server with @gc/node, add a handlerError listener that logs it."
}

const causes = { failed: "", cancelled: " Most were cancelled or timed out.", unserved: " Most reached no handler." }

/** Says with which version a schedule has failed, and with which it has yet to run. */
export const describeVersions = ({ current, failed }: NonNullable<FailingJob["versions"]>): string => {
  const [before, now] = [failed, current].map((each) => (each === "" ? "an unspecified version" : `version ${each}`))
  return `with ${before}, and it hasn't run with ${now} yet`
}

const lossWords = (cause: string, where: string): readonly [why: string, fix: string] => {
  switch (cause) {
    case "overflowed":
      return [`a subscription on ${where} isn't read in time`, "Speed up the loop that reads the subscription."]
    case "dropped":
      return [`they are published on ${where} faster than a member takes them`, "Await drain() on the publisher."]
    case "invalid":
      return [`they don't match the schema on ${where}`, "Use compatible schemas. That node's log names the sender."]
    case "unclaimed":
      return [`nothing reads it on ${where}`, "Read the channel on that node, or only send to the nodes that do."]
    case "stale":
      return [`their sender had restarted before ${where} could deliver them`, "Find out why the sender restarted."]
    default:
      return [`${where} could not send them`, "Find the reason in that node's log."]
  }
}

/** Puts a problem into words. `labelOf` returns what to call a node. */
export const describe = (problem: Problem, labelOf: (node: string) => string = (node) => node): Words => {
  const period = `the last ${counted(problem.period / 1_000, "second")}`
  if (problem.kind === "overloaded") {
    const { blockedTime, busy } = problem
    const node = labelOf(problem.node)
    const time =
      blockedTime < 1_000
        ? counted(Math.floor(blockedTime / 100) * 100, "millisecond")
        : counted(Math.floor(blockedTime / 1_000), "second")
    const blocked = `blocked for at least ${time}`
    const state =
      busy === undefined
        ? `${blocked} of ${period}`
        : `busy for ${percent(busy)} of ${period}${blockedTime < 100 ? "" : `, and ${blocked}`}`
    const fix =
      "Check the machine's load and CPU limits. If it has CPU to spare, move long synchronous work to a worker thread, or add more processes."
    return { headline: `${node} is overloaded`, detail: `The event loop of ${node} was ${state}.`, fix }
  }
  if (problem.kind === "duplicate") {
    const node = labelOf(problem.node)
    const detail = `Two running nodes have the same name, ${node}, so the second one cannot join.`
    return {
      headline: `Two nodes are called ${node}`,
      detail,
      fix: "Rename one of them with the node option, or stop it."
    }
  }
  if (problem.kind === "overdue") {
    const node = labelOf(problem.node)
    const detail = `${node} is a member, but its reports have been overdue for ${period}.`
    const fix = "Check whether its event loop is blocked, or whether the network to it is dropping packets."
    return { headline: `${node} is not reporting`, detail, fix }
  }
  const [first = "", ...others] = problem.nodes
  const where = labelOf(first) + (others.length === 0 ? "" : ` and ${counted(others.length, "other node")}`)
  if ("count" in problem)
    return describeRecurring(problem, "node" in problem ? labelOf(problem.node) : problem.name, where)
  if (problem.kind === "failing") {
    const name = problem.name.replace(/^(?:call|rpc)\./, "")
    const version = problem.version === undefined ? "" : `, and only on nodes that run ${problem.version}`
    const what = problem.cause === "cancelled" ? `Calls to ${name} were cancelled or timed out` : `${name} is failing`
    return {
      headline:
        problem.nodes.length > 0
          ? `${what} on ${where}`
          : `${percent(problem.failing)} of the calls to ${name} are failing`,
      detail: `${name} failed ${counted(problem.failures, "time")} in ${period}${version}.${causes[problem.cause]}`,
      fix: fixOf(problem)
    }
  }
  if (problem.kind === "paused") {
    const until = new Date(Math.ceil(problem.until / 1_000) * 1_000).toISOString().replace(".000Z", "Z")
    const dead = problem.deaths === 1 ? "a process" : `${problem.deaths} processes in a row`
    return {
      headline: `The ${problem.name} is quarantined on ${where}`,
      detail: `The ${problem.name} is quarantined until ${until}, because ${dead} went down while running it.`,
      fix: "Look for the cause at the end of the logs of the processes that went down. The work is tried again by itself."
    }
  }
  if (problem.kind === "failingCache") {
    return {
      headline: `The cache ${problem.name} is failing on ${where}`,
      detail: `The lookup of the cache ${problem.name} failed ${counted(problem.failures, "time")} on ${where} in ${period}.`,
      fix: "Check the database or service that the lookup reads. The readers have received the error."
    }
  }
  if (problem.kind === "failingJob" && problem.versions !== undefined) {
    return {
      headline: `${problem.name} hasn't run since it failed`,
      detail: `The latest run of the job ${problem.name} failed on ${where} ${describeVersions(problem.versions)}.`,
      fix: "Find the error in that node's log, unless you have fixed it. This warning ends when a run succeeds."
    }
  }
  if (problem.kind === "failingJob") {
    const detail = `The latest run of the job ${problem.name} failed on ${where}.`
    const headline = problem.isGone
      ? `${problem.name} last failed on ${where}, which is gone`
      : `${problem.name} is failing on ${where}`
    return { headline, detail, fix: "Find the error in that node's log." }
  }
  const [why, fix] = lossWords(problem.cause, where)
  const isChannel = problem.kind === "discarding" && !/^(?:call|rpc)\./.test(problem.name)
  const name = isChannel ? `The channel ${problem.name}` : problem.name
  const detail = `${name} dropped ${counted(problem.lost, "message")} in ${period}, because ${why}.`
  return { headline: `${name} is dropping messages`, detail, fix }
}
