/** The metadata of the members that take part in a job of `Leader`. */
import { jobEntry, markEntry } from "./entryKinds.ts"

/** The start of the key. The name of the job follows. */
export const jobPrefix: string = jobEntry.key

/** The prefix of the metadata key in which a member publishes how far a schedule has run. */
export const markPrefix: string = markEntry.key

/**
 * Parses the time up to which a schedule has run, in milliseconds since 1970. Returns `undefined` if the value is
 * invalid.
 */
export const readMark = (value = ""): number | undefined => (markEntry.value.test(value) ? Number(value) : undefined)

/** What a candidate for the leader of a job publishes in its metadata. */
export interface JobEntry {
  /** When the member became a candidate, by its own clock. */
  readonly since: number
  /** Whether the member is running the job. */
  readonly runs: boolean
}

/** Returns the metadata value of a participant. Its length never changes, so that it always fits. */
export const participantEntryOf = (since: number, runs: boolean): string =>
  `${String(Math.floor(since)).padStart(13, "0")} ${runs ? "runs" : "idle"}`

/** Reads a metadata value. Returns `undefined` if the member does not participate. */
export const readEntry = (value = ""): JobEntry | undefined => {
  const entry = jobEntry.value.exec(value)
  return entry === null ? undefined : { since: Number(entry[1]), runs: entry[2] === "runs" }
}
