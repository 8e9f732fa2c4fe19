/** Shows the jobs that nobody runs in a node's metrics and reports, and passes them and the failed schedules on to later members. */
import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import { extendNode } from "../../../cluster/internal/extension/opening.ts"
import type { Service } from "../../../cluster/internal/service.ts"
import type { MemberChange } from "../../../cluster/internal/types/extension.ts"
import { removeSeries } from "../../../metrics/internal/metricNode.ts"
import { gauge } from "../../../metrics/NodeMetric.ts"
import { deathsEntry, jobEntry, lostEntry, markEntry } from "../../protocol/entryKinds.ts"
import type { LeaderlessJob } from "../jobReports.ts"
import { failedSchedulesOn } from "./failedSchedules.ts"
import { LeaderlessJobs } from "./leaderlessJobs.ts"
import { writeEntry } from "./lostJobs.ts"

const metric = "gc_job_leaderless_since_timestamp_seconds"

const leaderlessSince = gauge({
  name: "gc_job_leaderless_since_timestamp_seconds",
  description:
    'Since when nobody has run a job, by the attribute "name"; the series exists on every member once the last candidate has gone, or the candidates have not started the job for a minute'
})

/** The interval at which the metric is updated while a job has no leader, in milliseconds. */
const interval = 1_000

/** Every job with candidates is briefly without a leader when it starts or moves. */
const isWorthShowing = ({ isOverdue, lastCandidate }: LeaderlessJob): boolean =>
  isOverdue || lastCandidate !== undefined

/** Follows the jobs of all members, until the node has left. */
export const watchJobs = (cluster: Service): void => {
  // The entry is only for the tools, so a failing schedule must not take the room that the app needs.
  const entries = [jobEntry, markEntry, deathsEntry, lostEntry]
  const extension = extendNode(cluster, { name: "lost", entries, givesWay: true })
  const { announce, context, log, self, timing, tools } = extension
  const jobs = new LeaderlessJobs()
  const failures = failedSchedulesOn(extension)
  const now = (): number => Math.floor(timing.clock.currentTimeMillisUnsafe())
  tools.addRows("leaderlessJobs", () => jobs.current(now()))
  const changed = Latch.makeUnsafe()
  const hasFailed = Latch.makeUnsafe()
  failures.onChange = () => {
    changed.openUnsafe()
    hasFailed.openUnsafe()
  }

  const warnOfNoRoom = (): void => {
    const text =
      "other members won't learn which jobs have no leader or are failing, because this node's metadata is full; use fewer leaders, schedules or metadata, or shorter names"
    log("Warn", "lost jobs", text)
  }

  let isAnnounced = false
  const onMember = ({ _tag, member }: MemberChange, announced: string | undefined): void => {
    if (member.self && isAnnounced && announced === undefined) {
      isAnnounced = false
      warnOfNoRoom()
    }
    if (_tag === "Down" || _tag === "Left") jobs.onGone(member.name, _tag === "Left" ? "left" : "down", now())
    else {
      jobs.onMember(member, now())
      failures.onMember(member, jobs)
    }
    changed.openUnsafe()
  }

  let shown: ReadonlyMap<string, number> = new Map()
  const show = (next: ReadonlyMap<string, number>): void => {
    for (const name of shown.keys()) if (!next.has(name)) removeSeries(context, (each) => each === metric, { name })
    for (const [name, since] of next) leaderlessSince.set(context, since / 1_000, { name })
    shown = next
  }
  const publish = Effect.fnUntraced(function* (value: string | undefined) {
    isAnnounced = false
    if (yield* Effect.isSuccess(announce(value))) isAnnounced = value !== undefined
    else yield* Effect.map(Effect.orDie(announce(undefined)), warnOfNoRoom)
  })
  const measuring = Effect.gen(function* () {
    let published: string | undefined
    for (;;) {
      changed.closeUnsafe()
      hasFailed.closeUnsafe()
      const current = jobs.current(now())
      show(new Map(current.filter(isWorthShowing).map(({ name, since }) => [name, since])))
      const entry = writeEntry(
        jobs.isOldest(self.name) ? jobs.lost : new Map(),
        failures.toPublish(jobs, self.name, now())
      )
      if (entry !== published) yield* publish((published = entry))
      // The next leader needs a failure without delay. Otherwise, time alone only changes something for a job that has no leader.
      if (!failures.isEmpty) yield* Effect.timeoutOption(changed.await, interval)
      else if (current.length === 0) yield* changed.await
      else yield* Effect.timeoutOption(hasFailed.await, interval)
    }
  })

  const fiber = extension.fork(
    Effect.ensuring(
      measuring,
      Effect.sync(() => show(new Map()))
    )
  )
  extension.listen({ onMember, onEnd: () => fiber.interruptUnsafe() })
}
