/**
 * When the body of a workflow has ended, the engine looks for parents to wake. It repeats that for as long as the database fails,
 * and can't be interrupted, so the process can't stop. This gives up once Effect has dropped the run, whose next play wakes them.
 */
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import { makeWaitWarning } from "../checks/insist.ts"
import type { Correction } from "./correction.ts"
import { abandon, isClosed, withRuns } from "./workflowRuns.ts"

const IsDropped = Context.Reference<() => boolean>("@gc/effect-cluster/IsDropped", { defaultValue: () => () => false })

export const stuckEndings: Correction = () => {
  const warn = makeWaitWarning()
  return {
    sharding: withRuns((run, handlers) => Effect.provideService(run, IsDropped, () => isClosed(handlers))),
    engineStorage: (base) => ({
      // Each attempt begins with this statement.
      requestsForAddress: (...given) =>
        Effect.catchTag(base.requestsForAddress(...given), "PersistenceError", (error) =>
          IsDropped.use((isDropped) => (isDropped() ? abandon : Effect.andThen(warn(error), Effect.fail(error))))
        )
    })
  }
}
