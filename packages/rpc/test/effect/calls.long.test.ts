/**
 * The tests of `effect/rpc` for transports, run on links between two nodes. This file has single calls; `streams.test.ts`,
 * `middleware.test.ts` and `tracing.test.ts` have the rest.
 *
 * These tests of effect do not apply to links:
 *
 * - Transferables: processes share no memory. Bytes are copied, and the caller keeps its own.
 * - Notifications: only JSON-RPC has them. A call with `discard` also gets no result, but ends when its handler starts.
 * - Handlers that continue after their client has ended its input: closing a client ends its calls, as on a closed socket.
 * - Batches, pings, retries and buffers of HTTP, WebSocket, workers and stdio: links have their own rules.
 */
import { assert, describe, it } from "@effect/vitest"
import * as Cause from "effect/Cause"
import * as Deferred from "effect/Deferred"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as Option from "effect/Option"
import * as Queue from "effect/Queue"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Scope from "effect/Scope"
import * as ClusterRpc from "../../src/index.ts"
import { linked } from "../support/linked.ts"

class User extends Schema.Class<User>("User")({ id: Schema.Int, name: Schema.String }) {}
class Missing extends Schema.TaggedError<Missing>()("Missing", { id: Schema.Int }) {}

const Users = RpcGroup.make(
  Rpc.make("Find", { payload: { id: Schema.Int }, success: User, error: Missing }),
  Rpc.make("Search", { payload: { id: Schema.Int }, success: Schema.Option(User) }),
  Rpc.make("Later", { success: User }),
  Rpc.make("Echo", {
    payload: { bytes: Schema.Uint8Array, at: Schema.Date, large: Schema.BigInt },
    success: Schema.Any
  }),
  Rpc.make("users.touch")
)
const ada = new User({ id: 1, name: "Ada" })
const UsersLive = Users.toLayer({
  Find: ({ id }) => (id === ada.id ? Effect.succeed(ada) : Effect.fail(new Missing({ id }))),
  Search: ({ id }) => Effect.succeed(id === ada.id ? Option.some(ada) : Option.none()),
  Later: () => {
    const answer = Deferred.makeUnsafe<User>()
    return Effect.as(Effect.forkDetach(Effect.andThen(Effect.yieldNow, Deferred.succeed(answer, ada))), answer)
  },
  Echo: ({ at, bytes, large }) => Effect.succeed([bytes.length, at.getTime(), String(large)]),
  "users.touch": (payload) => Effect.sync(() => assert.isUndefined(payload))
})
const users = linked(
  ClusterRpc.layerServer("users", Users).pipe(Layer.provide(UsersLive)),
  ClusterRpc.makeClients("users", Users)
)

/**
 * RPCs whose handlers signal that they have started, and then wait until the test releases them.
 */
const Jobs = RpcGroup.make(
  Rpc.make("Wait", { payload: { id: Schema.Int }, success: Schema.Int }),
  Rpc.make("Hurry", { payload: { id: Schema.Int }, success: Schema.Int }),
  Rpc.make("Die", { success: Schema.Int }),
  Rpc.make("DieInFull", { defect: Schema.Defect({ includeStack: true }) }),
  Rpc.make("Throw", { success: Schema.Int }),
  Rpc.make("Lie", { success: Schema.Int })
)
const jobs = Effect.fnUntraced(function* (options?: Parameters<typeof ClusterRpc.layerServer<Rpc.Any>>[2]) {
  const started = yield* Queue.unbounded<number>()
  const ended = yield* Queue.unbounded<string>()
  const go = yield* Deferred.make<void>()
  const wait = ({ id }: { readonly id: number }) =>
    Queue.offer(started, id).pipe(
      Effect.andThen(Deferred.await(go)),
      Effect.as(id),
      Effect.onExit((exit) => Queue.offer(ended, Exit.isSuccess(exit) ? "done" : "interrupted"))
    )
  const detailed = Object.assign(new Error("in full"), {
    name: "Detailed",
    stack: "Detailed: in full\n  at handler.ts:1"
  })
  const server = ClusterRpc.layerServer("jobs", Jobs, options).pipe(
    Layer.provide(
      Jobs.toLayer({
        Wait: wait,
        Hurry: ({ id }) => Rpc.fork(Effect.succeed(id)),
        Die: () => Effect.die("boom"),
        DieInFull: () => Effect.die(detailed),
        Throw: (): Effect.Effect<number> => {
          throw new Error("thrown")
        },
        Lie: () => Effect.succeed("no number" as never)
      })
    )
  )
  return { server, started, ended, go }
})

