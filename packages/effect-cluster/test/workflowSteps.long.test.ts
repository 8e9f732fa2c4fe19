/** Checks `repeatedNames.ts`, and the activities that `skippedCompensations.ts` must not run again. */
import { assert, describe, it } from "@effect/vitest"
import { TestNodes } from "@gc/testkit"
import * as Cause from "effect/Cause"
import * as ClusterWorkflowEngine from "effect/cluster/ClusterWorkflowEngine"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as Schema from "effect/Schema"
import type * as Scope from "effect/Scope"
import * as Activity from "effect/workflow/Activity"
import * as DurableClock from "effect/workflow/DurableClock"
import * as DurableDeferred from "effect/workflow/DurableDeferred"
import * as Workflow from "effect/workflow/Workflow"
import { WorkflowEngine, type WorkflowInstance } from "effect/workflow/WorkflowEngine"
import * as EffectCluster from "../src/index.ts"
import { effectLayers } from "./endings/effectLayers.ts"
import type { Layers } from "./endings/play.ts"
import { assertFault } from "./support/effectFaults.ts"
import { settings, withLog } from "./support/virtualNodes.ts"

type Body = Effect.Effect<void, string, WorkflowEngine | WorkflowInstance | Scope.Scope>

// Executions get explicit IDs, because Effect derives them with WebCrypto, for which the test clock doesn't wait.
const Job = Workflow.make("Job", { payload: {}, error: Schema.String, idempotencyKey: () => "" })
const start = (engine: WorkflowEngine["Service"], executionId = "job") =>
  engine.execute(Job, { executionId, payload: {} })

const options = settings({ entityMessagePollInterval: 1_000 })

/** Starts a node, on which each execution of the workflow has the body that `bodyOf` returns for its ID. */
const engineWith = Effect.fnUntraced(function* (bodyOf: (id: string) => Body, layers: Layers = EffectCluster) {
  const { nodes, run } = yield* TestNodes.make(["a"])
  const layer = Job.toLayer((_, id) => bodyOf(id)).pipe(
    Layer.provideMerge(ClusterWorkflowEngine.layer),
    Layer.provide(layers.layer(options))
  )
  const engine = Context.get(yield* nodes.a.build(layer), WorkflowEngine)
  return { engine, run, stop: nodes.a.stop }
})

/** Runs a workflow to its end, and describes that end. */
const endOf = Effect.fnUntraced(function* (body: Body, layers?: Layers) {
  const { engine, run } = yield* engineWith(() => body, layers)
  const exit = yield* run(Effect.exit(start(engine)))
  return Exit.isSuccess(exit) ? "succeeded" : String(Cause.squash(exit.cause))
})

const step = (name: string, execute: Body = Effect.void) => Activity.make({ name, error: Schema.String, execute })
const stored = (name: string) => DurableClock.sleep({ name, duration: "2 seconds", inMemoryThreshold: 0 })
const race = (name: string, ...effects: [Body, ...Array<Body>]) =>
  DurableDeferred.raceAll({ name, success: Schema.Void, error: Schema.String, effects })
const forBoth = (each: (who: string) => Body, concurrency = 1) =>
  Effect.forEach(["ada", "bob"], each, { concurrency, discard: true })

/** Returns an effect that fails the first time. */
const flaky = (): Body => {
  let attempts = 0
  return Effect.suspend(() => (++attempts === 1 ? Effect.fail("busy") : Effect.void))
}

const Approval = DurableDeferred.make("Pay")
const approval = DurableDeferred.await(Approval)
const approved = (body: Body): Body =>
  DurableDeferred.token(Approval).pipe(
    Effect.flatMap((token) => DurableDeferred.succeed(Approval, { token, value: undefined })),
    Effect.andThen(body)
  )

const loop = forBoth(() => step("Pay"))
const onePayment = step("Pay")

