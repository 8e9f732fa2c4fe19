/** Holds the workflows that follow plans to the promises in the guide to workflows. */
import type { History, Moment } from "./history.ts"
import { executionOf, maxPlays } from "./plannedApp.ts"
import { namedStages, type Plan } from "./plans.ts"

/** Reports a violation, unless one of the named limits applies. */
type Report = (violation: string, limits?: Record<string, boolean>) => void

/** How many milliseconds a node may take to stop while its database refuses. */
const maxStopTime = 30_000

export const isBeyondRepair = (violation: string) =>
  /without end|was compensated|ended as .*PersistenceError/.test(violation)

const judgePlan = (id: number, plan: Plan, { faults, moments, results }: History, report: Report) => {
  const execution = executionOf(id)
  const own = moments.filter((moment) => moment.plan === id)
  const all = (what: Moment["what"], step?: string) =>
    own.filter((moment) => moment.what === what && (step === undefined || moment.step === step))
  const has = (what: Moment["what"], step?: string) => all(what, step).length > 0
  if (all("replay").length >= maxPlays) return report(`${execution} was played without end`)
  const result = results[execution] ?? "pending"
  if (result === "pending") return report(`${execution} never ended`)

  const steps = namedStages(plan).flat()
  const cancelledAt = all("cancellation")[0]?.at ?? Infinity
  const isInterrupted = plan.cancel?.by === "interrupt" && has("cancellation")

  const ownEnding = plan.fails ? "failed" : "succeeded"
  if (result !== ownEnding && !(has("cancellation") && result === (isInterrupted ? "interrupted" : "cancelled"))) {
    report(`${execution} ended as ${result}`)
  }
  if (result === ownEnding && cancelledAt + 1_000 < (all("start", "last")[0]?.at ?? 0) && faults.length === 0) {
    report(`${execution} ignored its cancellation`)
  }
  if (plan.finalizer !== undefined && !has("finalizer", result === "succeeded" ? "Success" : "Failure")) {
    report(`${execution} didn't run its finalizer`)
  }
  if (result === "succeeded") {
    if (has("undoing")) report(`${execution} succeeded, and was compensated`)
    for (const { name } of steps) if (!has("finish", name)) report(`${execution} succeeded without step ${name}`)
    return
  }

  for (const { kind, name, undo } of steps) {
    if (undo !== undefined && has("finish", name) && !has("undone", name)) {
      const isStored = kind !== "activity" || results[`${execution} ${name}`] === "succeeded"
      report(`${execution} didn't compensate the ${isStored ? "stored" : "unstored"} step ${name}`)
    }
    if (results[executionOf(id, name, kind)] === "pending") report(`${execution} was outlived by its child ${name}`)
  }
}

export const judgePlans = (plans: ReadonlyArray<Plan>, history: History, report: Report) => {
  for (const [id, plan] of plans.entries()) judgePlan(id, plan, history, report)
  for (const { fault, from, node, to } of plans.length > 0 ? history.faults : []) {
    if (fault !== "stop" || to - from <= maxStopTime || to === Infinity) continue
    report(`${node} took ${to - from} ms to stop`, {
      "a statement that hangs delays a stop": history.faults.some((each) => each.fault === "hang" && each.node === node)
    })
  }
}
