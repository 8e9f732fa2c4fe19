import * as Procedures from "@gc/rpc/Procedures"
import { Layer, Schema } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"
import { RoomRpcs } from "./services.ts"
import { RoomHandlers } from "./work.ts"

export const SayLive = Procedures.layerServer(RoomRpcs).pipe(Layer.provide(RoomHandlers))

class SoldOut extends Schema.TaggedError<SoldOut>()("SoldOut", { product: Schema.String }) {}

const group = RpcGroup.make(
  Rpc.make("price", { payload: { product: Schema.String }, success: Schema.Finite, error: SoldOut })
)

export class Shop extends Procedures.Service<Shop>()("app/Shop", { group }) {}

export const priceOf = (product: string) => Shop.use((shop) => shop.any.price({ product }))
