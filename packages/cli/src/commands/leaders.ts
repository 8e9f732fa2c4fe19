import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Command from "effect/cli/Command"
import { flags } from "../internal/cluster/entranceFlags.ts"
import { config, json } from "../internal/flags.ts"

export const leaders = Command.make("leaders", { config, ...flags, json }).pipe(
  Command.withDescription(
    "List the jobs that run on one member at a time. Each job is shown with its leader and the number of " +
      "members that are waiting to take over. For a schedule, you also see its last run, its next run and what " +
      "its leader is doing. A job that is failing or has lost its last candidate is listed with that problem. A second " +
      "table lists the work that is quarantined because processes went down during it. gcluster doesn't join the cluster."
  ),
  Command.withShortDescription("List the leader of each job"),
  Command.withExamples([
    { command: "gcluster leaders --config a.json", description: "List the jobs in the cluster that a.json describes" }
  ]),
  Command.withHandler(
    Effect.fnUntraced(function* (given) {
      const { jobsOf } = yield* Effect.promise(() => import("@gc/core/Observer"))
      const { enter } = yield* Effect.promise(() => import("../internal/cluster/entrance.ts"))
      const { snapshot } = yield* Effect.promise(() => import("../internal/cluster/watching.ts"))
      const { listJobs, printListing, withQuarantines } = yield* Effect.promise(() => import("../internal/listings.ts"))
      const { askAboutWork } = yield* Effect.promise(() => import("../internal/workReports.ts"))
      const listing = yield* Effect.gen(function* () {
        const entrance = yield* enter(given)
        const { by, view } = yield* snapshot(entrance)
        const { observer } = entrance
        const reached = new Map([[by.node.name, by.peer]])
        const [schedules, work] = yield* Effect.all(
          [observer.schedules(view.members, { reached }), askAboutWork(observer, view.members, reached)],
          { concurrency: "unbounded" }
        )
        const now = yield* Clock.currentTimeMillis
        const jobs = listJobs(jobsOf(view.members, work.reports), schedules, by.node.name, now)
        return withQuarantines(jobs, work, now)
      }).pipe(Effect.scoped)
      yield* printListing(listing, given.json)
    })
  )
)
