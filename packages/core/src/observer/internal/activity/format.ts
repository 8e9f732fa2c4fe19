/** The question of an observer about the activity of a node, and its report (GC/1 section 9). It has no payloads or topics. */
import { isReadonlyObject } from "effect/Predicate"
import type { Activity } from "./types.ts"
import { fitting, parseReport } from "../../../cluster/internal/events/reports.ts"

export const activityQuestion = '{"about":"activity"}'

/** The most rows that each list in a report may have. */
const maxRows = 129

/** The most bytes of each list. In practice the row limit is reached first, so every report leaves out the same rows. */
const maxBytes = 30_000

const fitted = <A>(rows: ReadonlyArray<A>, bytes: number = maxBytes): ReadonlyArray<A> =>
  rows.slice(0, fitting(rows.slice(0, maxRows), bytes).count)

/** Encodes the report, which always fits into a frame. */
export const encodeActivity = (activity: Omit<Activity, "_tag">): string => {
  const [hostname, script, runtime] = [activity.hostname, activity.script, activity.runtime].map((text) =>
    text.slice(0, 64)
  )
  const faults = fitted(activity.faults, 2_000)
  const pausedWork = activity.pausedWork && fitted(activity.pausedWork, 4_000)
  const jobFailures = activity.jobFailures && fitted(activity.jobFailures, 2_000)
  const leaderlessJobs = activity.leaderlessJobs && fitted(activity.leaderlessJobs, 4_000)
  // The frame has no room to spare, so these lists take theirs from the calls.
  const troubles = { faults, pausedWork, jobFailures, leaderlessJobs }
  const calls = fitted(activity.calls, maxBytes - Buffer.byteLength(JSON.stringify(troubles)))
  // The caches and extensions take their room from the topics.
  const caches = activity.caches && fitted(activity.caches, 8_000)
  const extensions = activity.extensions && fitted(activity.extensions, 8_000)
  const topics = fitted(activity.topics, maxBytes - Buffer.byteLength(JSON.stringify({ caches, extensions })))
  const discarded = activity.discarded.map((row) => ({ ...row, channel: row.channel.slice(0, 64) }))
  const failingJobs = fitted(activity.failingJobs, 1_000)
  const contested = fitted(activity.contested, 600)
  const lists = { calls, topics, caches, extensions, discarded, failingJobs, contested, ...troubles }
  return JSON.stringify({ activity: { ...activity, hostname, script, runtime, ...lists } })
}

type Check = (value: unknown) => boolean

const isText: Check = (value) => typeof value === "string"

/** Whether a value is a non-negative number. It must not be huge either, so that sums of such values stay finite. */
const isAmount: Check = (value) => typeof value === "number" && value >= 0 && value <= Number.MAX_SAFE_INTEGER

const each = (keys: string, check: Check): ReadonlyArray<readonly [string, Check]> =>
  keys.split(" ").map((key) => [key, check])

const optional =
  (check: Check): Check =>
  (value) =>
    value === undefined || check(value)

const isListOf =
  (check: Check): Check =>
  (value) =>
    Array.isArray(value) && value.every(check)

const discardFields = [...each("cause channel", isText), ...each("count", isAmount)]
const isDiscard: Check = (row) => pick(row, discardFields) !== undefined

const faultFields = [
  ...each("cause about", isText),
  ...each("count", optional(isAmount)),
  ...each("detail", optional(isText))
]
const isFault: Check = (row) => pick(row, faultFields) !== undefined

/** Whether a value is a time in milliseconds since 1970 that a `Date` can hold. */
const isTime: Check = (value) => isAmount(value) && !Number.isNaN(new Date(value as number).getTime())

const pauseFields = [...each("kind name", isText), ...each("deaths", isAmount), ...each("until", isTime)]
const isPause: Check = (row) => pick(row, pauseFields) !== undefined

const failureFields = [...each("name", isText), ...each("at", isTime)]
const isFailure: Check = (row) => pick(row, failureFields) !== undefined

const leaderlessFields = [
  ...each("name", isText),
  ...each("since", isTime),
  ...each("isOverdue", (value) => typeof value === "boolean"),
  ...each("lastCandidate", optional(isText)),
  ...each("expiresAt", optional(isTime))
]
const isLeaderless: Check = (row) => pick(row, leaderlessFields) !== undefined

const cacheFields = [...each("name", isText), ...each("hits misses lookups failedLookups waitingWrites", isAmount)]
const isCache: Check = (row) => pick(row, cacheFields) !== undefined

const isFigure: Check = (value) => typeof value === "number" && isAmount(Math.abs(value))

const extensionFields = [
  ...each("name", isText),
  ...each("counts", (counts) => isReadonlyObject(counts) && Object.values(counts).every(isFigure))
]
const isExtension: Check = (row) => pick(row, extensionFields) !== undefined

const nodeFields = [
  ...each("at", (value) => isAmount(value) && Number.isInteger(value)),
  ...each("hostname script runtime", isText),
  ...each("pid memory stalledTime", isAmount),
  ...each("busyTime", optional(isAmount)),
  ...each("calls topics", Array.isArray),
  ...each("discarded", isListOf(isDiscard)),
  ...each("faults", isListOf(isFault)),
  ...each("pausedWork", optional(isListOf(isPause))),
  ...each("jobFailures", optional(isListOf(isFailure))),
  ...each("leaderlessJobs", optional(isListOf(isLeaderless))),
  ...each("caches", optional(isListOf(isCache))),
  ...each("extensions", optional(isListOf(isExtension))),
  ...each("failingJobs contested", isListOf(isText))
]
const callFields = [
  ...each("name", isText),
  ...each("isServed", (value) => typeof value === "boolean"),
  ...each("answered failed cancelled unserved running time", isAmount),
  ...each("notHeld", optional(isAmount))
]
const topicFields = [
  ...each("name", isText),
  ...each("published received dropped overflowed invalid gaps subscriptions queuedBytes", isAmount)
]

/** Returns the given fields of an object without those of later releases, or `undefined` if one is invalid. */
const pick = (value: unknown, fields: typeof nodeFields): Record<string, unknown> | undefined =>
  isReadonlyObject(value) && fields.every(([key, check]) => check(value[key]))
    ? Object.fromEntries(fields.flatMap(([key]) => (value[key] === undefined ? [] : [[key, value[key]]])))
    : undefined

/** Decodes the report. Returns `undefined` if it is invalid. */
export const decodeActivity = (text: string): Activity | undefined => {
  const report = parseReport(text)
  const node = pick(isReadonlyObject(report) ? report["activity"] : undefined, nodeFields)
  if (node === undefined) return undefined
  const calls = (node["calls"] as Array<unknown>).map((row) => pick(row, callFields))
  const topics = (node["topics"] as Array<unknown>).map((row) => pick(row, topicFields))
  if (calls.includes(undefined) || topics.includes(undefined)) return undefined
  return { _tag: "Activity", ...node, calls, topics } as unknown as Activity
}
