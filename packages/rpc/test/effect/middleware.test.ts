import { assert, describe, it } from "@effect/vitest"
import type * as Cause from "effect/Cause"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Headers from "effect/http/Headers"
import * as Layer from "effect/Layer"
import * as Queue from "effect/Queue"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcClient from "effect/rpc/RpcClient"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as RpcMiddleware from "effect/rpc/RpcMiddleware"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as ClusterRpc from "../../src/index.ts"
import { linked } from "../support/linked.ts"

class Refused extends Schema.TaggedError<Refused>()("Refused", { user: Schema.String }) {}
class CurrentUser extends Context.Service<CurrentUser, string>()("CurrentUser") {}
class SignIn extends RpcMiddleware.Service<SignIn, { provides: CurrentUser }>()("SignIn", {
  error: Refused,
  requiredForClient: true
}) {}
class Watch extends RpcMiddleware.Service<Watch>()("Watch") {}

const Desk = RpcGroup.make(
  Rpc.make("Whose", { success: Schema.String }),
  Rpc.make("Slip", { success: Schema.String }).middleware(Watch),
  Rpc.make("Papers", { success: Schema.String, stream: true }),
  Rpc.make("QueuedPapers", { success: Schema.String, stream: true })
).middleware(SignIn)

const papers = Effect.map(CurrentUser, (user) => `papers of ${user}`)

/** A client and a server with middleware that authenticates the caller. `seen` lists the results of the watched handlers. */
const desk = Effect.fnUntraced(function* () {
  const seen: Array<string> = []
  const server = ClusterRpc.layerServer("desk", Desk).pipe(
    Layer.provide(
      Desk.toLayer({
        Whose: (_payload, { headers }) => Effect.map(CurrentUser, (user) => `${user} at ${headers["at"]}`),
        Slip: () =>
          Effect.flatMap(CurrentUser, (user) => (user === "clumsy" ? Effect.die("oops") : Effect.succeed(user))),
        Papers: () => Stream.concat(Stream.fromEffect(papers), Stream.fail(new Refused({ user: "the handler" }))),
        QueuedPapers: Effect.fnUntraced(function* () {
          const queue = yield* Queue.unbounded<string, Cause.Done>()
          yield* Queue.offer(queue, yield* papers)
          yield* Queue.end(queue)
          return queue
        })
      })
    ),
    Layer.provide([
      Layer.succeed(SignIn, (handler, { headers }) => {
        const user = headers["user"] ?? "nobody"
        return user === "nobody"
          ? Effect.fail(new Refused({ user }))
          : Effect.provideService(handler, CurrentUser, user)
      }),
      Layer.succeed(Watch, (handler) => Effect.onExit(handler, (exit) => Effect.sync(() => seen.push(exit._tag))))
    ])
  )
  const SignInClient = RpcMiddleware.layerClient(SignIn, ({ next, request }) =>
    next({ ...request, headers: Headers.set(request.headers, "at", "the front") })
  )
  const client = yield* linked(server, Effect.provide(ClusterRpc.makeClients("desk", Desk), SignInClient))
  return { client, seen }
})

const as = (user: string) => RpcClient.withHeaders({ user })

describe("middleware over a link", () => {
  it.live("sees the headers from the call, from withHeaders and from the client's middleware", () =>
    Effect.gen(function* () {
      const { client } = yield* desk()
      assert.strictEqual(yield* as("Ada")(client.Whose()), "Ada at the front")
      assert.strictEqual(yield* as("Ada")(client.Whose(undefined, { headers: { user: "Rosa" } })), "Rosa at the front")
    })
  )

  it.live("receives the exits of handlers, including defects", () =>
    Effect.gen(function* () {
      const { client, seen } = yield* desk()
      assert.strictEqual(yield* as("Ada")(client.Slip()), "Ada")
      assert.isTrue(Exit.hasDies(yield* Effect.exit(as("clumsy")(client.Slip()))))
      assert.deepStrictEqual(seen, ["Success", "Failure"])
    })
  )

  it.live("fails calls and streams with its error, which handlers can use, too", () =>
    Effect.gen(function* () {
      const { client } = yield* desk()
      const refused = new Refused({ user: "nobody" })
      assert.deepStrictEqual(yield* Effect.flip(client.Whose()), refused)
      assert.deepStrictEqual(yield* Effect.flip(Stream.runDrain(client.Papers())), refused)
      assert.deepStrictEqual(yield* Effect.flip(client.Whose(undefined, { discard: true })), refused)
      assert.deepStrictEqual(yield* as("Ada")(Stream.runCollect(client.QueuedPapers())), ["papers of Ada"])
      const got: Array<string> = []
      const reading = Stream.runForEach(client.Papers(), (value) => Effect.sync(() => got.push(value)))
      assert.deepStrictEqual(yield* Effect.flip(as("Ada")(reading)), new Refused({ user: "the handler" }))
      assert.deepStrictEqual(got, ["papers of Ada"])
    })
  )
})
