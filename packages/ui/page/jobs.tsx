import type { VNode } from "preact"
import type { Job, Schedule } from "../src/internal/update.ts"
import { Cell, Clipped, Name, none, Sentence } from "./parts.tsx"
import { useShown } from "./shown.ts"
import { Card, type Column, type Row } from "./table.tsx"
import { list, plain, when } from "./words.ts"

const lastRunOf = ({ hasFailed, isStored, last }: Schedule, { failure }: Job, now: number): string => {
  if (hasFailed || failure?.isOfRun) return "last run failed"
  if (!isStored) return "last run not stored"
  // Without `lastRun`, a new leader doesn't know when the previous one ran the schedule.
  return last === undefined ? "none known" : when(last, now)
}

const nextRunOf = ({ next, since, state }: Schedule, now: number): string | undefined => {
  if (state === "waiting") return next === undefined ? undefined : when(next, now)
  return `${state === "running" ? "running" : "reading lastRun"} since ${when(since, now)}`
}

const lastErrorOf = ({ failedAt, failure }: Job, now: number): string => {
  if (failedAt !== undefined) return when(failedAt, now)
  return failure === undefined ? none : "unknown"
}

/** Shows the leader of each job, and the progress of each schedule. A job that is failing, or has no leader or several, is marked. */
export const Jobs = (): VNode => {
  const { known, label } = useShown()
  const hasSchedules = [...known.jobs.values()].some(({ schedule }) => schedule !== undefined)
  const hasFailures = [...known.jobs.values()].some((job) => lastErrorOf(job, known.at) !== none)
  const rows = [...known.jobs].map(([name, job]): Row => {
    const { candidates, departure, failure, leaderless, leaders, leaderSince, schedule, unknown = [] } = job
    const [leader, second] = leaders
    const isNotice = departure !== undefined && leaderless === undefined
    const cells = (
      <>
        <td title={schedule && plain(`${schedule.cron} (${schedule.timeZone})`)}>
          <span class="name">
            <Clipped text={name} />
          </span>
        </td>
        <td class={leaders.length === 1 || isNotice ? "text" : "text alarm"}>
          {leader === undefined && (unknown.length > 0 ? "unknown" : "none")}
          {leader !== undefined && second === undefined && <Name kind="node" name={leader} />}
          {second !== undefined && <Sentence parts={[...list(leaders), " at the same time"]} />}
          {leaderSince !== undefined && <small>{` seen since ${when(leaderSince, known.at)}`}</small>}
        </td>
        <Cell value={String(leaders.length + candidates.length + unknown.length)} />
        {hasFailures && <Cell value={lastErrorOf(job, known.at)} alarm={failure !== undefined} />}
        {hasSchedules && (
          <>
            <Cell value={schedule ? lastRunOf(schedule, job, known.at) : none} alarm={schedule?.isStored === false} />
            <Cell value={schedule ? nextRunOf(schedule, known.at) : none} />
          </>
        )}
      </>
    )
    const isBad = second !== undefined || (departure === undefined && (leaderless?.lost.length ?? 0) > 0)
    const isDoubtful = (leader === undefined && !isNotice) || failure !== undefined || schedule?.isStored === false
    const tone = isBad ? "bad" : isDoubtful ? "soft" : ""
    return { key: name, tone, title: name, texts: [...leaders, ...leaders.map(label)], cells }
  })
  const errors: ReadonlyArray<Column> = hasFailures ? [["Last error"]] : []
  const times: ReadonlyArray<Column> = hasSchedules ? [["Last run"], ["Next run"]] : []
  return <Card title="Jobs" columns={[["Leader", "long"], ["Candidates"], ...errors, ...times]} rows={rows} />
}
