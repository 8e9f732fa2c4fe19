/**
 * A faulty deploy fails the executions that it wakes, for good and without the compensations of the steps that it doesn't reach. This holds
 * such a run until its shard moves, as `unreadableMessages.ts` holds a message, so that a rollback or a fix lets it go on. A run is held if:
 *
 * - A stored result or answer doesn't match the schema of its step.
 * - It is a replay, and its body throws by mistake. A run is a replay if its execution has a step that the run hasn't stored itself. An
 *   exception is a mistake if an earlier run got further, or if it is one of JavaScript's own errors, such as a `TypeError`.
 *
 * That is checked before any compensation starts. Any other exception stays a final result, because a body can fail on purpose. So does one
 * that a step has returned, or whose compensations have begun. The activities of compensations and finalizers get a header for that,
 * because a replay only reaches them after its exception.
 */
import { monotonicMillis } from "@gc/core/unstable/Machine"
import { isError, oneLine } from "@gc/core/unstable/Safeguards"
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
import { WorkflowInstance } from "effect/workflow/WorkflowEngine"
import { innermost } from "../checks/innermost.ts"
import { insist } from "../checks/insist.ts"
import { makeReporter } from "../checks/warning.ts"
import { addHeader, type Correction, withNotifications } from "./correction.ts"
import { abandon, clockType, type Engine, isClosed, withEngine, withRuns } from "./workflowRuns.ts"

/** The header's name is a stored format. */
const header = "gc-cleanup"

/** The requests to an execution that record a step. A child that has ended sends `resume`, and the timers have an entity of their own. */
const stepTags = ["activity", "deferred", "resume"]

/** Effect's prefix for the deferred that a stored timer answers. */
const timerPrefix = "DurableClock/"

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
  /** An ID that this node made as the run began. */
  readonly firstId: Snowflake.Snowflake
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

const keyOf = ({ attempt, name }: Step): string => `${attempt ?? "deferred"} ${name}`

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
  address.entityType === `Workflow/${(payload as { readonly workflowName: string }).workflowName}`

/** Whether a request was stored by this node during the run. The IDs of other nodes aren't compared, because their clocks can differ. */
const isOwn = ({ firstId }: Replay, { requestId }: PartialRequestEncoded): boolean => {
  const id = Snowflake.Snowflake(requestId)
  return Snowflake.machineId(id) === Snowflake.machineId(firstId) && id > firstId
}

/**
 * Whether an earlier run took a step after all those that this one has reached. Older ones can be inside a finished race or activity.
 * A timer counts from when it was set, because one that has lost its race still fires.
 */
const hasStoppedEarly = ({ reached }: Replay, earlier: ReadonlyArray<PartialRequestEncoded>): boolean => {
  const keys = earlier
    .toSorted((a, b) => Number(BigInt(a.requestId) - BigInt(b.requestId)))
    .flatMap(({ payload, tag }): Array<string> => {
      if (tag === "resume") return []
      const key = keyOf(tag === "run" ? { name: timerPrefix + (payload as Step).name } : (payload as Step))
      // An answer can arrive before any run has reached its deferred.
      return tag === "deferred" && !reached.has(key) ? [] : [key]
    })
  return keys.length > 0 && !reached.has(keys.at(-1)!)
}

/** The engine decodes the results of activities and deferreds, and the storage decodes those of child workflows. */
const isUnreadable = (cause: Cause.Cause<unknown>): boolean =>
  cause.reasons.some(
    (reason) =>
      Cause.isDieReason(reason) && (Schema.isSchemaError(reason.defect) || reason.defect instanceof MalformedMessage)
  )

/** Returns the first line of an exception's stack, with which a developer can find the mistake. */
const placeOf = (error: unknown): string => {
  const [, place] = (isError(error) && /^ +(at .*)/m.exec(error.stack ?? "")) || []
  return place === undefined ? "" : ` ${oneLine(place)}`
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
      lines.push(`${held.size} executions of workflows are waiting on this node for a rollback or a fix`)
    return report(Object.fromEntries(lines.map((line) => [line, line])))
  })

  const hold = Effect.fnUntraced(
    function* (replay: Replay, problem: string, error: unknown) {
      const { entityId, entityType } = replay.address
      replay.wasHeld = true
      held.set(
        replay,
        `${entityType} ${JSON.stringify(entityId)} is waiting, because ${problem} (${innermost(error)}); ` +
          "roll back, or deploy a version that can continue it"
      )
      while (replay.isHere()) {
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
    const requests = yield* Effect.forEach(stepTags, (tag) => requestsOf(replay, replay.address, tag))
    const timers = yield* requestsOf(replay, addressOf(replay, clockType), "run")
    const steps = [...requests.flat(), ...timers.filter((timer) => isTimerOf(replay, timer))]
    const earlier = steps.filter((step) => !isOwn(replay, step))
    if (earlier.length === 0 || steps.some(({ headers }) => header in headers)) return
    const isMistake = languageErrors.some((type) => thrown.defect instanceof type) || hasStoppedEarly(replay, earlier)
    if (isMistake)
      return yield* hold(replay, `its body has thrown an exception${placeOf(thrown.defect)}`, thrown.defect)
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
          firstId,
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
