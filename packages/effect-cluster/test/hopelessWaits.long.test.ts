/** Checks that a wait that can never end is ended, and that one which only takes long isn't. */
import { assert, describe, it } from "@effect/vitest"
import { Persisted, WithTransaction } from "effect/cluster/ClusterSchema"
import * as Entity from "effect/cluster/Entity"
import * as Cause from "effect/Cause"
import * as Deferred from "effect/Deferred"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as Schema from "effect/Schema"
import { SqlClient } from "effect/sql/SqlClient"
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

/** This has many steps, because a sleep on the test clock waits for a latch, which the call could open. */
const longWork = Effect.replicateEffect(Effect.sleep("1 second"), 9)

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

describe.each(["local", "remote"] as const)("a persisted message of a %s caller", (caller) => {
  it.effect("ends with a defect if its transaction waits for it, and other messages go on", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { accounts, run } = yield* setUp
        const sql = yield* SqlClient
        const book = accounts[caller]("ada").Book({ takes: 0 })
        const cause = yield* run(Effect.flip(Effect.sandbox(sql.withTransaction(book))))
        assert.match(Cause.pretty(cause), /Book to Account "ada" inside a transaction.*discard/)
        assert.lengthOf(yield* sql`SELECT id FROM cluster_messages`, 0)
        yield* run(book)
      })
    )
  )

  type Work = Effect.Effect<unknown, unknown>

  const waits: Record<string, (call: Work) => Work> = {
    "a join": (call) => Effect.flatMap(Effect.forkChild(call), Fiber.join),
    "a long timeout": (call) => Effect.timeout(call, "1 hour"),
    "a deferred": (call) =>
      Effect.flatMap(Deferred.make<unknown, unknown>(), (result) =>
        Effect.andThen(Effect.forkChild(Deferred.into(call, result)), Deferred.await(result))
      )
  }

  it.effect.each(Object.entries(waits))("ends with a defect if its transaction waits for it through %s", ([, wait]) =>
    withLog(
      Effect.fnUntraced(function* () {
        const { accounts, run } = yield* setUp
        const transaction = (yield* SqlClient).withTransaction(wait(accounts[caller]("ada").Book({ takes: 0 })))
        assert.match(Cause.pretty(yield* run(Effect.flip(Effect.sandbox(transaction)))), /inside a transaction/)
      })
    )
  )

  it.effect.each([false, true])(
    "is answered after a long transaction that has only forked it (nested: %s)",
    (isNested) =>
      withLog(
        Effect.fnUntraced(function* () {
          const { accounts, run } = yield* setUp
          const sql = yield* SqlClient
          const fork = Effect.forkDetach(accounts[caller]("ada").Book({ takes: 0 }))
          const body = Effect.tap(fork, longWork)
          yield* run(Fiber.join(yield* run(sql.withTransaction(isNested ? sql.withTransaction(body) : body))))
        })
      )
  )

  it.effect("ends with a defect if the transaction that has forked it is rolled back", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { accounts, run } = yield* setUp
        const fork = Effect.forkDetach(accounts[caller]("ada").Book({ takes: 0 }))
        const body = Effect.flatMap(Effect.tap(fork, longWork), Effect.fail)
        const fiber = yield* run(
          Effect.flip(Effect.catchTag((yield* SqlClient).withTransaction(body), "SqlError", Effect.die))
        )
        const cause = yield* run(Effect.flip(Effect.sandbox(Fiber.join(fiber))))
        assert.match(Cause.pretty(cause), /Book to Account "ada", because its transaction was rolled back/)
      })
    )
  )

  it.effect("may take long after the commit of a transaction that has forked it", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { accounts, run } = yield* setUp
        const fork = Effect.forkDetach(accounts[caller]("ada").Book({ takes: 35_000 }))
        const fiber = yield* run((yield* SqlClient).withTransaction(Effect.tap(fork, Effect.sleep("3 seconds"))))
        yield* run(Fiber.join(fiber))
      })
    )
  )

  it.effect("may be sent with discard from a long transaction, while another waits outside it", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { accounts, run } = yield* setUp
        const send = accounts[caller]("ada").Book({ takes: 0 }, { discard: true })
        const long = (yield* SqlClient).withTransaction(Effect.andThen(send, Effect.sleep("9 seconds")))
        yield* run(
          Effect.all([accounts[caller]("bob").Book({ takes: 25_000 }), Effect.delay(long, 1_000)], { concurrency: 2 })
        )
      })
    )
  )

  it.effect("fails if the database loses it, while one behind a backlog keeps waiting", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { accounts, run } = yield* setUp
        const backlog = Effect.replicateEffect(accounts[caller]("bob").Book({ takes: 10_000 }), 4, { concurrency: 4 })
        const others = yield* Effect.forkChild(backlog)
        const lost = yield* Effect.forkChild(Effect.flip(accounts[caller]("ada").Book({ takes: 40_000 })))
        yield* run(Effect.sleep("1 second"))
        yield* (yield* SqlClient)`DELETE FROM cluster_messages WHERE entity_id = 'ada'`
        const error = yield* run(Fiber.join(lost))
        assert.strictEqual(error._tag, "PersistenceError")
        assert.match(error.message, /^the database has lost the persisted message Book to Account "ada"/)
        yield* run(Fiber.join(others))
        yield* run(accounts[caller]("ada").Book({ takes: 0 }))
      })
    )
  )
})

describe("a handler that runs in a transaction", () => {
  const Import = Entity.make("Import", [Rpc.make("Run").annotate(Persisted, true).annotate(WithTransaction, true)])

  it.effect("may fork a persisted call, and then take long", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const booked = yield* Deferred.make<void, unknown>()
        const ImportLive = Import.toLayer(
          Effect.map(Account.client, (accounts) => ({
            Run: () =>
              Effect.asVoid(
                Effect.andThen(Effect.forkDetach(Deferred.into(accounts("ada").Book({ takes: 0 }), booked)), longWork)
              )
          }))
        )
        const { callers, run } = yield* serve(Layer.merge(AccountLive, ImportLive))
        yield* run((yield* Effect.provide(Import.client, callers.local))("all").Run())
        yield* run(Deferred.await(booked))
      })
    )
  )
})
