/**
 * The workflow engine finds a step's stored result by the step's name. If a loop repeats a name, only its first step runs, the others get
 * that step's result, and the workflow succeeds. This makes the second step a defect. Numbering the steps wouldn't be safe, because
 * concurrent steps can be played again in another order.
 *
 * A name may be used again where that can't give a wrong result:
 *
 * - The first step was interrupted or has suspended, so it has no result.
 * - The same activity or deferred is asked for its failure again, as `Effect.retry` does.
 * - Both steps are inside the same activity, which starts from the top whenever it is retried.
 * - Several races share one stored timer as their deadline.
 * - Several races or fibers wait for one deferred, such as a cancellation.
 *
 * An execution that is waiting in the database may rely on a repeated name, and has to finish. A header on the request that starts an
 * execution therefore turns the check on, and executions without it only get a warning.
 */
import { printable } from "@gc/core/unstable/Safeguards"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Option from "effect/Option"
import { CurrentAttempt } from "effect/workflow/Activity"
import { WorkflowInstance } from "effect/workflow/WorkflowEngine"
import type { Correction, Sharding } from "./correction.ts"
import { type Engine, isWorkflow, withEngine, withRuns } from "./workflowRuns.ts"

const header = "gc-unique-steps"

/** Effect's prefixes for the activity or the deferred of a timer, and for the deferred that stores the winner of a race. */
const timerPrefix = "DurableClock/"
const racePrefix = "raceAll/"

/** Effect's prefix for the deferred of a queue's job, whose idempotency key asks for the first result. */
const queuePrefix = "DurableQueue/"

/** The key of the activity whose code is running. */
const EnclosingStep = Context.Reference<string | undefined>("@gc/effect-cluster/EnclosingStep", {
  defaultValue: () => undefined
})

/** The use of a name in one run. */
interface Use {
  readonly enclosingStep: string | undefined
  /** The activity, or for a stored timer the state of the body or race that waits for it. */
  readonly owner?: object | undefined
  hasFailed?: boolean
}

const problem = (kind: string, name: string): string =>
  printable(`this workflow has used the name "${name}" for more than one ${kind}, so only the first would take place`)

const fix = "give each its own name, for example by adding the ID of a loop's item"

const reject = (text: string): Effect.Effect<never> => Effect.die(new Error(`${text}; ${fix}`))

/** Returns a function that logs the first repeated name of a run. */
const makeWarn = (): ((text: string) => Effect.Effect<void>) => {
  let hasWarned = false
  return (text) =>
    Effect.withFiber((fiber) => {
      if (hasWarned) return Effect.void
      hasWarned = true
      const { executionId, workflow } = Context.getUnsafe(fiber.context, WorkflowInstance)
      const warning = `${text}; this execution began before gc checked names, so it goes on and skips the others`
      return Effect.annotateLogs(Effect.logWarning(warning), { workflow: workflow._tag, executionId })
    })
}

const checkNames = (base: Engine, onRepeat: (text: string) => Effect.Effect<void>): Partial<Engine> => {
  const uses = new Map<string, Use>()
  /** Records a use, and returns the earlier one if that competes with it. */
  const claim = (key: string, use: Use): Use | undefined => {
    const earlier = uses.get(key)
    uses.set(key, use)
    return use.enclosingStep !== undefined && use.enclosingStep === earlier?.enclosingStep ? undefined : earlier
  }
  return {
    activityExecute: (activity, attempt) =>
      EnclosingStep.use((enclosingStep) => {
        const { name } = activity
        const key = `activity ${attempt} ${name}`
        const use: Use = { enclosingStep, owner: activity }
        const earlier = claim(key, use)
        const execute = base.activityExecute(activity, attempt).pipe(
          Effect.provideService(EnclosingStep, key),
          Effect.onExit((exit) =>
            Effect.sync(() => {
              if (Exit.isSuccess(exit) && exit.value._tag === "Complete")
                use.hasFailed = Exit.isFailure(exit.value.exit)
              else if (earlier === undefined) uses.delete(key)
            })
          )
        )
        if (earlier === undefined || (earlier.owner === activity && earlier.hasFailed === true)) return execute
        const isTimer = name.startsWith(timerPrefix)
        const text = isTimer ? problem("timer", name.slice(timerPrefix.length)) : problem("activity", name)
        return Effect.andThen(onRepeat(text), execute)
      }),
    scheduleClock: (workflow, options) =>
      Effect.withFiber((fiber) => {
        const { name } = options.clock
        const owner = Context.getOrUndefined(fiber.context, WorkflowInstance)
        const earlier = claim(`timer ${name}`, { enclosingStep: fiber.getRef(EnclosingStep), owner })
        const schedule = base.scheduleClock(workflow, options)
        if (earlier === undefined || earlier.owner !== owner) return schedule
        return Effect.andThen(onRepeat(problem("timer", name)), schedule)
      }),
    deferredResult: (deferred) =>
      Effect.withFiber((fiber) => {
        const { name } = deferred
        const use: Use = { enclosingStep: fiber.getRef(EnclosingStep) }
        const read = base.deferredResult(deferred)
        if (name.startsWith(timerPrefix) || name.startsWith(queuePrefix)) return read
        if (name.startsWith(racePrefix)) {
          if (claim(`race ${name}`, use) === undefined) return read
          return Effect.andThen(onRepeat(problem("race", name.slice(racePrefix.length))), read)
        }
        const key = `deferred ${fiber.id} ${fiber.getRef(CurrentAttempt)} ${name}`
        return Effect.tap(read, (answer) =>
          Option.exists(answer, Exit.isSuccess) && claim(key, use) !== undefined
            ? onRepeat(problem("deferred", name))
            : Effect.void
        )
      })
  }
}

interface WorkflowClient {
  readonly run: (payload: unknown, options?: { readonly headers?: object }) => unknown
}

/** Replaces `makeClient`, so that the request that starts an execution has the header. */
const withHeader =
  (base: Sharding): Sharding["makeClient"] =>
  (entity, ...rest) => {
    const make = base.makeClient(entity, ...rest)
    if (!isWorkflow(entity)) return make
    return Effect.map(make, (clientOf) => (...given) => {
      const client = clientOf(...given)
      const { run } = client as unknown as WorkflowClient
      const marked: WorkflowClient["run"] = (payload, options) =>
        run(payload, { ...options, headers: { ...options?.headers, [header]: "1" } })
      // The client is a proxy, so its methods can't be copied.
      return Object.create(client, { run: { value: marked } }) as typeof client
    })
  }

export const repeatedNames: Correction = () => ({
  sharding: (base) => ({
    makeClient: withHeader(base),
    ...withRuns((run, _handlers, _isMoving, { headers }) =>
      withEngine(run, (engine) => checkNames(engine, header in headers ? reject : makeWarn()))
    )(base)
  })
})
