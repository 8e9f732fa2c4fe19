/** Checks that gc knows when a defect restarts an entity, whichever form the handler has and wherever its call comes from. */
import { assert, describe, it } from "@effect/vitest"
import { TestNodes } from "@gc/testkit"
import * as ClusterSchema from "effect/cluster/ClusterSchema"
import * as Entity from "effect/cluster/Entity"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import type * as RpcGroup from "effect/rpc/RpcGroup"
import * as RpcMiddleware from "effect/rpc/RpcMiddleware"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as EffectCluster from "../src/index.ts"
import { settings, withLog } from "./support/virtualNodes.ts"

class Passes extends RpcMiddleware.Service<Passes>()("Passes") {}
class Recovers extends RpcMiddleware.Service<Recovers>()("Recovers") {}
class Limits extends RpcMiddleware.Service<Limits>()("Limits") {}
class Scopes extends RpcMiddleware.Service<Scopes>()("Scopes") {}

const Desk = Entity.make("Desk", [
  Rpc.make("Dies"),
  Rpc.make("Throws"),
  Rpc.make("Forks"),
  Rpc.make("Streams", { success: Schema.Int, stream: true }),
  Rpc.make("Guarded").middleware(Passes),
  Rpc.make("Recovered").middleware(Recovers),
  Rpc.make("Limited").middleware(Limits),
  Rpc.make("LimitedAndRecovered").middleware(Limits).middleware(Recovers),
  Rpc.make("ScopedAndRecovered").middleware(Scopes).middleware(Recovers),
  Rpc.make("Relays"),
  Rpc.make("Store").annotate(ClusterSchema.Persisted, true)
])

const bug = Effect.die(new Error("a bug"))

const DeskLive = Desk.toLayer(
  Effect.map(Desk.client, (desk) =>
    Desk.of({
      Dies: () => bug,
      Throws: () => {
        throw new Error("a bug")
      },
      Forks: () => Rpc.fork(bug),
      Streams: () => Stream.fromEffect(bug),
      Guarded: () => bug,
      Recovered: () => bug,
      Limited: () => bug,
      LimitedAndRecovered: () => bug,
      ScopedAndRecovered: () => bug,
      Relays: () => Rpc.fork(Effect.orDie(desk("broken").Dies())),
      Store: () => Effect.void
    })
  )
).pipe(
  Layer.provide([
    Layer.succeed(Passes, (handler) => handler),
    // A timeout runs the handler in a fiber of its own.
    Layer.succeed(Limits, (handler) => Effect.orDie(Effect.timeout(handler, "1 minute"))),
    Layer.succeed(Scopes, (handler) => Effect.scoped(handler)),
    Layer.succeed(Recovers, (handler) => Effect.catchDefect(handler, () => Effect.succeed(undefined as never)))
  ])
)

/** Makes a call to the desk `broken`, and returns how many milliseconds a persisted call to the desk `id` then takes. */
const millisAfter = (tag: Exclude<RpcGroup.Rpcs<typeof Desk.protocol>["_tag"], "Store">, id: string) =>
  withLog(
    Effect.fnUntraced(function* () {
      const { nodes, run } = yield* TestNodes.make(["a"])
      const services = yield* nodes.a.build(Layer.provideMerge(DeskLive, EffectCluster.layer(settings())))
      const desk = yield* Effect.provide(Desk.client, services)
      const target = desk(tag === "Relays" ? id : "broken")
      yield* Effect.forkScoped(tag === "Streams" ? Stream.runDrain(target.Streams()) : target[tag]())
      yield* run(Effect.sleep("5 seconds"))
      yield* run(desk("broken").Store(undefined, { discard: true }))
      const [took] = yield* run(Effect.timed(Effect.timeout(desk(id).Store(), "5 seconds")))
      return Duration.toMillis(took)
    })
  )

describe("a persisted call doesn't wait", () => {
  it.effect.each(["Dies", "Throws", "Forks", "Streams", "Guarded", "Limited"] as const)(
    "for another entity that its handler %s keeps restarting",
    (tag) => Effect.map(millisAfter(tag, "healthy"), (millis) => assert.isBelow(millis, 100))
  )

  it.effect.each(["Recovered", "LimitedAndRecovered", "ScopedAndRecovered"] as const)(
    "after a middleware has recovered from a defect of its entity's handler %s",
    (tag) => Effect.map(millisAfter(tag, "broken"), (millis) => assert.isBelow(millis, 100))
  )

  it.effect("while its entity is calling one that keeps restarting", () =>
    Effect.map(millisAfter("Relays", "healthy"), (millis) => assert.isBelow(millis, 100))
  )
})
