import * as Procedures from "@gc/rpc/Procedures"
import { Layer, Schema } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"
import { RoomRpcs } from "./services.ts"
import { RoomHandlers } from "./work.ts"

class RoomProcedures extends Procedures.Service<RoomProcedures>()("app/RoomProcedures", { group: RoomRpcs }) {}

/** Lets an app that uses `@gc/node` run `cluster.call("Say", { room, text })`. */
export const SayLive = RoomProcedures.layerServer().pipe(Layer.provide(RoomHandlers))

class SoldOut extends Schema.TaggedError<SoldOut>()("SoldOut", { product: Schema.String }) {}

const group = RpcGroup.make(
  Rpc.make("price", { payload: { product: Schema.String }, success: Schema.Finite, error: SoldOut })
)

export class Shop extends Procedures.Service<Shop>()("app/chat/Shop", { group }) {}

export const priceOf = (product: string) => Shop.use((shop) => shop.any.price({ product }))
