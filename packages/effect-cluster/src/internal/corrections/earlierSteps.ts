/**
 * Compares a replay with the steps that earlier runs have stored, to find out whether it has stopped too early.
 *
 * A replay doesn't reach every stored step, because it skips those inside a finished activity or race. The newest step doesn't show how
 * far an execution has got either, because a faulty version may have added it at the top of the body.
 */
import type { PartialRequestEncoded } from "effect/cluster/Envelope"
import type * as Reply from "effect/cluster/Reply"

/** Effect's prefix for the deferred that a stored timer answers. */
const timerPrefix = "DurableClock/"

export const activityKey = (name: string, attempt: number): string => `activity ${name} (attempt ${attempt})`
export const deferredKey = (name: string): string => `deferred ${name}`
export const childKey = (name: string, executionId: string): string => `child ${name} ${executionId}`

/** A stored request that records a step. Its IDs begin with their time. */
export interface Step {
  readonly kind: "activity" | "answer" | "child" | "timer"
  readonly key: string
  readonly id: bigint
  /** The ID of an activity's result. */
  readonly resultId?: bigint | undefined
}

/** The fields that the payloads of those requests have between them. */
export interface Payload {
  readonly name: string
  readonly attempt: number
  readonly workflowName: string
  readonly childWorkflowName: string
  readonly childExecutionId: string
}

/** Returns the steps that some requests record, oldest first. */
export const stepsOf = (
  requests: ReadonlyArray<PartialRequestEncoded>,
  results: ReadonlyArray<Reply.Encoded>
): ReadonlyArray<Step> => {
  const resultIds = new Map(results.map(({ id, requestId }) => [requestId, BigInt(id)]))
  const steps = requests.map(({ payload, requestId, tag }): Step => {
    const { attempt, childExecutionId, childWorkflowName, name } = payload as Payload
    const id = BigInt(requestId)
    if (tag === "deferred") return { kind: "answer", key: deferredKey(name), id }
    if (tag === "resume") return { kind: "child", key: childKey(childWorkflowName, childExecutionId), id }
    // A timer counts from when it was set, because one that has lost its race still fires.
    if (tag === "run") return { kind: "timer", key: deferredKey(timerPrefix + name), id }
    return { kind: "activity", key: activityKey(name, attempt), id, resultId: resultIds.get(requestId) }
  })
  return steps.toSorted((a, b) => Number(a.id - b.id))
}

/** An answer can arrive before any run has reached its deferred, so it only counts once this run has. */
const taken = (steps: ReadonlyArray<Step>, reached: ReadonlySet<string>): ReadonlyArray<Step> =>
  steps.filter(({ key, kind }) => kind !== "answer" || reached.has(key))

/** Returns the newest step, if the run hasn't reached it. A child doesn't count, because it is only recorded when it ends. */
export const missedNewest = (steps: ReadonlyArray<Step>, reached: ReadonlySet<string>): Step | undefined => {
  const newest = taken(steps, reached).findLast(({ kind }) => kind !== "child")
  return newest === undefined || reached.has(newest.key) ? undefined : newest
}

/**
 * Returns a step that the run hasn't reached, and that can't be inside one that it has. A step can be inside an activity that was
 * running when it was stored, or inside any wait that has ended since, because a race ends with an answer.
 */
export const missedOutside = (steps: ReadonlyArray<Step>, reached: ReadonlySet<string>): Step | undefined => {
  const all = taken(steps, reached)
  const lastWait = all.findLastIndex(({ key, kind }) => (kind === "answer" || kind === "child") && reached.has(key))
  const activities = all.filter(({ key, kind }) => kind === "activity" && reached.has(key))
  const isInside = (step: Step): boolean =>
    activities.some(({ id, resultId }) => id < step.id && (resultId === undefined || step.id < resultId))
  return all.slice(lastWait + 1).find((step) => !reached.has(step.key) && !isInside(step))
}
