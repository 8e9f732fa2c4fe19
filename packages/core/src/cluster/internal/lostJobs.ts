/** The jobs that have lost their last candidate, and the metadata entry in which the oldest member passes them on. */
import type { Member } from "../../nodes/Member.ts"

/** A job whose last candidate has gone. `since` is in milliseconds since 1970. */
export interface Lost {
  readonly since: number
  readonly how: "down" | "left"
  readonly candidate: { readonly name: string } & Pick<Member, "appVersion" | "generation">
}

type Row = readonly [
  job: string,
  since: number,
  how: Lost["how"],
  node: string,
  generation: number,
  appVersion: string | null
]

/** The entry shares the metadata with the app, so it only has room for about eight jobs. */
const maxLength = 600

/** Returns the value of the entry, which leaves out the jobs that don't fit, or `undefined` if it would be empty. */
export const writeLostJobs = (jobs: ReadonlyMap<string, Lost>): string | undefined => {
  const rows: Array<Row> = []
  for (const [job, { candidate, how, since }] of jobs) {
    rows.push([job, since, how, candidate.name, candidate.generation, candidate.appVersion ?? null])
    if (JSON.stringify(rows).length > maxLength) rows.pop()
  }
  return rows.length === 0 ? undefined : JSON.stringify(rows)
}

const isRow = (row: unknown): row is Row =>
  Array.isArray(row) &&
  typeof row[0] === "string" &&
  Number.isSafeInteger(row[1]) &&
  (row[2] === "down" || row[2] === "left") &&
  typeof row[3] === "string" &&
  Number.isSafeInteger(row[4]) &&
  (row[5] === null || typeof row[5] === "string")

/** Reads a value that begins with a bracket. One that isn't valid belongs to the app, and has no jobs. */
export const readLostJobs = (value: string): ReadonlyArray<readonly [string, Lost]> => {
  let rows: ReadonlyArray<unknown>
  try {
    rows = JSON.parse(value) as ReadonlyArray<unknown>
  } catch {
    return []
  }
  return rows
    .filter(isRow)
    .map(([job, since, how, name, generation, appVersion]) => [
      job,
      { since, how, candidate: { name, generation, appVersion: appVersion ?? undefined } }
    ])
}
