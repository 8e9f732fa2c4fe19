/** gc replaces `RpcClient.make` and `RpcServer.make` in both of its formats, and has to keep what they do. */
import { assert, describe, it } from "@effect/vitest"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Headers from "effect/http/Headers"
import * as Layer from "effect/Layer"
import * as References from "effect/References"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as RpcMiddleware from "effect/rpc/RpcMiddleware"
import * as Schema from "effect/Schema"
import * as SchemaTransformation from "effect/SchemaTransformation"
import * as Tracer from "effect/Tracer"
import { inspect } from "node:util"
import * as ClusterRpc from "../../src/index.ts"
import * as Procedures from "../../src/Procedures.ts"
import { makeNodes } from "../support/nodes.ts"

class SignIn extends RpcMiddleware.Service<SignIn>()("SignIn", { requiredForClient: true }) {}

const Hidden = Schema.String.pipe(
  Schema.decodeTo(
    Schema.Unknown,
    SchemaTransformation.transform<unknown, string>({ decode: (text) => text, encode: () => "internal error" })
  )
)

const Desk = RpcGroup.make(
  Rpc.make("Where", { success: Schema.String }).middleware(SignIn),
  Rpc.make("Trace", { success: Schema.String }),
  Rpc.make("Slip", { defect: Hidden })
)

const formats = {
  ClusterRpc: { server: ClusterRpc.layerServer("desk", Desk), clients: ClusterRpc.makeClients("desk", Desk) },
  Procedures: { server: Procedures.layerServer(Desk), clients: Procedures.makeClients(Desk) }
}

describe.for(Object.entries(formats))("%s", ([, { clients, server }]) => {
  const desks = Effect.gen(function* () {
    const { a, b } = yield* makeNodes("a", "b")
    for (const { name, run } of [a, b]) {
      const handlers = Desk.toLayer({
        Where: () => Effect.succeed(name),
        Trace: () => Effect.map(Effect.orDie(Effect.currentSpan), ({ traceId }) => traceId),
        Slip: () => Effect.die(new Error("the password is tea"))
      })
      yield* run(
        Layer.build(Layer.fresh(Layer.provide(server, [handlers, Layer.succeed(SignIn, (handler) => handler)])))
      )
    }
    const replacing = RpcMiddleware.layerClient(SignIn, ({ next, request }) =>
      next({ ...request, headers: Headers.fromInput({ authorization: "Ada" }) })
    )
    const made = yield* a.run(Effect.provide(clients, replacing))
    for (const { name } of [a, b]) yield* made.to(name).Trace()
    return made
  }).pipe(Effect.provideService(References.MinimumLogLevel, "None"))

  it.live("keeps a call's route if a middleware replaces its headers", () =>
    Effect.gen(function* () {
      const made = yield* desks
      const serversOf = (client: typeof made.any) =>
        Effect.map(Effect.replicateEffect(client.Where(), 30), (names) => [...new Set(names)])
      assert.deepStrictEqual(yield* serversOf(made.to("node@b")), ["node@b"])
      assert.lengthOf(yield* serversOf(made.for("room:7")), 1)
    })
  )

  it.live("continues the caller's trace, unless propagation is turned off", () =>
    Effect.gen(function* () {
      const { to } = yield* desks
      const isContinued = Effect.gen(function* () {
        return (yield* to("node@b").Trace()) === (yield* Effect.currentSpan).traceId
      })
      const disabled = Effect.provideService(isContinued, Tracer.DisablePropagation, true)
      assert.isTrue(yield* Effect.withSpan(isContinued, "shopping"))
      assert.isFalse(yield* Effect.withSpan(disabled, "shopping"))
    })
  )

  it.live("sends only what the RPC's schema for defects lets through", () =>
    Effect.gen(function* () {
      const cause = yield* Effect.flip(Effect.sandbox((yield* desks).to("node@b").Slip()))
      assert.isTrue(Cause.hasDies(cause))
      assert.include(inspect(Cause.squash(cause)), "internal error")
      assert.notInclude(inspect(Cause.squash(cause)), "password")
    })
  )
})
