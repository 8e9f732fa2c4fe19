/**
 * A faulty deploy fails the executions that it wakes, for good and without the compensations of the steps that it doesn't reach. This holds
 * such a run until its shard moves, as `unreadableMessages.ts` holds a message, so that a rollback or a fix lets it go on. A run is held if:
 *
 * - A stored result or answer doesn't match the schema of its step.
 * - It is a replay, and its body throws by mistake. A run is a replay if its execution has a step that the run hasn't stored itself. An
 *   exception is a mistake if an earlier run got further (`earlierSteps.ts`), or if it is one of JavaScript's own errors, such as a
 *   `TypeError`. The defect of a step is only a mistake if it keeps the run from the earlier steps, as that of an added activity can.
 *
 * That is checked before any compensation starts. Any other exception stays a final result, because a body can fail on purpose. So does one
 * whose compensations have begun. The activities of compensations and finalizers get a header for that, because a replay only reaches
 * them after its exception.
 *
 * The mistake may also lie in the execution's own data, which no deploy repairs. A cancellation therefore ends the hold, provided that the
 * run has passed all earlier steps, and so knows their compensations.
 */
import * as AppValues from "@gc/core/unstable/AppValues"
import { monotonicMillis } from "@gc/core/unstable/Machine"
import { oneLine } from "@gc/core/unstable/Safeguards"
import * as Cause from "effect/Cause"
import { MalformedMessage } from "effect/cluster/ClusterError"
import { type EntityAddress, make as makeAddress } from "effect/cluster/EntityAddress"
import * as EntityId from "effect/cluster/EntityId"
import * as EntityType from "effect/cluster/EntityType"
import type { PartialRequestEncoded } from "effect/cluster/Envelope"
import { MessageStorage } from "effect/cluster/MessageStorage"
import * as Snowflake from "effect/cluster/Snowflake"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Option from "effect/Option"
import * as Schema from "effect/Schema"
import * as Scope from "effect/Scope"
import * as Workflow from "effect/workflow/Workflow"
import { WorkflowInstance } from "effect/workflow/WorkflowEngine"
import { innermost } from "../checks/innermost.ts"
import { insist } from "../checks/insist.ts"
import { makeReporter } from "../checks/warning.ts"
import { addHeader, type Correction, withNotifications } from "./correction.ts"
import {
  activityKey,
  childKey,
  deferredKey,
  missedNewest,
  missedOutside,
  type Payload,
  stepsOf
} from "./earlierSteps.ts"
import {
  abandon,
  cancelled,
  clockType,
  type Engine,
  interruptSignal,
  isClosed,
  withEngine,
  withRuns
} from "./workflowRuns.ts"

/** The header's name is a stored format. */
const header = "gc-cleanup"

/** The requests to an execution that record a step. A child that has ended sends `resume`, and the timers have an entity of their own. */
const stepTags = ["activity", "deferred", "resume"]

/** JavaScript throws these when code is wrong. */
const languageErrors = [RangeError, ReferenceError, SyntaxError, TypeError]

const checkInterval = "1 second"

/** The least number of milliseconds between two reports about the held runs. A line that hasn't changed is repeated once a minute. */
const reportInterval = 5_000

/** How many held runs are logged by name. */
const maxNamed = 10

/** One run of a workflow. */
interface Replay {
  readonly address: EntityAddress
  /** Whether this node still runs the execution. */
  readonly isHere: () => boolean
  /** Whether a cancellation has reached this node since it took the execution over. */
  readonly isCancelled: () => boolean
  /** An ID that this node made as the run began. */
  readonly firstId: Snowflake.Snowflake
  /** The keys of the steps that the run has reached. */
  readonly reached: Set<string>
  /** The errors and defects that those steps have returned. */
  readonly failures: Set<unknown>
  /** For each child that isn't detached, an effect that cancels it unless it has ended. */
  readonly children: Array<Effect.Effect<void>>
  /** Whether an activity was interrupted, as happens when a step beside it fails. */
  wasCutShort: boolean
  hasEnded: boolean
  wasHeld: boolean
  /** What the body had ended with, if a cancellation has ended its hold. */
  givenUp?: Cause.Cause<unknown>
}

