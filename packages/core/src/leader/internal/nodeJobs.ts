import * as Semaphore from "effect/Semaphore"
import type { FeatureNode } from "../../cluster/internal/extension/privateParts.ts"
import { perNode } from "../../cluster/internal/perNode.ts"
import type { CrashGuard } from "./crashes/crashGuard.ts"
import type { Failure } from "./failingJobs.ts"
import type { Feed } from "./jobEvents.ts"
import type { PausedWork } from "./jobReports.ts"
import type { Room } from "./markEntry.ts"
import type { Progress } from "./progress.ts"

/** What the jobs and schedules of one node share. */
interface NodeJobs {
  /** The metadata keys in use. The metadata itself only shows a change from inside an event listener later. */
  readonly reserved: Set<string>
  /** The names of the ended jobs whose metrics the node still keeps, oldest first. */
  readonly ended: Set<string>
  /** The failing jobs, beginning with the one whose last error is the oldest. */
  readonly failing: Map<string, Failure>
  readonly paused: Set<PausedWork>
  /** The schedules that the node is leading. */
  readonly led: Set<Progress>
  readonly guards: Set<CrashGuard>
  readonly room: Room
  /** The reader of membership events, which the first job starts. */
  feed?: Feed
}

export const jobsOn: (node: FeatureNode) => NodeJobs = perNode(({ tools }: FeatureNode) => {
  const failing = new Map<string, Failure>()
  const paused = new Set<PausedWork>()
  tools.addRows("failingJobs", () => [...failing.keys()])
  tools.addRows("jobFailures", () => Array.from(failing, ([name, { at }]) => ({ name, at })))
  tools.addRows("pausedWork", () => [...paused])
  const room: Room = { marks: new Set(), turn: Semaphore.makeUnsafe(1) }
  return { reserved: new Set(), ended: new Set(), failing, paused, led: new Set(), guards: new Set(), room }
})
