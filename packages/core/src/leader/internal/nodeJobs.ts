import * as Semaphore from "effect/Semaphore"
import type { NodeHandle } from "../../cluster/internal/nodeHandle.ts"
import { perNode } from "../../cluster/internal/perNode.ts"
import type { CrashGuard } from "./crashes/crashGuard.ts"
import type { Failure } from "./failingJobs.ts"
import type { Feed } from "./jobEvents.ts"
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
  /** The schedules that the node is leading. */
  readonly led: Set<Progress>
  readonly guards: Set<CrashGuard>
  readonly room: Room
  /** The reader of membership events, which the first job starts. */
  feed?: Feed
}

export const jobsOn: (handle: NodeHandle) => NodeJobs = perNode(() => ({
  reserved: new Set(),
  ended: new Set(),
  failing: new Map(),
  led: new Set(),
  guards: new Set(),
  room: { marks: new Set(), turn: Semaphore.makeUnsafe(1) }
}))
