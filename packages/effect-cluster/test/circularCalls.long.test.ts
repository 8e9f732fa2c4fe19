import { assert, describe, it } from "@effect/vitest"
import { Persisted } from "effect/cluster/ClusterSchema"
import * as Entity from "effect/cluster/Entity"
import * as Effect from "effect/Effect"
import * as Rpc from "effect/rpc/Rpc"
import * as Schema from "effect/Schema"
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
