import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import { Cluster } from "../../cluster/Cluster.ts"
import { featureNodeOf } from "../../cluster/internal/extension/opening.ts"
import { jobPrefix } from "../protocol/jobMetadata.ts"
import { reportFailure } from "./failingJobs.ts"
import type { Memory } from "./lastRun.ts"
import { rivalsIn } from "./participants.ts"

/** How long a leader tries to read the last run before it lets another candidate try, in milliseconds. */
const firstPatience = 60_000

/**
 * How long a leader tries to read the last run if it has already given up once without a success since, in
 * milliseconds. The store is then probably down for all nodes, and the `GcScheduleOverdue` alert only fires if one
 * leader stays for half an hour.
 */
const laterPatience = 3_600_000

/** How long a leader tries to read the last run before the tools show the schedule as failing, in milliseconds. */
const failingAfter = 30_000

/**
 * Makes a leader give a schedule up if it can't read the last run, because another candidate may be able to. No run
 * starts meanwhile, so the schedule counts as failing.
 */
export const yielding = <R>(
  name: string,
  memory: Memory<never, R>
): Effect.Effect<Memory<Cause.TimeoutError, R>, never, Cluster> =>
  Effect.map(Cluster, (cluster) => {
    let patience = firstPatience
    const giveUp = Effect.gen(function* () {
      const text = `${memory.source} has not returned the last run for ${patience / 1_000} s`
      yield* Effect.sleep(patience)
      while (rivalsIn(yield* cluster.members, jobPrefix + name).length === 0) {
        yield* Effect.sleep(firstPatience)
      }
      patience = laterPatience
      return yield* Effect.fail(new Cause.TimeoutError(text))
    })
    const lastRun = Effect.tap(memory.lastRun, () => Effect.sync(() => (patience = firstPatience)))
    const report = Effect.sync(() => reportFailure(featureNodeOf(cluster), name, 2 * failingAfter))
    return { ...memory, lastRun, giveUp: Effect.raceFirst(giveUp, Effect.forever(Effect.delay(report, failingAfter))) }
  })
