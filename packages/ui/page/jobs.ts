import type { Job, Schedule } from "../src/internal/update.ts"
import { byId, each, foreign, make, refresh, sentence } from "./elements.ts"
import { byName, list, when } from "./words.ts"

/** The last run, the next run and the state of a schedule. */
const progressOf = ({ isStored, last, next, since, state }: Schedule, now: number): ReadonlyArray<string> => {
  const states = {
    waiting: isStored ? "waiting" : "last run not stored",
    running: `running since ${when(since, now)}`,
    reading: `reading lastRun since ${when(since, now)}`
  }
  return [
    last === undefined ? "never" : when(last, now),
    next === undefined ? "unknown" : when(next, now),
    states[state]
  ]
}

/** Shows the leader of each job, and the progress of each schedule. A job without a leader, or with several, is marked. */
export const showJobs = (jobs: ReadonlyMap<string, Job>, now: number, shorten: (name: string) => string): void => {
  const hasSchedules = [...jobs.values()].some(({ schedule }) => schedule !== undefined)
  byId("jobs").hidden = jobs.size === 0
  for (const title of byId("jobs").querySelectorAll<HTMLElement>("th.schedule")) title.hidden = !hasSchedules
  each(
    byId("leaders"),
    [...jobs].toSorted(([one], [other]) => byName(one, other)),
    ([name]) => name,
    "tr",
    ([name, { leaders, schedule, waiting }], row) => {
      row.className = leaders.length > 1 ? "bad" : leaders.length === 0 || schedule?.isStored === false ? "soft" : ""
      row.setAttribute("title", schedule === undefined ? "" : `${schedule.cron} (${schedule.timeZone})`)
      const parts = leaders.length === 0 ? ["none"] : [...list(leaders), leaders.length > 1 ? " at the same time" : ""]
      const progress = schedule === undefined ? (hasSchedules ? ["", "", ""] : []) : progressOf(schedule, now)
      refresh(row, [leaders, leaders.map(shorten), waiting, progress], () => [
        make("td", {}, foreign(name)),
        make("td", {}, ...sentence(parts, shorten)),
        make("td", { class: "number" }, String(waiting)),
        ...progress.map((text) => make("td", {}, text))
      ])
    }
  )
}