const CurrentReplay = Context.Reference<Replay | undefined>("@gc/effect-cluster/CurrentReplay", {
  defaultValue: () => undefined
})

const noteFailures = ({ failures }: Replay, { reasons }: Cause.Cause<unknown>): void => {
  for (const reason of reasons) {
    if (reason._tag !== "Interrupt") failures.add(reason._tag === "Fail" ? reason.error : reason.defect)
  }
}

/** The storage finds the requests of an address by its type and ID alone, so the shard doesn't matter. */
const addressOf = ({ address }: Replay, type: string, id: string = address.entityId): EntityAddress =>
  makeAddress({ shardId: address.shardId, entityType: EntityType.make(type), entityId: EntityId.make(id) })

/** Executions of different workflows can have the same ID, and then share the entity for their timers. */
const isTimerOf = ({ address }: Replay, { payload }: PartialRequestEncoded): boolean =>
  address.entityType === `Workflow/${(payload as Payload).workflowName}`

/** Whether a request was stored by this node during the run. The IDs of other nodes aren't compared, because their clocks can differ. */
const isOwn = ({ firstId }: Replay, { requestId }: PartialRequestEncoded): boolean => {
  const id = Snowflake.Snowflake(requestId)
  return Snowflake.machineId(id) === Snowflake.machineId(firstId) && id > firstId
}

/** The engine decodes the results of activities and deferreds, and the storage decodes those of child workflows. */
const isUnreadable = (cause: Cause.Cause<unknown>): boolean =>
  cause.reasons.some(
    (reason) =>
      Cause.isDieReason(reason) && (Schema.isSchemaError(reason.defect) || reason.defect instanceof MalformedMessage)
  )

/** Returns the first line of an exception's stack, with which a developer can find the mistake. */
const placeOf = (error: unknown): string => {
  const [, place] = (AppValues.isError(error) && /^ +(at .*)/m.exec(error.stack ?? "")) || []
  return place === undefined ? "" : ` ${oneLine(place)}`
}

/** Turns the result of a run that was cancelled during its hold into an interruption, unless a compensation has failed. */
const asCancelled = (
  { givenUp }: Replay,
  exit: Exit.Exit<Workflow.Result<unknown, unknown>>
): Exit.Exit<Workflow.Result<unknown, unknown>> => {
  const end = Exit.isSuccess(exit) && exit.value._tag === "Complete" ? exit.value.exit : exit
  if (givenUp === undefined || !Exit.isFailure<unknown, unknown>(end)) return exit
  const hasFailedAgain = end.cause.reasons.some((reason) => !givenUp.reasons.includes(reason))
  return hasFailedAgain ? exit : Exit.succeed(new Workflow.Complete({ exit: Exit.interrupt() }))
}

