/**
 * A faulty deploy fails the executions that it wakes, for good and without the compensations of the steps that it doesn't reach. This holds
 * such a run until its shard moves, as `unreadableMessages.ts` holds a message, so that a rollback or a fix lets it go on. A run is held if:
 *
 * - A stored result or answer doesn't match the schema of its step.
 * - Its body throws before it has reached an activity or a timer of an earlier run. That is checked before any compensation starts.
 *
 * Any other exception stays a final result. So does one that a step has stored, or whose compensations have begun. The activities of
 * compensations and finalizers get a header for that, because a replay only reaches them after its exception.
 */
import * as Cause from "effect/Cause"
import { MalformedMessage } from "effect/cluster/ClusterError"
import { type EntityAddress, make as makeAddress } from "effect/cluster/EntityAddress"
import * as EntityId from "effect/cluster/EntityId"
import * as EntityType from "effect/cluster/EntityType"
import type { PartialRequestEncoded } from "effect/cluster/Envelope"
import { MessageStorage } from "effect/cluster/MessageStorage"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Option from "effect/Option"
import * as Schema from "effect/Schema"
import * as Scope from "effect/Scope"
import { WorkflowInstance } from "effect/workflow/WorkflowEngine"
import { innermost } from "../checks/innermost.ts"
import { insist, makeWaitWarning } from "../checks/insist.ts"
import { makeReporter } from "../checks/warning.ts"
import { addHeader, type Correction, withNotifications } from "./correction.ts"
import { abandon, clockType, type Engine, isClosed, withEngine, withRuns } from "./workflowRuns.ts"

/** The header's name is a stored format. */
const header = "gc-cleanup"

/** Effect's prefix for the deferred that a stored timer answers. */
const timerPrefix = "DurableClock/"

const checkInterval = "1 second"

/** One run of a workflow. */
interface Replay {
  readonly address: EntityAddress
  /** Whether this node still runs the execution. */
  readonly isHere: () => boolean
  /** The keys of the steps that the run has reached. */
  readonly reached: Set<string>
  /** The errors and defects that those steps have returned. */
  readonly failures: Set<unknown>
  hasEnded: boolean
  wasHeld: boolean
}

const CurrentReplay = Context.Reference<Replay | undefined>("@gc/effect-cluster/CurrentReplay", {
  defaultValue: () => undefined
})

/** Identifies an activity, or a deferred, which has no attempts. */
interface Step {
  readonly name: string
  readonly attempt?: number
}

/** The payload of a stored timer. Executions of different workflows can have the same ID. */
interface Timer {
  readonly name: string
  readonly workflowName: string
}

const keyOf = ({ attempt, name }: Step): string => `${attempt ?? "deferred"} ${name}`

const noteFailures = ({ failures }: Replay, { reasons }: Cause.Cause<unknown>): void => {
  for (const reason of reasons) {
    if (reason._tag !== "Interrupt") failures.add(reason._tag === "Fail" ? reason.error : reason.defect)
  }
}

/** The storage finds the requests of an address by its type and ID alone, so the shard doesn't matter. */
const addressOf = ({ address }: Replay, type: string, id: string = address.entityId): EntityAddress =>
  makeAddress({ shardId: address.shardId, entityType: EntityType.make(type), entityId: EntityId.make(id) })

/**
 * Returns a step that an earlier run took after all those that this one has reached. Older ones can be inside a finished race or activity.
 * A timer counts from when it was set, because one that has lost its race still fires.
 */
const missedStep = ({ address, reached }: Replay, stored: ReadonlyArray<PartialRequestEncoded>): Step | undefined => {
  if (stored.some(({ headers }) => header in headers)) return undefined
  const steps = stored
    .toSorted((a, b) => Number(BigInt(a.requestId) - BigInt(b.requestId)))
    .flatMap(({ payload, tag }): Array<Step> => {
      if (tag === "activity") return [payload as Step]
      if (tag === "deferred") return reached.has(keyOf(payload as Step)) ? [payload as Step] : []
      const { name, workflowName } = payload as Timer
      return address.entityType === `Workflow/${workflowName}` ? [{ name: timerPrefix + name }] : []
    })
  return steps[steps.findLastIndex((step) => reached.has(keyOf(step))) + 1]
}