describe("repeatedNames.ts: a loop repeats the name of a step", () => {
  it.effect("shows on Effect's own layers until Effect fixes it", (context) =>
    withLog(() =>
      Effect.map(endOf(loop, effectLayers), (end) =>
        assertFault(context, { hasShown: end === "succeeded", detail: end })
      )
    )
  )

  it.effect.each<readonly [string, string, Body]>([
    ["activities in a row", "activity", loop],
    ["concurrent activities", "activity", forBoth(() => step("Pay"), 2)],
    ["one activity that is used twice", "activity", forBoth(() => onePayment)],
    ["activities that fail", "activity", forBoth(() => Effect.ignore(step("Pay", Effect.fail("declined"))))],
    ["activities around a wait", "activity", forBoth((who) => Effect.andThen(step("Pay"), stored(who)))],
    ["activities inside different activities", "activity", forBoth((who) => step(who, step("Pay")))],
    ["timers in memory", "timer", forBoth(() => DurableClock.sleep({ name: "Pay", duration: 10 }))],
    ["stored timers", "timer", forBoth(() => stored("Pay"))],
    ["races", "race", forBoth((who) => race("Pay", step(who)))],
    ["deferreds", "deferred", approved(forBoth((who) => Effect.andThen(approval, step(who))))],
    ["deferreds around a wait", "deferred", approved(forBoth((who) => Effect.andThen(approval, stored(who))))]
  ])("is corrected for %s", ([, kind, body]) =>
    withLog(() => Effect.map(endOf(body), (end) => assert.include(end, `the name "Pay" for more than one ${kind}`)))
  )

  it.effect("lets an execution finish that began without the check, with a warning", () =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const body = Effect.andThen(loop, DurableClock.sleep({ name: "Wait", duration: "61 seconds" }))
        const before = yield* engineWith(() => body, effectLayers)
        yield* before.run(Effect.timeoutOption(start(before.engine), "20 seconds"))
        yield* before.stop
        assert.strictEqual(yield* endOf(body), "succeeded")
        assert.lengthOf(
          log.filter((line) => line.includes('the name "Pay"')),
          1
        )
      })
    )
  )
})

describe("the check of a workflow's names accepts", () => {
  it.effect.each<readonly [string, Body]>([
    ["a body that is played again", forBoth((who) => Effect.andThen(step(who), stored(who)))],
    ["Activity.retry", Activity.retry(step("Pay", flaky()), { times: 1 })],
    ["Effect.retry around an activity", Effect.ignore(Effect.retry(step("Pay", Effect.fail("no")), { times: 1 }))],
    ["a retry inside an activity", step("Order", Effect.retry(Effect.andThen(step("Pay"), flaky()), { times: 1 }))],
    ["an activity that waits", step("Order", Effect.andThen(step("Pay"), stored("Pack")))],
    ["one deadline for two races", forBoth((who) => race(who, step(who), stored("Deadline")))],
    ["one deferred in two races", approved(forBoth((who) => race(who, approval, stored(who))))],
    ["one deferred in two fibers", approved(forBoth((who) => Effect.andThen(approval, step(who)), 2))],
    ["a deferred in a body that is played again", approved(Effect.andThen(approval, stored("Pack")))],
    [
      "a deferred in Activity.retry",
      approved(Activity.retry(Effect.andThen(approval, step("Pay", flaky())), { times: 1 }))
    ],
    [
      "a deferred in a retry inside an activity",
      approved(step("Order", Effect.retry(Effect.andThen(approval, flaky()), { times: 1 })))
    ],
    [
      "a finalizer of several runs",
      Effect.andThen(
        Workflow.addFinalizer(() => Effect.ignore(step("Close"))),
        stored("Pack")
      )
    ]
  ])("%s", ([, body]) =>
    withLog((log) => Effect.map(endOf(body), (end) => assert.deepStrictEqual([end, ...log], ["succeeded"])))
  )

  it.effect("the names of a parent in its children", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const own = Effect.andThen(step("Pay"), stored("Pack"))
        const children = forBoth((who) => WorkflowEngine.use((engine) => start(engine, who)))
        const { engine, run } = yield* engineWith((id) => (id === "job" ? Effect.andThen(own, children) : own))
        yield* run(start(engine))
      })
    )
  )
})

describe("a cancellation doesn't repeat", () => {
  it.effect.each<readonly [string, "interrupt" | "interruptUnsafe", Body]>([
    ["an activity that is waiting for an answer", "interrupt", DurableDeferred.await(DurableDeferred.make("Answer"))],
    ["an activity that hangs, if it is unsafe", "interruptUnsafe", Effect.never]
  ])("%s", ([, method, wait]) =>
    withLog(
      Effect.fnUntraced(function* () {
        let mails = 0
        const mail = Effect.sync(() => mails++)
        const { engine, run } = yield* engineWith(() => step("Ask", Effect.andThen(mail, wait)))
        yield* run(engine.execute(Job, { executionId: "job", payload: {}, discard: true }))
        yield* run(Effect.delay(engine[method](Job, "job"), "5 seconds"))
        assert.isTrue(Exit.hasInterrupts(yield* run(Effect.exit(start(engine)))))
        assert.strictEqual(mails, 1)
      })
    )
  )
})
