/** What becomes of calls and persisted messages that a handler, a version or a key can't cope with. */
import { assert, describe, it } from "@effect/vitest"
import { Persisted } from "effect/cluster/ClusterSchema"
import * as Entity from "effect/cluster/Entity"
import { MessageStorage } from "effect/cluster/MessageStorage"
import * as Singleton from "effect/cluster/Singleton"
import * as Cause from "effect/Cause"
import * as Context from "effect/Context"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as Queue from "effect/Queue"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcMiddleware from "effect/rpc/RpcMiddleware"
import * as Schema from "effect/Schema"
import { SqlClient } from "effect/sql/SqlClient"
import { ConnectionError, SqlError } from "effect/sql/SqlError"
import * as Stream from "effect/Stream"
import * as EffectCluster from "../src/index.ts"
import { serve } from "./support/served.ts"
import { settings, withLog } from "./support/virtualNodes.ts"

const Runner = EffectCluster.layer(settings())

/** Asserts that an effect ends with a defect and nothing else, and returns that defect as a string. */
const defectOf = <A, E, R>(effect: Effect.Effect<A, E, R>) =>
  Effect.map(Effect.exit(effect), (exit) => {
    assert(Exit.isFailure(exit))
    assert.deepStrictEqual(
      exit.cause.reasons.map(({ _tag }) => _tag),
      ["Die"]
    )
    return String(Cause.squash(exit.cause))
  })

const bug = (): never => {
  throw new TypeError("no such price")
}

describe.each(["local", "remote"] as const)("a handler's bug in a %s call", (caller) => {
  class Buggy extends RpcMiddleware.Service<Buggy>()("Buggy") {}

  it.effect.each([false, true])("ends only that call (the entity has a persisted RPC: %s)", (isMixed) =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const Cart = Entity.make("Cart", [
          Rpc.make("Add", { success: Schema.Int }),
          Rpc.make("InEffect"),
          Rpc.make("AtOnce"),
          Rpc.make("InStream", { stream: true }),
          Rpc.make("InQueue", { stream: true }),
          Rpc.make("InMiddleware").middleware(Buggy),
          Rpc.make("Order").annotate(Persisted, isMixed)
        ])
        const setup = Effect.sync(() => {
          let items = 0
          return Cart.of({
            Add: () => Effect.sync(() => ++items),
            InEffect: () => Effect.sync(bug),
            AtOnce: bug,
            InStream: () => Stream.fromEffect(Effect.sync(bug)),
            InQueue: () =>
              Effect.tap(Queue.unbounded<void, Cause.Done>(), (queue) =>
                Queue.failCause(queue, Cause.die("no such price"))
              ),
            InMiddleware: () => Effect.void,
            Order: () => Effect.void
          })
        })
        const { callers, run } = yield* serve(Layer.provide(Cart.toLayer(setup), Layer.succeed(Buggy, bug)))
        const cart = (yield* Effect.provide(Cart.client, callers[caller]))("ada")
        const calls = [
          cart.InEffect(),
          cart.AtOnce(),
          cart.InMiddleware(),
          ...[cart.InStream(), cart.InQueue()].map(Stream.runDrain)
        ]
        assert.strictEqual(yield* run(cart.Add()), 1)
        for (const call of calls) assert.include(yield* run(defectOf(call)), "no such price")
        assert.strictEqual(yield* run(cart.Add()), 2)
        assert.include(log[0], 'the call InEffect to Cart "ada" has ended with a defect')
        assert.lengthOf(log, calls.length)
      })
    )
  )

  it.effect("isn't confused with a lost connection to the database, after which the entity loads its state again", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const Cart = Entity.make("Cart", [Rpc.make("Add", { success: Schema.Int })])
        const lost = Effect.die(new SqlError({ reason: new ConnectionError({ cause: "reset" }) }))
        let setups = 0
        const setup = Effect.sync(() => (++setups === 1 ? { Add: () => lost } : { Add: () => Effect.succeed(setups) }))
        const { callers, run } = yield* serve(Cart.toLayer(setup))
        assert.strictEqual(yield* run((yield* Effect.provide(Cart.client, callers[caller]))("ada").Add()), 2)
      })
    )
  )

  it.effect("doesn't become the result of a persisted message", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const Cart = Entity.make("Cart", [Rpc.make("Add"), Rpc.make("Order").annotate(Persisted, true)])
        let attempts = 0
        const Order = () => Effect.sync(() => void (++attempts < 3 && bug()))
        const { callers, run } = yield* serve(Cart.toLayer({ Add: () => Effect.void, Order }))
        yield* run((yield* Effect.provide(Cart.client, callers[caller]))("ada").Order())
        assert.strictEqual(attempts, 3)
      })
    )
  )
})

