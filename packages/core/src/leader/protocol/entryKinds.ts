/** The kinds of metadata entry in which members tell each other about jobs and schedules. */
import type { EntryKind } from "../../protocol/wire/ownKeys.ts"

/** Since when a member is a candidate for a job, and whether it is running it. */
export const jobEntry: EntryKind = {
  key: "oldest.",
  value: /^(\d{1,16}) (runs|idle)$/,
  one: "leader or schedule",
  many: "leaders or schedules"
}

/** How far a schedule has run. Its prefix is as long as that of `jobEntry`, so that the same names fit into a key. */
export const markEntry: EntryKind = { key: "passed.", value: /^\d{1,16}$/, one: "schedule" }

/** How many leaders of a job have died in a row, when the last one did, and whether the present one is working. */
export const deathsEntry: EntryKind = { key: "deaths.", value: /^(\d{1,9}) (\d{1,16}) (busy|wait)$/ }

/** The jobs that have lost their last candidate, and the schedules whose last run has failed, as rows of JSON. */
export const lostEntry: EntryKind = { key: "gc.lost", value: /^\[\[".*\]\]$/ }
