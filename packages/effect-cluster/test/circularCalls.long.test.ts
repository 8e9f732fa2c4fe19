import { assert, describe, it } from "@effect/vitest"
import { Persisted } from "effect/cluster/ClusterSchema"
import * as Entity from "effect/cluster/Entity"
import * as Deferred from "effect/Deferred"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Rpc from "effect/rpc/Rpc"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import { runnerOf, serve } from "./support/served.ts"
import { withLog } from "./support/virtualNodes.ts"

/** Starts two runners, whose accounts pass a visit on along its path. A visit returns the error of its call, if there is one. */
const setUp = Effect.fnUntraced(function* (isPersisted: boolean) {
  const payload = { path: Schema.Array(Schema.String), takes: Schema.Int }
  const Account = Entity.make("Account", [
    Rpc.make("Visit", { payload, success: Schema.String }),
    Rpc.make("ForkedVisit", { payload, success: Schema.String })
  ]).annotateRpcs(Persisted, isPersisted)
  const visited: Array<string> = []
  const app = Account.toLayer(
    Effect.gen(function* () {
      const accounts = yield* Account.client
      const { entityId } = yield* Entity.CurrentAddress
      const visit = Effect.fnUntraced(function* ({
        path: [next, ...path],
        takes
      }: {
        path: ReadonlyArray<string>
        takes: number
      }) {
        visited.push(entityId)
        yield* Effect.sleep(next === undefined ? takes : 1_000)
        if (next === undefined) return "ok"
        return yield* accounts(next)
          .Visit({ path, takes })
          .pipe(Effect.catch((error) => Effect.succeed(error.message)))
      })
      return Account.of({
        Visit: ({ payload }) => visit(payload),
        ForkedVisit: ({ payload }) => Rpc.fork(visit(payload))
      })
    })
  )
  const { callers, run, start } = yield* serve(app)
  yield* (yield* start("second")).build(runnerOf(app))
  yield* run(Effect.sleep("5 seconds"))
  const accounts = yield* Effect.provide(Account.client, callers.remote)
  const visitAll = (paths: ReadonlyArray<string>, takes = 0, tag: "Visit" | "ForkedVisit" = "Visit") =>
    run(
      Effect.forEach(paths, ([first, ...path]) => accounts(first!)[tag]({ path, takes }), { concurrency: "unbounded" })
    )
  return { visitAll, visited }
})

describe.each([false, true])("calls between entities (persisted: %s)", (isPersisted) => {
  /** Each letter is an account, and each word a path. The circles are separate, so that some of them span both nodes. */
  const circles = [["aa"], ["bb"], ["cdc"], ["efge"], ["hi", "ih"], ["jk", "kl", "lj"], ["mn", "no", "op", "pq", "qm"]]

  it.effect("lose exactly one call of each circle, which isn't handled later", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { visitAll, visited } = yield* setUp(isPersisted)
        const results = yield* visitAll(circles.flat())
        for (const paths of circles) {
          const failures = results.splice(0, paths.length).filter((result) => result !== "ok")
          assert.lengthOf(failures, 1, paths.join())
          assert.match(failures[0]!, /^the call Visit to Account "." can never be answered/)
        }
        const all = [...new Set(circles.flat().join(""))]
        assert.deepStrictEqual(new Set(yield* visitAll(all)), new Set(["ok"]))
        assert.lengthOf(visited, circles.flat().join("").length - circles.length + all.length)
      })
    )
  )

  it.effect("keep waiting behind a backlog", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { visitAll } = yield* setUp(isPersisted)
        assert.deepStrictEqual(yield* visitAll(["az", "bz", "cdz", "ec", "z"], 11_000), ["ok", "ok", "ok", "ok", "ok"])
      })
    )
  )

  it.effect("may return to an entity whose handler is forked", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { visitAll } = yield* setUp(isPersisted)
        assert.deepStrictEqual(yield* visitAll(["aa", "bcb"], 45_000, "ForkedVisit"), ["ok", "ok"])
      })
    )
  )
})

describe.each([false, true])("a handler's call to its own entity (persisted: %s)", (isPersisted) => {
  const Account = Entity.make("Account", [
    Rpc.make("Import"),
    Rpc.make("Notify"),
    Rpc.make("List", { success: Schema.Int, stream: true })
  ]).annotateRpcs(Persisted, isPersisted)

  type Work = Effect.Effect<unknown>

  /** Runs a handler that does something with a call, and returns how that call has ended. */
  const outcomeOf = Effect.fnUntraced(function* (use: (call: Work) => Work, isStream = false) {
    const outcome = yield* Deferred.make<string>()
    const app = Account.toLayer(
      Effect.map(Account.client, (accounts) => {
        const ada = accounts("ada")
        const call = Effect.suspend(() => (isStream ? Stream.runDrain(ada.List()) : ada.Notify())).pipe(
          Effect.match({ onSuccess: () => "answered", onFailure: ({ _tag }) => _tag }),
          Effect.flatMap((text) => Deferred.succeed(outcome, text))
        )
        return Account.of({
          Import: () => Effect.asVoid(use(call)),
          Notify: () => Effect.void,
          List: () => Stream.make(1)
        })
      })
    )
    const { callers, run } = yield* serve(app)
    yield* run((yield* Effect.provide(Account.client, callers.remote))("ada").Import())
    return yield* run(Deferred.await(outcome))
  })

  const steps = Effect.replicateEffect(Effect.sleep("5 seconds"), 9)
  /** A sleep on the test clock waits for a latch, while Effect can't see what a promise waits for. */
  const slowRequest = Effect.flatMap(Effect.context<never>(), (context) =>
    Effect.promise(async () => {
      await Promise.resolve()
      await Effect.runPromiseWith(context)(Effect.sleep("45 seconds"))
    })
  )

  const forks: Record<string, (call: Work) => Work> = {
    "many steps": (call) => Effect.andThen(Effect.forkDetach(call), steps),
    "one slow request": (call) => Effect.andThen(Effect.forkDetach(call), slowRequest)
  }

  it.effect.each(Object.entries(forks))("is answered if it was forked before %s", ([, use]) =>
    withLog(() => Effect.map(outcomeOf(use), (outcome) => assert.strictEqual(outcome, "answered")))
  )

  const waits: Record<string, [use: (call: Work) => Work, isStream?: boolean]> = {
    "a join": [(call) => Effect.flatMap(Effect.forkChild(call), Fiber.join)],
    "a long timeout": [(call) => Effect.timeoutOption(call, "1 hour")],
    "concurrent work": [(call) => Effect.all([call, Effect.sleep("1 second")], { concurrency: 2 })],
    "a concurrent stream": [
      (call) => Stream.runDrain(Stream.mapEffect(Stream.make(1), () => call, { concurrency: 2 }))
    ],
    "the reader of its stream": [(call) => call, true]
  }

  it.effect.each(Object.entries(waits))("fails if it is awaited through %s", ([, [use, isStream]]) =>
    withLog(() =>
      Effect.map(outcomeOf(use, isStream), (outcome) => assert.strictEqual(outcome, "AlreadyProcessingMessage"))
    )
  )
})