describe("a stored message that a version can't read", () => {
  const id = { id: Schema.String }
  const accountOf = (tag: string, payload: typeof id) =>
    Entity.make("Account", [Rpc.make(tag as "Book", { payload }), Rpc.make("Note", { payload: id })]).annotateRpcs(
      Persisted,
      true
    )
  const Account = accountOf("Book", id)
  const changes = {
    "a new field": accountOf("Book", { ...id, currency: Schema.String } as typeof id),
    "a missing RPC": accountOf("Close", id)
  }

  const setUp = Effect.fnUntraced(function* (Changed: typeof Account) {
    const handled: Array<string> = []
    const handle = ({ payload }: { readonly payload: { readonly id: string } }) =>
      Effect.sync(() => void handled.push(payload.id))
    const handlers = { Book: handle, Close: handle, Note: handle }
    const world = yield* serve(Changed.toLayer(handlers))
    const account = yield* Effect.provide(Account.client, world.callers.remote)
    const discard = { discard: true } as const
    yield* world.run(account("ada").Note({ id: "before" }, discard))
    yield* world.run(account("ada").Book({ id: "unreadable" }, discard))
    yield* world.run(account("ada").Note({ id: "after" }, discard))
    yield* world.run(account("bob").Note({ id: "other" }))
    assert.deepStrictEqual(handled, ["before", "other"])
    return { ...world, handled, handlers }
  })

  it.effect.each(Object.entries(changes))("waits for a rollback with those behind it, after %s", ([, Changed]) =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const { handled, handlers, nodes, run, start } = yield* setUp(Changed)
        yield* run(Effect.sleep("75 seconds"))
        assert.lengthOf(log, 2)
        assert.match(log[1]!, /^the persisted messages of Account "ada" are waiting, .* its message Book/)
        yield* nodes.runner.stop
        yield* (yield* start("runner")).build(Layer.provide(Account.toLayer(handlers), Runner))
        yield* run(Effect.sleep("3 seconds"))
        assert.deepStrictEqual(handled.slice(2), ["unreadable", "after"])
      })
    )
  )

  it.effect("lets its entity go on after the statement that the error suggests", () =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const { handled, run } = yield* setUp(changes["a missing RPC"])
        yield* (yield* SqlClient).unsafe(/DELETE .*/.exec(log[0]!)![0])
        yield* run(Effect.sleep("75 seconds"))
        assert.deepStrictEqual(handled.slice(2), ["after"])
      })
    )
  )
})

describe.each(["local", "remote"] as const)("a persisted message from a %s caller", (caller) => {
  const Account = Entity.make("Account", [
    Rpc.make("Book", { payload: { id: Schema.String }, success: Schema.String, primaryKey: ({ id }) => id }),
    Rpc.make("Refuse", { error: Schema.String }),
    Rpc.make("Rows", { stream: true })
  ]).annotateRpcs(Persisted, true)

  const setUp = Effect.gen(function* () {
    const booked: Array<string> = []
    const world = yield* serve(
      Account.toLayer({
        Book: ({ address, payload }) => Effect.sync(() => (booked.push(payload.id), address.entityId)),
        Refuse: () => Effect.fail("the account is closed"),
        Rows: () => Stream.empty
      })
    )
    return { ...world, account: yield* Effect.provide(Account.client, world.callers[caller]), booked }
  })

  it.effect("never gets the stored result of another entity", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { account, run } = yield* setUp
        for (let times = 0; times < 2; times++)
          assert.strictEqual(yield* run(account("a/Book/b").Book({ id: "c" })), "a/Book/b")
        assert.include(yield* run(defectOf(account("a").Book({ id: "b/Book/c" }))), "another entity")
      })
    )
  )

  it.effect("is rejected if its entity's ID was cut inside an emoji", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { account, run } = yield* setUp
        const cut = account("room 😀".slice(0, -1))
        assert.include(yield* defectOf(cut.Book({ id: "1" })), "half of a character")
        assert.include(yield* defectOf(Stream.runDrain(cut.Rows())), "half of a character")
        assert.strictEqual(yield* run(account("room 😀").Book({ id: "1" })), "room 😀")
      })
    )
  )

  it.effect("has its error logged only if it was sent with discard", () =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const { account, run } = yield* setUp
        yield* run(account("ada").Refuse(undefined, { discard: true }))
        assert.strictEqual(yield* run(Effect.flip(account("ada").Refuse())), "the account is closed")
        assert.lengthOf(log, 1)
        assert.match(log[0]!, /^the persisted message Refuse to Account "ada" was sent with "discard" and has failed/)
      })
    )
  )

  it.effect.each(["alone", "around one of MessageStorage"])("waits for the commit of a SQL transaction %s", (form) =>
    withLog(
      Effect.fnUntraced(function* () {
        const { account, booked, callers, run } = yield* setUp
        const sql = yield* SqlClient
        const { withTransaction } = Context.get(callers[caller], MessageStorage)
        const send = account("ada").Book({ id: "1" }, { discard: true })
        // A wake to another node would wait for its answer, and so take time.
        const [took] = yield* run(sql.withTransaction(Effect.timed(form === "alone" ? send : withTransaction(send))))
        assert.strictEqual(Duration.toMillis(took), 0)
        yield* run(Effect.sleep(100))
        assert.deepStrictEqual(booked, ["1"])
      })
    )
  )
})

describe("a singleton that fails", () => {
  it.effect("is logged, releases its resources, and runs again after a growing delay", () =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const events: Array<string> = []
        const endings = [Effect.fail("reset"), Effect.sync(bug), Effect.interrupt, Effect.void]
        const feed = Effect.gen(function* () {
          events.push("open")
          yield* Effect.addFinalizer(() => Effect.sync(() => events.push("close")))
          yield* endings.shift()!
        })
        const { run } = yield* serve(Singleton.make("Feed", feed))
        yield* run(Effect.sleep("40 seconds"))
        assert.strictEqual(events.join(), "open,close,open,close,open,close,open")
        assert.deepStrictEqual(
          log.map((line) => line.replace('the singleton "Feed" ', "")),
          [
            "has failed, and runs again in 1 s:",
            "has failed, and runs again in 2 s:",
            "has interrupted itself, and runs again"
          ]
        )
      })
    )
  )
})