const defectOf = <A, E>(call: Effect.Effect<A, E>) =>
  Effect.map(Effect.exit(call), (exit) =>
    Exit.isFailure(exit) && Cause.hasDies(exit.cause) ? Cause.squash(exit.cause) : exit
  )

describe("a call over a link", () => {
  it.live("returns values of its schema: an instance of a class, an Option, nothing", () =>
    Effect.gen(function* () {
      const client = yield* users
      const found = yield* client.Find({ id: 1 })
      assert.instanceOf(found, User)
      assert.deepStrictEqual(found, ada)
      assert.deepStrictEqual(yield* client.Search({ id: 1 }), Option.some(ada))
      assert.deepStrictEqual(yield* client.Search({ id: 2 }), Option.none())
      assert.isUndefined(yield* client["users.touch"]())
    })
  )

  it.live("fails with the error of its handler", () =>
    Effect.gen(function* () {
      const missing = yield* Effect.flip((yield* users).Find({ id: 2 }))
      assert.instanceOf(missing, Missing)
      assert.deepStrictEqual(missing, new Missing({ id: 2 }))
    })
  )

  it.live("sends bytes, dates and large numbers, and leaves the bytes of the caller intact", () =>
    Effect.gen(function* () {
      const bytes = new Uint8Array(70_000)
      const sent = { bytes, at: new Date(86_400_000), large: 2n ** 80n }
      assert.deepStrictEqual(yield* (yield* users).Echo(sent), [70_000, 86_400_000, String(2n ** 80n)])
      assert.lengthOf(bytes, 70_000)
    })
  )

  it.live("returns the result of the Deferred that its handler returns", () =>
    Effect.gen(function* () {
      assert.deepStrictEqual(yield* (yield* users).Later(), ada)
    })
  )

  it.live("gets its own result among many calls", () =>
    Effect.gen(function* () {
      const { go, server, started } = yield* jobs()
      const client = yield* linked(server, ClusterRpc.makeClients("jobs", Jobs))
      const ids = Array.from({ length: 500 }, (_, id) => id)
      const calls = yield* Effect.forkChild(
        Effect.forEach(ids, (id) => client.Wait({ id }), { concurrency: "unbounded" })
      )
      yield* Queue.takeN(started, ids.length)
      yield* Deferred.succeed(go, undefined)
      assert.deepStrictEqual(yield* Fiber.join(calls), ids)
    })
  )

  it.live("dies with the defect of its handler, without affecting other calls", () =>
    Effect.gen(function* () {
      const { go, server, started } = yield* jobs()
      const client = yield* linked(server, ClusterRpc.makeClients("jobs", Jobs))
      const other = yield* Effect.forkChild(client.Wait({ id: 1 }))
      yield* Queue.take(started)
      assert.strictEqual(yield* defectOf(client.Die()), "boom")
      assert.match(String(yield* defectOf(client.Throw())), /thrown/)
      assert.match(String(yield* defectOf(client.Lie())), /Failed to encode response for RPC "Lie"/)
      const detailed = yield* defectOf(client.DieInFull())
      assert.instanceOf(detailed, Error)
      assert.deepStrictEqual([detailed.name, detailed.stack], ["Detailed", "Detailed: in full\n  at handler.ts:1"])
      yield* Deferred.succeed(go, undefined)
      assert.strictEqual(yield* Fiber.join(other), 1)
    })
  )

  it.live("ends all other calls of its client if its handler dies and defects are fatal", () =>
    Effect.gen(function* () {
      const { ended, server, started } = yield* jobs({ disableFatalDefects: false })
      const client = yield* linked(server, ClusterRpc.makeClients("jobs", Jobs))
      const other = yield* Effect.forkChild(defectOf(client.Wait({ id: 1 })))
      yield* Queue.take(started)
      assert.strictEqual(yield* defectOf(client.Die()), "boom")
      assert.strictEqual(yield* Fiber.join(other), "boom")
      assert.strictEqual(yield* Queue.size(ended), 0)
    })
  )

  it.live("does not count towards the limit of 4,096 calls once a fatal defect has ended it", () =>
    Effect.gen(function* () {
      const { server } = yield* jobs({ disableFatalDefects: false })
      const client = yield* linked(server, ClusterRpc.makeClients("jobs", Jobs))
      // In sequence, because a defect ends all calls in progress.
      for (let call = 0; call < 4_096; call++) yield* defectOf(client.Die())
      assert.strictEqual(yield* defectOf(client.Die()), "boom")
    })
  )

  it.live("dies without affecting other calls if its RPC is unknown, and onInvalidRequest is called", () =>
    Effect.gen(function* () {
      const unknown = yield* Queue.unbounded<string>()
      const { go, server, started } = yield* jobs({
        onInvalidRequest: ({ reason, request }) => Queue.offer(unknown, `${reason} ${request.tag}`)
      })
      const client = yield* linked(server, ClusterRpc.makeClients("jobs", Jobs.add(Rpc.make("Ghost"))))
      const other = yield* Effect.forkChild(client.Wait({ id: 1 }))
      yield* Queue.take(started)
      assert.match(String(yield* defectOf(client.Ghost())), /Ghost/)
      assert.strictEqual(yield* Queue.take(unknown), "UnknownTag Ghost")
      yield* Deferred.succeed(go, undefined)
      assert.strictEqual(yield* Fiber.join(other), 1)
    })
  )

  it.live("returns as soon as its handler starts if it has discard: true", () =>
    Effect.gen(function* () {
      const { ended, go, server, started } = yield* jobs()
      const client = yield* linked(server, ClusterRpc.makeClients("jobs", Jobs))
      assert.isUndefined(yield* client.Wait({ id: 1 }, { discard: true }))
      assert.strictEqual(yield* Queue.take(started), 1)
      yield* Deferred.succeed(go, undefined)
      assert.strictEqual(yield* Queue.take(ended), "done")
      assert.match(String(yield* defectOf(client.Throw(undefined, { discard: true }))), /thrown/)
    })
  )

  it.live("waits while the server has reached its concurrency, unless its handler forks", () =>
    Effect.gen(function* () {
      const { go, server, started } = yield* jobs({ concurrency: 1 })
      const client = yield* linked(server, ClusterRpc.makeClients("jobs", Jobs))
      const calls = yield* Effect.forkChild(
        Effect.forEach([1, 2], (id) => client.Wait({ id }), { concurrency: "unbounded" })
      )
      yield* Queue.take(started)
      assert.strictEqual(yield* client.Hurry({ id: 3 }), 3)
      assert.strictEqual(yield* Queue.size(started), 0)
      yield* Deferred.succeed(go, undefined)
      assert.deepStrictEqual(yield* Fiber.join(calls), [1, 2])
    })
  )

  it.live("is interrupted on both nodes when its client's scope closes, and onDisconnect is called", () =>
    Effect.gen(function* () {
      const gone = yield* Deferred.make<void>()
      const { ended, server, started } = yield* jobs({ onDisconnect: () => Deferred.succeed(gone, undefined) })
      const scope = yield* Scope.make()
      const client = yield* linked(server, Scope.provide(ClusterRpc.makeClients("jobs", Jobs), scope))
      const call = yield* Effect.forkChild(client.Wait({ id: 1 }))
      yield* Queue.take(started)
      yield* Scope.close(scope, Exit.void)
      assert.isTrue(Exit.hasInterrupts(yield* Fiber.await(call)))
      assert.strictEqual(yield* Queue.take(ended), "interrupted")
      yield* Deferred.await(gone)
      // A client of effect would interrupt the call, which ends a program silently.
      assert.strictEqual(ClusterRpc.failureOf(yield* Effect.flip(client.Hurry({ id: 1 })))?.reason, "notSent")
    })
  )
})
