import { hostname } from "node:os"
import type { Activity, CacheCounts, CallCounts, Fault, PausedWork, TopicCounts } from "../events/reportTypes.ts"
import { encodeActivity } from "../events/activity.ts"

/**
 * Why a node has discarded messages: nothing read their channel, they couldn't be read,
 * their sender had restarted, or the socket.io adapter couldn't send them. Topics count their own.
 */
export type DiscardCause = "unclaimed" | "invalid" | "stale" | "unsent"

/** What the features of a node have counted for its observers. */
export interface Counters {
  calls: () => ReadonlyArray<CallCounts>
  readonly topics: Array<() => TopicCounts>
  readonly caches: Map<string, CacheCounts>
  /** The number of discarded messages, and the channel of the latest. */
  readonly discarded: Map<DiscardCause, { readonly channel: string; readonly count: number }>
  /** The time until which each job counts as failing. */
  readonly failingJobs: Map<string, number>
  jobFailures?: () => NonNullable<Activity["jobFailures"]>
  leaderlessJobs?: () => NonNullable<Activity["leaderlessJobs"]>
  readonly pausedWork: Set<PausedWork>
}

/**
 * Reads a value that the runtime may refuse to provide, as Deno does without permission, and otherwise returns a
 * default.
 */
const orElse = <A>(read: () => A, otherwise: A): A => {
  try {
    return read()
  } catch {
    return otherwise
  }
}

/**
 * Returns the file name of the main script. With `node -e` or `node -`, an argument takes its place, and that may be a
 * secret.
 */
export const scriptOf = ({ argv, execArgv }: Readonly<Record<"argv" | "execArgv", ReadonlyArray<string>>>): string => {
  const path = argv[1] ?? ""
  const isScript =
    /^(?:[a-z]:)?[\\/]/i.test(path) && !execArgv.some((flag) => /^(?:-e|-pe?|--eval|--print)\b/.test(flag))
  return isScript ? (path.split(/[\\/]/).at(-1) ?? "") : ""
}

/** Reports the activity of this node. Nothing is measured until an observer asks. */
export const reportActivity = (
  counters: Counters,
  at: number,
  stalledTime: number,
  contested: ReadonlyArray<string>,
  faults: ReadonlyArray<Fault>
): string => {
  const { caches, calls, discarded, failingJobs, pausedWork, topics } = counters
  const runtime = ["bun", "deno"].find((name) => name in process.versions) ?? "node"
  const busyTime = orElse(() => Math.round(performance.eventLoopUtilization().active), 0)
  const jobFailures = counters.jobFailures?.() ?? []
  const leaderlessJobs = counters.leaderlessJobs?.() ?? []
  return encodeActivity({
    at: Math.round(at),
    hostname: orElse(hostname, ""),
    pid: process.pid,
    script: orElse(() => scriptOf(process), ""),
    runtime: `${runtime} ${process.versions[runtime]}`,
    memory: orElse(() => process.memoryUsage.rss(), 0),
    ...(busyTime > 0 && { busyTime }),
    stalledTime: Math.round(stalledTime),
    calls: calls(),
    topics: topics.map((read) => read()),
    ...(caches.size > 0 && { caches: [...caches.values()] }),
    discarded: Array.from(discarded, ([cause, row]) => ({ cause, ...row })),
    contested,
    faults,
    ...(pausedWork.size > 0 && { pausedWork: [...pausedWork] }),
    ...(jobFailures.length > 0 && { jobFailures }),
    ...(leaderlessJobs.length > 0 && { leaderlessJobs }),
    failingJobs: [...failingJobs].flatMap(([name, until]) => (at < until ? [name] : []))
  })
}
