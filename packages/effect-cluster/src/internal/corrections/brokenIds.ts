/**
 * An ID that was cut inside an emoji ends in half a character, which UTF-8 can't hold. Links and databases replace that half, so a local
 * caller and a remote one would reach two different entities. This ends every call with such an ID with a defect.
 */
import * as Effect from "effect/Effect"
import type * as Rpc from "effect/rpc/Rpc"
import * as RpcSchema from "effect/rpc/RpcSchema"
import * as Stream from "effect/Stream"
import type { Correction } from "./correction.ts"

const halfCharacter = /\p{Surrogate}/u

const errorOf = (type: string, id: string): Error =>
  new Error(
    `cannot call ${type} ${JSON.stringify(id)}: its ID contains half of a character, such as an emoji that was cut; ` +
      "shorten the ID by whole characters, or use id.toWellFormed()"
  )

/** Returns a client whose methods all end with a defect. */
const rejectingClient = (rpcs: Iterable<Rpc.Any>, error: Error): object => {
  const methodOf =
    ({ successSchema }: Rpc.AnyWithProps) =>
    (_payload: unknown, options?: { readonly asQueue?: boolean }): unknown =>
      RpcSchema.isStreamSchema(successSchema) && options?.asQueue !== true ? Stream.die(error) : Effect.die(error)
  return Object.fromEntries(Array.from(rpcs, (rpc) => [rpc._tag, methodOf(rpc as Rpc.AnyWithProps)]))
}

export const brokenIds: Correction = () => ({
  sharding: (base) => ({
    makeClient: (entity, ...rest) =>
      Effect.map(base.makeClient(entity, ...rest), (clientOf) => (...given) => {
        const [id] = given
        if (!halfCharacter.test(id)) return clientOf(...given)
        return rejectingClient(entity.protocol.requests.values(), errorOf(entity.type, id)) as never
      })
  })
})
