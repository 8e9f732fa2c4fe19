/** The metadata entry in which members pass on the jobs that have lost their last candidate, and the schedules whose last run has failed. */
import type { Member } from "../../../nodes/Member.ts"
import { ownValue } from "../../../protocol/wire/ownKeys.ts"
import { lostEntry } from "../../protocol/entryKinds.ts"
import type { LeaderlessJob } from "../jobReports.ts"

/** A job whose last candidate has gone. `since` is in milliseconds since 1970. */
export interface Lost {
  readonly since: number
  readonly how: "down" | "left"
  readonly candidate: { readonly name: string } & Pick<Member, "appVersion" | "generation">
}

/** How long a lost job is remembered in milliseconds, depending on how its last candidate has gone. */
export const lifetimes: Readonly<Record<Lost["how"], number>> = { left: 3_600_000, down: 86_400_000 }

/** Returns what a report says about a job whose last candidate has left gracefully, and nothing after a crash. */
export const departureOf = ({ how, since }: Lost): Pick<LeaderlessJob, "expiresAt"> =>
  how === "left" && isTime(since + lifetimes.left) ? { expiresAt: since + lifetimes.left } : {}

/** The last run of a schedule, which has failed on `node`. The times are in milliseconds since 1970. */
export interface FailedRun {
  readonly at: number
  readonly due: number
  readonly node: string
  readonly appVersion: string | undefined
  /** Whether the schedule has since had a leader with another `appVersion`. From then on, only the tools show the failure. */
  readonly isOutdated: boolean
}

type Row = readonly [
  job: string,
  at: number,
  what: Lost["how"] | "failed" | "outdated",
  node: string,
  generationOrDue: number,
  appVersion: string | null
]

/** The entry shares the metadata with the app, so it only has room for about eight jobs. */
const maxLength = 600

/** Returns the value of the entry, which leaves out the jobs that don't fit, or `undefined` if it would be empty. */
export const writeEntry = (
  lost: ReadonlyMap<string, Lost>,
  failed: ReadonlyMap<string, FailedRun>
): string | undefined => {
  const rows: Array<Row> = []
  const add = (row: Row): void => {
    rows.push(row)
    if (JSON.stringify(rows).length > maxLength) rows.pop()
  }
  for (const [job, { candidate, how, since }] of lost)
    add([job, since, how, candidate.name, candidate.generation, candidate.appVersion ?? null])
  for (const [job, { appVersion, at, due, isOutdated, node }] of failed)
    add([job, at, isOutdated ? "outdated" : "failed", node, due, appVersion ?? null])
  return rows.length === 0 ? undefined : JSON.stringify(rows)
}

const isTime = (value: unknown): boolean =>
  Number.isSafeInteger(value) && (value as number) >= 0 && !Number.isNaN(new Date(value as number).getTime())

const isRow = (row: unknown): row is Row =>
  Array.isArray(row) &&
  typeof row[0] === "string" &&
  isTime(row[1]) &&
  ["down", "left", "failed", "outdated"].includes(row[2]) &&
  typeof row[3] === "string" &&
  isTime(row[4]) &&
  (row[5] === null || typeof row[5] === "string")

/** An entry that isn't valid belongs to the app, and has no rows. */
const rowsOf = (metadata: Member["metadata"]): ReadonlyArray<Row> => {
  const value = ownValue(metadata, lostEntry)
  try {
    return value === undefined ? [] : (JSON.parse(value) as ReadonlyArray<unknown>).filter(isRow)
  } catch {
    return []
  }
}

export const readLostJobs = (metadata: Member["metadata"]): ReadonlyMap<string, Lost> =>
  new Map(
    rowsOf(metadata).flatMap(([job, since, how, name, generation, appVersion]) =>
      how === "failed" || how === "outdated"
        ? []
        : [[job, { since, how, candidate: { name, generation, appVersion: appVersion ?? undefined } }]]
    )
  )

export const readFailedRuns = (metadata: Member["metadata"]): ReadonlyMap<string, FailedRun> =>
  new Map(
    rowsOf(metadata).flatMap(([job, at, what, node, due, appVersion]) =>
      what === "failed" || what === "outdated"
        ? [[job, { at, due, node, appVersion: appVersion ?? undefined, isOutdated: what === "outdated" }]]
        : []
    )
  )