/** The engine decodes the results of activities and deferreds, and the storage decodes those of child workflows. */
const isUnreadable = (cause: Cause.Cause<unknown>): boolean =>
  cause.reasons.some(
    (reason) =>
      Cause.isDieReason(reason) && (Schema.isSchemaError(reason.defect) || reason.defect instanceof MalformedMessage)
  )

export const faultyVersions: Correction = ({ context }) => {
  const storage = Context.getUnsafe(context, MessageStorage)
  const report = makeReporter(0, Effect.logError)
  const warn = makeWaitWarning()
  let held = 0

  const hold = Effect.fnUntraced(
    function* (replay: Replay, problem: string, error: unknown) {
      const { entityId, entityType } = replay.address
      held++
      replay.wasHeld = true
      while (replay.isHere()) {
        const others = held > 1 ? `, like ${held - 1} more` : ""
        yield* report({
          text:
            `${entityType} ${JSON.stringify(entityId)} is waiting${others}, because ${problem} (${innermost(error)}); ` +
            "roll back, or deploy a version that can continue it"
        })
        yield* Effect.sleep(checkInterval)
      }
      return yield* abandon
    },
    Effect.ensuring(Effect.sync(() => held--))
  )

  const requestsOf = (
    replay: Replay,
    address: EntityAddress,
    tag: string
  ): Effect.Effect<ReadonlyArray<PartialRequestEncoded>> =>
    insist(storage.requestsForAddress({ address, tag }), Effect.sync(replay.isHere), warn).pipe(
      Effect.catch(() => abandon)
    )

  const watchSteps = (base: Engine, replay: Replay): Partial<Engine> => {
    const holdAt = (name: string, cause: Cause.Cause<unknown>): Effect.Effect<never> =>
      hold(replay, `this version can't read the stored result of its step ${name}`, Cause.squash(cause))
    const readable = <A, E, R>(name: string, read: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
      Effect.catchCauseIf(read, isUnreadable, (cause) => holdAt(name, cause))
    return {
      activityExecute: Effect.fnUntraced(function* (activity, attempt) {
        replay.reached.add(keyOf({ name: activity.name, attempt }))
        const result = yield* readable(activity.name, base.activityExecute(activity, attempt))
        if (result._tag === "Complete" && Exit.isFailure(result.exit)) noteFailures(replay, result.exit.cause)
        return result
      }),
      deferredResult: Effect.fnUntraced(function* (deferred) {
        replay.reached.add(keyOf({ name: deferred.name }))
        const answer = yield* readable(deferred.name, base.deferredResult(deferred))
        if (Option.isSome(answer) && Exit.isFailure(answer.value)) noteFailures(replay, answer.value.cause)
        return answer
      }),
      execute: (child, options) =>
        Effect.tapCause(
          base.execute(child, options),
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

  const checkEnd = Effect.fnUntraced(function* (replay: Replay, exit: Exit.Exit<unknown, unknown>) {
    if (replay.wasHeld) return yield* abandon
    if (Exit.isSuccess(exit)) return
    const thrown = exit.cause.reasons.filter(Cause.isDieReason).find(({ defect }) => !replay.failures.has(defect))
    if (thrown === undefined) return
    const stored = yield* Effect.all([
      requestsOf(replay, replay.address, "activity"),
      requestsOf(replay, replay.address, "deferred"),
      requestsOf(replay, addressOf(replay, clockType), "run")
    ])
    const missed = missedStep(replay, stored.flat())
    if (missed === undefined) return
    return yield* hold(
      replay,
      `its body has thrown before the step ${missed.name}, which it had already taken`,
      thrown.defect
    )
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
      Effect.suspend(() => {
        const isHere = (): boolean => !isMoving() && !isClosed(handlers)
        const replay: Replay = {
          address,
          isHere,
          reached: new Set(),
          failures: new Set(),
          hasEnded: false,
          wasHeld: false
        }
        return Effect.provideService(
          withEngine(run, (base) => watchSteps(base, replay)),
          CurrentReplay,
          replay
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