export const faultyVersions: Correction = ({ context, withSharding, warn }) => {
  const storage = Context.getUnsafe(context, MessageStorage)
  const report = makeReporter(0, Effect.logError)
  const nextId = withSharding(({ getSnowflake }) => getSnowflake)
  /** The log line of each held run. */
  const held = new Map<Replay, string>()
  let reportAt = 0

  /** Each line is its own key, so a new count is logged without waiting for a minute. */
  const reportIfDue = Effect.flatMap(monotonicMillis, (now) => {
    if (now < reportAt) return Effect.void
    reportAt = now + reportInterval
    const lines = [...held.values()].slice(0, maxNamed)
    if (held.size > 1)
      lines.push(
        `${held.size} executions of workflows are waiting on this node for a rollback, a fix or a cancellation`
      )
    return report(Object.fromEntries(lines.map((line) => [line, line])))
  })

  /** Holds a run until its shard moves. It only returns if the run is cancelled and has no `obstacle`, which is a step that it can't pass. */
  const hold = Effect.fnUntraced(
    function* (replay: Replay, problem: string, obstacle: string | undefined, isCancelled: () => boolean) {
      const { entityId, entityType } = replay.address
      const otherWay =
        obstacle === undefined
          ? ", or cancel it with interrupt, which runs its compensations"
          : `; cancelling it with interrupt also takes such a version, because this one doesn't get past the ${obstacle}`
      replay.wasHeld = true
      held.set(
        replay,
        `${entityType} ${JSON.stringify(entityId)} is waiting, because ${problem}; ` +
          `roll back or deploy a version that can continue it${otherWay}`
      )
      while (replay.isHere()) {
        if (obstacle === undefined && isCancelled()) return
        yield* reportIfDue
        yield* Effect.sleep(checkInterval)
      }
      return yield* abandon
    },
    (wait, replay) =>
      Effect.ensuring(
        wait,
        Effect.sync(() => held.delete(replay))
      )
  )

  const read = <A, E>(replay: Replay, query: Effect.Effect<A, E>): Effect.Effect<A> =>
    insist(query, Effect.sync(replay.isHere), warn).pipe(Effect.catch(() => abandon))

  const requestsOf = (
    replay: Replay,
    address: EntityAddress,
    tag: string
  ): Effect.Effect<ReadonlyArray<PartialRequestEncoded>> => read(replay, storage.requestsForAddress({ address, tag }))

  const watchSteps = (base: Engine, replay: Replay): Partial<Engine> => {
    // The step's own compensation would need its result, so a cancellation has to wait too.
    const holdAt = (name: string, cause: Cause.Cause<unknown>): Effect.Effect<never> => {
      const problem = `this version can't read the stored result of its step ${name} (${innermost(Cause.squash(cause))})`
      return Effect.andThen(hold(replay, problem, `step ${name}`, replay.isCancelled), abandon)
    }
    const readable = <A, E, R>(name: string, step: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
      Effect.catchCauseIf(step, isUnreadable, (cause) => holdAt(name, cause))
    return {
      activityExecute: Effect.fnUntraced(function* (activity, attempt) {
        replay.reached.add(activityKey(activity.name, attempt))
        const result = yield* readable(activity.name, base.activityExecute(activity, attempt)).pipe(
          Effect.onInterrupt(() => Effect.sync(() => (replay.wasCutShort = true)))
        )
        if (result._tag === "Complete" && Exit.isFailure(result.exit)) noteFailures(replay, result.exit.cause)
        return result
      }),
      deferredResult: Effect.fnUntraced(function* (deferred) {
        replay.reached.add(deferredKey(deferred.name))
        const answer = yield* readable(deferred.name, base.deferredResult(deferred))
        if (Option.isSome(answer) && Exit.isFailure(answer.value)) noteFailures(replay, answer.value.cause)
        return answer
      }),
      execute: (child, options) =>
        Effect.tapCause(
          Effect.suspend(() => {
            replay.reached.add(childKey(child._tag, options.executionId))
            if (options.detached !== true) replay.children.push(base.interrupt(child, options.executionId))
            return base.execute(child, options)
          }),
          Effect.fnUntraced(function* (cause) {
            noteFailures(replay, cause)
            if (!isUnreadable(cause)) return
            // A payload that can't be encoded has the same defect, but then no child has been stored.
            const address = addressOf(replay, `Workflow/${child._tag}`, options.executionId)
            if ((yield* requestsOf(replay, address, "run")).length > 0) return yield* holdAt(child._tag, cause)
          })
        )
    }
  }

  /** Gives the record of a child that the run hasn't reached the ID of that child's start, which shows what it was inside. */
  const atItsStart = Effect.fnUntraced(function* (replay: Replay, request: PartialRequestEncoded) {
    if (request.tag !== "resume") return request
    const { childExecutionId, childWorkflowName } = request.payload as Payload
    if (replay.reached.has(childKey(childWorkflowName, childExecutionId))) return request
    const [start] = yield* requestsOf(
      replay,
      addressOf(replay, `Workflow/${childWorkflowName}`, childExecutionId),
      "run"
    )
    return { ...request, requestId: (start ?? request).requestId }
  })

  const checkEnd = Effect.fnUntraced(function* (replay: Replay, exit: Exit.Exit<unknown, unknown>) {
    if (replay.wasHeld) return yield* abandon
    if (Exit.isSuccess(exit) || !Cause.hasDies(exit.cause)) return
    const defects = exit.cause.reasons.filter(Cause.isDieReason)
    const thrown = defects.find(({ defect }) => !replay.failures.has(defect))
    // A step that fails beside others keeps them from going on in any version.
    if (thrown === undefined && replay.wasCutShort) return
    const own = yield* Effect.forEach(stepTags, (tag) => requestsOf(replay, replay.address, tag))
    const timers = yield* requestsOf(replay, addressOf(replay, clockType), "run")
    const requests = [...own.flat(), ...timers.filter((timer) => isTimerOf(replay, timer))]
    const earlier = requests.filter((request) => !isOwn(replay, request))
    if (earlier.length === 0 || requests.some(({ headers }) => header in headers)) return
    const activities = earlier.flatMap(({ requestId, tag }) =>
      tag === "activity" ? Snowflake.Snowflake(requestId) : []
    )
    const results = yield* read(replay, storage.repliesForUnfiltered(activities))
    const steps = stepsOf(yield* Effect.forEach(earlier, (request) => atItsStart(replay, request)), results)
    const missed = missedOutside(steps, replay.reached) ?? (thrown && missedNewest(steps, replay.reached))
    if (missed === undefined && !languageErrors.some((type) => thrown?.defect instanceof type)) return
    const { defect } = thrown ?? defects[0]!
    const problem = `${thrown ? "its body" : "a step"} has thrown an exception${placeOf(defect)} (${innermost(defect)})`
    const wasCancelled = requests.some(
      ({ payload, tag }) => tag === "deferred" && (payload as Payload).name === interruptSignal
    )
    yield* hold(replay, problem, missed?.key, () => wasCancelled || replay.isCancelled())
    // The engine only does this for a run that was waiting.
    yield* Effect.catchCause(Effect.all(replay.children), () => abandon)
    replay.givenUp = exit.cause
  })

  /** Adds the last finalizer of a run, which is the first to be called. The others skip a run that is marked as abandoned. */
  const beforeCleanup = Effect.withFiber((fiber) => {
    const replay = fiber.getRef(CurrentReplay)
    if (replay === undefined || replay.hasEnded) return Effect.void
    replay.hasEnded = true
    const instance = Context.getUnsafe(fiber.context, WorkflowInstance)
    const skipCleanup = Effect.sync(() => Object.assign(instance, { abandoned: true }))
    return Scope.addFinalizerExit(instance.scope, (exit) => Effect.onError(checkEnd(replay, exit), () => skipCleanup))
  })

  return {
    sharding: withRuns((run, handlers, isMoving, { address }) =>
      Effect.flatMap(nextId, (firstId) => {
        const isHere = (): boolean => !isMoving() && !isClosed(handlers)
        const replay: Replay = {
          address,
          isHere,
          isCancelled: () => cancelled.has(handlers),
          firstId,
          reached: new Set(),
          failures: new Set(),
          children: [],
          wasCutShort: false,
          hasEnded: false,
          wasHeld: false
        }
        return withEngine(run, (base) => watchSteps(base, replay)).pipe(
          Effect.provideService(CurrentReplay, replay),
          Effect.exit,
          Effect.flatMap((exit) => asCancelled(replay, exit))
        )
      })
    ),
    engineStorage: (base) => ({
      // The engine looks for a workflow's parents between the end of its body and its finalizers.
      requestsForAddress: (...given) => Effect.andThen(beforeCleanup, base.requestsForAddress(...given))
    }),
    runners: (base) =>
      withNotifications(base, ({ message }, send) => {
        const isActivity = message._tag === "OutgoingRequest" && message.envelope.tag === "activity"
        if (isActivity && Context.get(message.context, CurrentReplay)?.hasEnded === true)
          addHeader(message, header, "1")
        return send()
      })
  }
}
