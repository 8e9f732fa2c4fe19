/** The journal of a shop: a file in which all runners record when they start and stop carts. */
import { now } from "@gc/harness/clock"
import { openSync, readFileSync, writeSync } from "node:fs"

/** A cart starts or stops in an incarnation of a runner. */
export interface Entry {
  readonly at: number
  readonly cart: string
  readonly incarnation: string
  readonly what: "start" | "stop"
}

export interface Journal {
  readonly write: (entry: Omit<Entry, "at">) => void
}

/** Opens the journal for writing. Writes are synchronous, so the entries of a killed process are complete. */
export const openJournal = (path: string): Journal => {
  const file = openSync(path, "a")
  return { write: (entry) => void writeSync(file, `${JSON.stringify({ at: now(), ...entry })}\n`) }
}

/** The entries of all runners, sorted by time. */
export const readJournal = (path: string): ReadonlyArray<Entry> =>
  readFileSync(path, "utf8")
    .split("\n")
    .filter((line) => line !== "")
    .map((line) => JSON.parse(line) as Entry)
    .toSorted((one, other) => one.at - other.at)
