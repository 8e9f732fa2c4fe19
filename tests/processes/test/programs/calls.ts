/**
 * A node that serves a group and runs entities: `node calls.ts NAME DATABASE [SEED]`. When its peer is there, it calls that and prints the
 * results. The line `pay` on stdin starts a call that takes a second.
 */
import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import * as Address from "@gc/core/Address"
import * as Cluster from "@gc/core/Cluster"
import * as Program from "@gc/core/Program"
import * as Static from "@gc/discovery-static"
import * as EffectCluster from "@gc/effect-cluster"
import * as ClusterRpc from "@gc/rpc"
import * as Tcp from "@gc/transport-tcp"
import * as Cause from "effect/Cause"
import * as Entity from "effect/cluster/Entity"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import { once } from "node:events"

const [name = "", filename = "", ...seeds] = process.argv.slice(2)

const say = (line: string) => Effect.sync(() => void process.stdout.write(`${line}\n`))

const Shop = RpcGroup.make(
  Rpc.make("Greet", { payload: { at: Schema.Date }, success: Schema.String }),
  Rpc.make("Fail", { error: Schema.String }),
  Rpc.make("Die"),
  Rpc.make("Count", { success: Schema.Int, stream: true }),
  Rpc.make("Watch", { success: Schema.Int, stream: true }),
  Rpc.make("Pay", { success: Schema.String })
)

const ShopLive = ClusterRpc.layerServer("shop", Shop).pipe(
  Layer.provide(
    Shop.toLayer({
      Greet: ({ at }, { headers }) =>
        Effect.succeed(
          `${name} greets ${ClusterRpc.callerOf(headers)} in ${at.getUTCFullYear()} with ${headers["gift"]}`
        ),
      Fail: () => Effect.fail("sold out"),
      Die: () => Effect.die(new Error("broken")),
      Count: () => Stream.range(1, 100, 10),
      Watch: () => Stream.ensuring(Stream.concat(Stream.make(1), Stream.never), say("interrupted")),
      Pay: () => Effect.as(Effect.andThen(say("pays"), Effect.sleep("1 second")), "paid")
    })
  )
)

const Cart = Entity.make("Cart", [Rpc.make("Where", { success: Schema.String })])

const Live = Layer.mergeAll(ShopLive, Cart.toLayer({ Where: () => Effect.succeed(name) })).pipe(
  Layer.provideMerge(EffectCluster.layer()),
  Layer.provide(SqliteClient.layer({ filename })),
  Layer.provideMerge(Cluster.layer({ cluster: "shop", node: `${name}@127.0.0.1`, cookie: `hex:${"5a".repeat(32)}` })),
  Layer.provide([Static.layer(seeds), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

const program = Effect.gen(function* () {
  const cluster = yield* Cluster.Cluster
  yield* say(`at ${cluster.self.addresses.map(Address.format).join()}`)
  const paying = yield* Effect.forkChild(Effect.promise(() => once(process.stdin, "data")))
  const { servers, to } = yield* ClusterRpc.makeClients("shop", Shop)
  yield* Stream.runDrain(Stream.takeUntil(servers, ({ length }) => length === 2))
  const shop = to((yield* cluster.members)[1]?.name ?? "")
  const results = {
    greeting: yield* shop.Greet({ at: new Date(0) }, { headers: { gift: "tea" } }),
    error: yield* Effect.flip(shop.Fail()),
    defect: yield* Effect.catchCause(shop.Die(), (cause) => Effect.succeed(String(Cause.squash(cause)))),
    count: (yield* Stream.runCollect(shop.Count())).length,
    first: yield* Stream.runCollect(Stream.take(shop.Watch(), 1))
  }
  yield* say(`results ${JSON.stringify(results)}`)
  const cart = yield* Cart.client
  // Shards move to the second runner within moments.
  for (let id = 0; (yield* cart(String(id)).Where()) === name; id++) yield* Effect.sleep("20 millis")
  yield* say("an entity of the peer has answered")
  yield* Fiber.join(paying)
  yield* say(yield* shop.Pay())
  return yield* Effect.never
})

Program.run(Effect.provide(program, Live))
