import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Entity from "effect/cluster/Entity"
import * as Sharding from "effect/cluster/Sharding"
import * as Rpc from "effect/rpc/Rpc"
import * as Schema from "effect/Schema"
import * as EffectCluster from "../../src/index.ts"
import type { TestNode } from "./nodes.ts"

/** An entity that can name the node on which it runs, and that keeps a counter. */
const Cart = Entity.make("Cart", [
  Rpc.make("Where", { success: Schema.String }),
  Rpc.make("Add", { success: Schema.Int })
])

/** Carts that run on a node. */
const cartsOf = (node: TestNode) =>
  Cart.toLayer(
    Effect.sync(() => {
      let things = 0
      return Cart.of({
        Where: () => Effect.succeed(node.name),
        Add: () => Effect.sync(() => ++things)
      })
    })
  )

/** The client of carts for a node with this context. */
export const clientIn = (context: Context.Context<Sharding.Sharding>) =>
  Effect.provideService(Cart.client, Sharding.Sharding, Context.get(context, Sharding.Sharding))

/** Runs carts on a node, and returns its client. */
export const sell = (node: TestNode, options?: EffectCluster.Options, sql?: Parameters<TestNode["build"]>[1]) =>
  Effect.flatMap(node.build(cartsOf(node).pipe(Layer.provideMerge(EffectCluster.layer(options))), sql), clientIn)
