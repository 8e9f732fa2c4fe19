/**
 * The workflow engine applies a cancellation where the run waits, and stores nothing until the compensations have ended. If a crash cuts them
 * short and the answer arrives meanwhile, the next run passes that wait, and can succeed although it has been undone.
 *
 * Before the compensations start, this stores which deferreds and children the run was waiting for, in a deferred of its own. Later runs
 * get no answers from those, and so stop at the same place. If that can't be stored, the cancellation is left to the next run.
 */
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Option from "effect/Option"
import * as Schema from "effect/Schema"
import * as DurableDeferred from "effect/workflow/DurableDeferred"
import { WorkflowEngine, WorkflowInstance } from "effect/workflow/WorkflowEngine"
import type { Correction } from "./correction.ts"
import {
  type Engine,
  onCancellation,
  postponeCancellation,
  suspendAtChild,
  withEngine,
  withRuns
} from "./workflowRuns.ts"

/** The name, the schema and the keys of the waits are a stored format. */
const Unanswered = DurableDeferred.make("gc/Unanswered", { success: Schema.Array(Schema.String) })

/** How long a cancellation waits for the database. A stopping node can't interrupt that wait. */
const timeout = "2 seconds"

/** The keys of the waits for which the current run has no answer. */
const OpenWaits = Context.Reference<ReadonlySet<string>>("@gc/effect-cluster/OpenWaits", {
  defaultValue: () => new Set()
})

const storeWaits = (instance: WorkflowInstance["Service"]): Effect.Effect<void> =>
  Effect.withFiber((fiber) => {
    const waits = [...fiber.getRef(OpenWaits)]
    if (waits.length === 0) return Effect.void
    const save = Context.getUnsafe(fiber.context, WorkflowEngine).deferredDone(Unanswered, {
      workflowName: instance.workflow._tag,
      executionId: instance.executionId,
      deferredName: Unanswered.name,
      exit: Exit.succeed(waits)
    })
    return Effect.catchCause(Effect.timeout(Effect.interruptible(save), timeout), () => postponeCancellation(instance))
  })

const watchWaits = (base: Engine, open: Set<string>): Partial<Engine> => {
  let unanswered: ReadonlyArray<string> | undefined

  /** Ends a wait, unless an earlier run was cancelled there. */
  const accept = Effect.fnUntraced(function* (wait: string) {
    unanswered ??= yield* Effect.flatMap(
      base.deferredResult(Unanswered),
      Option.getOrElse(() => Exit.succeed([]))
    )
    if (unanswered.includes(wait)) return false
    open.delete(wait)
    return true
  })

  return {
    deferredResult: Effect.fnUntraced(function* (deferred) {
      const wait = `deferred ${deferred.name}`
      open.add(wait)
      const answer = yield* base.deferredResult(deferred)
      return Option.isSome(answer) && (yield* accept(wait)) ? answer : Option.none()
    }),
    // A race looks for its stored winner first, and then stores one itself.
    deferredDone: (deferred, options) =>
      Effect.map(base.deferredDone(deferred, options), () => void open.delete(`deferred ${options.deferredName}`)),
    execute: Effect.fnUntraced(function* (child, options) {
      const parent = Option.getOrUndefined(yield* Effect.serviceOption(WorkflowInstance))
      if (parent === undefined || options.discard === true) return yield* base.execute(child, options)
      const wait = `child ${child._tag} ${options.executionId}`
      open.add(wait)
      const exit = yield* Effect.exit(base.execute(child, options))
      const isOver = Exit.hasInterrupts(exit) || (yield* Effect.provideService(accept(wait), WorkflowInstance, parent))
      return yield* isOver ? exit : suspendAtChild(parent)
    })
  }
}

export const lateAnswers: Correction = () => ({
  sharding: withRuns((run) =>
    Effect.suspend(() => {
      const open = new Set<string>()
      return withEngine(Effect.provideService(run, OpenWaits, open), (base) => watchWaits(base, open))
    })
  ),
  engineStorage: (base) => onCancellation(base, storeWaits)
})
