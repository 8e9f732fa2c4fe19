/** Checks that a caller gets the same result on the entity's node as on any other. */
import { assert, describe, it } from "@effect/vitest"
import { MalformedMessage } from "effect/cluster/ClusterError"
import { Persisted } from "effect/cluster/ClusterSchema"
import * as Entity from "effect/cluster/Entity"
import * as Cause from "effect/Cause"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Rpc from "effect/rpc/Rpc"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as Workflow from "effect/workflow/Workflow"
import { WorkflowEngine } from "effect/workflow/WorkflowEngine"
import { serve } from "./support/served.ts"
import { withLog } from "./support/virtualNodes.ts"

const User = Schema.Struct({ name: Schema.String, items: Schema.Array(Schema.String) })
const row = { name: "ada", items: ["apple"], passwordHash: "secret" }

const assertCopy = (value: unknown) => {
  assert.deepStrictEqual(value, { name: "ada", items: ["apple"] })
  assert.notStrictEqual((value as typeof row).items, row.items)
}

describe.each(["local", "remote"] as const)("a %s caller", (caller) => {
  const setUp = Effect.fnUntraced(function* (isPersisted: boolean) {
    const Users = Entity.make("Users", [
      Rpc.make("Get", { success: User }),
      Rpc.make("Refuse", { error: User }),
      Rpc.make("List", { success: User, stream: true }),
      Rpc.make("Touch"),
      Rpc.make("Half", { success: Schema.Int }),
      Rpc.make("Halves", { success: Schema.Int, stream: true })
    ]).annotateRpcs(Persisted, isPersisted)
    const { callers, run } = yield* serve(
      Users.toLayer({
        Get: () => Effect.succeed(row),
        Refuse: () => Effect.fail(row),
        List: () => Stream.make(row),
        Touch: () => Effect.succeed(row),
        Half: () => Effect.succeed(0.5),
        Halves: () => Stream.make(0.5)
      })
    )
    return { run, users: (yield* Effect.provide(Users.client, callers[caller]))("all") }
  })

  it.effect.each([false, true])("gets a copy with the schema's fields (persisted: %s)", (isPersisted) =>
    withLog(
      Effect.fnUntraced(function* () {
        const { run, users } = yield* setUp(isPersisted)
        assertCopy(yield* run(users.Get()))
        assertCopy(yield* run(Effect.flip(users.Refuse())))
        assertCopy((yield* run(Stream.runCollect(users.List())))[0])
        assert.isUndefined(yield* run(users.Touch()))
      })
    )
  )

  it.effect.each([false, true])(
    "gets MalformedMessage for an invalid result, and the entity carries on (persisted: %s)",
    (isPersisted) =>
      withLog(
        Effect.fnUntraced(function* (log) {
          const { run, users } = yield* setUp(isPersisted)
          for (const call of [users.Half(), users.Half(), Stream.runDrain(users.Halves())]) {
            const cause = yield* run(Effect.flip(Effect.sandbox(Effect.asVoid(call))))
            assert.isTrue(Cause.hasDies(cause))
            assert.match(Cause.pretty(cause), /MalformedMessage.*Expected an integer/s)
            assert.notInstanceOf(Cause.squash(cause), MalformedMessage, "the defect is a copy too")
          }
          assertCopy(yield* run(users.Get()))
          if (!isPersisted) return assert.isEmpty(log)
          assert.lengthOf(log, 2, log.join("\n"))
          assert.match(log[0]!, /^the result of Half from Users "all" doesn't match its schema.*integer/)
          assert.match(log[1]!, /^the result of Halves from/)
        })
      )
  )

  it.effect("leaves an error in the log if a workflow's result is invalid", () =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const Count = Workflow.make("Count", { payload: {}, success: Schema.Int, idempotencyKey: () => "" })
        const { callers, run } = yield* serve(Count.toLayer(() => Effect.succeed(0.5)))
        const execute = Context.get(callers[caller], WorkflowEngine).execute(Count, { executionId: "1", payload: {} })
        assert.isTrue(Exit.hasDies(yield* run(Effect.exit(execute))))
        assert.match(log.join(), /^the result of run from Workflow\/Count "1" doesn't match its schema/)
      })
    )
  )

  it.effect("gets a copy of a workflow's result and of its error", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const Find = Workflow.make("Find", { payload: {}, success: User, error: User, idempotencyKey: () => "" })
        const { callers, run } = yield* serve(
          Find.toLayer((_, id) => (id === "fails" ? Effect.fail(row) : Effect.succeed(row)))
        )
        const engine = Context.get(callers[caller], WorkflowEngine)
        assertCopy(yield* run(engine.execute(Find, { executionId: "succeeds", payload: {} })))
        assertCopy(yield* run(Effect.flip(engine.execute(Find, { executionId: "fails", payload: {} }))))
      })
    )
  )
})
