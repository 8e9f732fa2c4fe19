/** The workflow that follows a plan and records its moments, and the client that starts, answers and cancels it. */
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as Schedule from "effect/Schedule"
import * as Schema from "effect/Schema"
import * as Activity from "effect/workflow/Activity"
import * as DurableClock from "effect/workflow/DurableClock"
import * as DurableDeferred from "effect/workflow/DurableDeferred"
import * as Workflow from "effect/workflow/Workflow"
import { WorkflowEngine } from "effect/workflow/WorkflowEngine"
import type { History, Moment } from "./history.ts"
import { type Aim, namedStages, type Plan, type Step } from "./plans.ts"

/** Records a moment of the plan with this index. */
export type Note = (plan: number, what: Moment["what"], step?: string) => Effect.Effect<void>

export const maxPlays = 100

// All executions get explicit IDs, because Effect derives them with WebCrypto, for which the test clock doesn't wait.
const idempotencyKey = () => ""
export const executionOf = (id: number, ...more: ReadonlyArray<string>) => ["plan", id, ...more].join("-")

const Planned = Workflow.make("Planned", { payload: { id: Schema.Int }, error: Schema.String, idempotencyKey })

const Child = Workflow.make("Child", {
  payload: { id: Schema.Int, name: Schema.String, kind: Schema.String, takes: Schema.Int },
  idempotencyKey
})

const sleep = (name: string, duration: number) => DurableClock.sleep({ name, duration, inMemoryThreshold: 0 })

const activity = <R>(name: string, execute: Effect.Effect<void, never, R>) => Activity.make({ name, execute })

const executeChild = (payload: typeof Child.payloadSchema.Type) => {
  const [executionId, detached] = [executionOf(payload.id, payload.name, payload.kind), payload.kind === "subscription"]
  const execute = WorkflowEngine.use((engine) =>
    engine.execute(Child, { executionId, payload, discard: detached, detached })
  )
  // `Child.execute` counts as a running step until its request is stored, so the steps beside it don't suspend before that.
  return detached ? Workflow.wrapActivityResult(execute, () => false) : execute
}

export const layerPlanned = (plans: ReadonlyArray<Plan>, { moments }: History, note: Note) => {
  const count = (id: number, what: Moment["what"]) =>
    moments.filter((moment) => moment.plan === id && moment.what === what).length

  const perform = Effect.fnUntraced(function* (id: number, name: string, { kind, takes }: Step) {
    const [start, finish] = [note(id, "start", name), note(id, "finish", name)]
    if (kind === "activity") return yield* activity(name, Effect.andThen(start, Effect.delay(finish, takes)))
    yield* start
    if (kind === "timer") yield* sleep(name, takes)
    else if (kind === "deferred") yield* DurableDeferred.await(DurableDeferred.make(name))
    else yield* executeChild({ id, name, kind, takes })
    yield* finish
  })

  const compensate = Effect.fnUntraced(function* (id: number, name: string, { kind, takes, undo }: Step) {
    if (undo === undefined) return
    yield* note(id, "undoing", name)
    const work = Effect.delay(note(id, "undone", name), 200)
    if (undo === "activity") return yield* activity(`undo ${name}`, work)
    if (undo === "nested") return yield* activity(`undo ${name}`, activity(`inside ${name}`, work))
    if (undo === "child" || undo === "sleeper")
      return void (yield* executeChild({ id, name, kind: `undo-${undo}`, takes }))
    if (undo === "interrupt") yield* Child.interrupt(executionOf(id, name, kind))
    yield* work
  })

  const playedHere = new Set<number>()
  const follow = Effect.fnUntraced(function* (id: number, plan: Plan) {
    if (count(id, "play") > 0 && !playedHere.has(id)) yield* note(id, "takeover")
    playedHere.add(id)
    yield* note(id, count(id, "play") === 0 ? "play" : "replay")
    // An endless loop could keep virtual time from passing.
    if (count(id, "replay") >= maxPlays) return yield* Effect.never
    if (plan.finalizer !== undefined) {
      yield* Workflow.addFinalizer(({ _tag }) =>
        plan.finalizer === "effect" ? note(id, "finalizer", _tag) : activity(_tag, note(id, "finalizer", _tag))
      )
    }
    const check = Effect.suspend(() => (count(id, "cancellation") > 0 ? Effect.fail("cancelled") : Effect.void))
    for (const [index, steps] of namedStages(plan).entries()) {
      yield* Effect.forEach(
        steps,
        (step) => Workflow.withCompensation(perform(id, step.name, step), () => compensate(id, step.name, step)),
        { concurrency: steps.length }
      )
      if (plan.cancel?.by !== "failing") continue
      yield* Activity.make({ name: `check ${index}`, error: Schema.String, execute: check })
    }
    const last = Effect.andThen(note(id, "start", "last"), Effect.delay(note(id, "finish", "last"), 500))
    const execute = Effect.andThen(last, plan.fails ? Effect.fail("failed") : Effect.void)
    yield* Activity.make({ name: "last", error: Schema.String, execute })
  })

  return Layer.merge(
    Planned.toLayer(({ id }) =>
      Effect.onExit(follow(id, plans[id]!), (exit) => note(id, Exit.hasInterrupts(exit) ? "suspension" : "end"))
    ),
    Child.toLayer(({ id, kind, name, takes }) => {
      if (kind === "subscription") return DurableDeferred.await(DurableDeferred.make("never"))
      if (kind === "sleeper") return sleep("sleep", takes)
      const work = kind === "child" ? Effect.void : note(id, "undone", name)
      if (kind === "undo-sleeper") return Effect.andThen(sleep("sleep", takes), activity("work", work))
      return activity("work", Effect.delay(work, takes))
    })
  )
}

/** Does a client's part of a plan. `reach` waits for one of that plan's moments. */
export const drive = Effect.fnUntraced(function* (
  id: number,
  plan: Plan,
  note: Note,
  reach: (aim: Aim) => Effect.Effect<unknown>
) {
  const [engine, executionId] = [yield* WorkflowEngine, executionOf(id)]
  const insist = <A, E>(effect: Effect.Effect<A, E>) => Effect.retry(Effect.sandbox(effect), Schedule.spaced(500))
  const later = <A, E>(aim: Aim, delay: number, effect: Effect.Effect<A, E>) =>
    Effect.forkDetach(Effect.andThen(reach(aim), Effect.delay(insist(effect), delay)), { startImmediately: true })
  for (const { kind, name, takes } of namedStages(plan).flat()) {
    if (kind !== "deferred") continue
    const answer = { workflowName: Planned._tag, executionId, deferredName: name, exit: Exit.void }
    yield* later({ what: "start", step: name }, takes, engine.deferredDone(DurableDeferred.make(name), answer))
  }
  if (plan.cancel !== undefined) {
    const cancel = plan.cancel.by === "interrupt" ? engine.interrupt(Planned, executionId) : Effect.void
    yield* later(plan.cancel, plan.cancel.after, Effect.andThen(cancel, note(id, "cancellation")))
  }
  yield* insist(engine.execute(Planned, { executionId, payload: { id }, discard: true }))
})
