/** Checks that a wait that can never end is ended, and that one which only takes long isn't. */
import { assert, describe, it } from "@effect/vitest"
import { Persisted } from "effect/cluster/ClusterSchema"
import * as Entity from "effect/cluster/Entity"
import * as Effect from "effect/Effect"
import * as Rpc from "effect/rpc/Rpc"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import { serve } from "./support/served.ts"
import { withLog } from "./support/virtualNodes.ts"

const Account = Entity.make("Account", [
  Rpc.make("Book", { payload: { takes: Schema.Int } }),
  Rpc.make("Statement", { success: Schema.Int, stream: true })
]).annotateRpcs(Persisted, true)

const AccountLive = Account.toLayer({
  Book: ({ payload }) => Effect.sleep(payload.takes),
  Statement: () => Stream.rechunk(Stream.range(1, 30), 1)
})

const setUp = Effect.gen(function* () {
  const fixture = yield* serve(AccountLive)
  const local = yield* Effect.provide(Account.client, fixture.callers.local)
  const remote = yield* Effect.provide(Account.client, fixture.callers.remote)
  return { ...fixture, accounts: { local, remote } }
})

describe("a persisted stream", () => {
  it.effect("lets its entity carry on after its reader was killed", () =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const { accounts, nodes, run } = yield* setUp
        yield* Effect.forkChild(Stream.runForEach(accounts.remote("ada").Statement(), () => Effect.never))
        yield* run(Effect.sleep("5 seconds"))
        yield* nodes.client.kill
        yield* run(accounts.local("ada").Book({ takes: 0 }))
        assert.match(log.join(), /interrupting a persisted stream of Account "ada"/)
      })
    )
  )

  it.effect("keeps waiting for a slow reader", () =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const { accounts, run } = yield* setUp
        const slowly = Stream.tap(accounts.remote("ada").Statement(), (line) => Effect.sleep(line === 1 ? 50_000 : 0))
        assert.lengthOf(yield* run(Stream.runCollect(slowly)), 30)
        assert.deepStrictEqual(log, [])
      })
    )
  )
})
