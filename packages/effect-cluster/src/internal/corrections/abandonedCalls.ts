/**
 * A stopping node reports success for an ordinary call with `discard`, but drops it if the entity is on that node or is moving. That
 * loses what its last handlers send. This notices that such a call has gone nowhere, and hands it over.
 *
 * Effect's messages don't say whether they have `discard`, so the client puts a record into the context from which they are sent.
 */
import type { Snowflake } from "effect/cluster/Snowflake"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import type * as Rpc from "effect/rpc/Rpc"
import * as RpcSchema from "effect/rpc/RpcSchema"
import { type Correction, isPersisted, type Outgoing } from "./correction.ts"

interface Discarded {
  /** The first request that is sent from the context. Later ones come from a local handler, which inherits that context. */
  requestId?: Snowflake
  isSent: boolean
}

const CurrentDiscarded = Context.Reference<Discarded | undefined>("@gc/effect-cluster/CurrentDiscarded", {
  defaultValue: () => undefined
})

/** Returns the record of a message, if it is an ordinary call with `discard`. */
export const discardOf = (message: Outgoing): Discarded | undefined => {
  if (message._tag !== "OutgoingRequest") return undefined
  const call = Context.get(message.context, CurrentDiscarded)
  if (call === undefined) return undefined
  call.requestId ??= message.envelope.requestId
  return call.requestId === message.envelope.requestId ? call : undefined
}

const noting =
  <Options extends { readonly message: Outgoing }, E>(send: (options: Options) => Effect.Effect<void, E>) =>
  (options: Options): Effect.Effect<void, E> => {
    const call = discardOf(options.message)
    return call === undefined ? send(options) : Effect.map(send(options), () => void (call.isSent = true))
  }

const isStream = (rpc: Rpc.Any): boolean => RpcSchema.isStreamSchema((rpc as Rpc.AnyWithProps).successSchema)

type Method = (payload: unknown, options?: { readonly discard?: boolean }) => Effect.Effect<unknown, unknown>

export const abandonedCalls: Correction = ({ handOver }) => ({
  runners: (base) => ({
    sendLocal: noting(base.sendLocal) as typeof base.sendLocal,
    notify: noting(base.notify),
    notifyLocal: noting(base.notifyLocal) as typeof base.notifyLocal
  }),
  sharding: (base) => ({
    makeClient: (entity, ...rest) => {
      const methodOf = (client: object, entityId: string, tag: string): Method => {
        const method: Method = Reflect.get(client, tag)
        return (payload, options) => {
          const sent = method(payload, options)
          if (options?.discard !== true) return sent
          const sendAgain = handOver({ entityType: entity.type, entityId }, (other) =>
            Effect.flatMap(other.makeClient(entity, ...rest), (clientOf) =>
              (Reflect.get(clientOf(entityId), tag) as Method)(payload, options)
            )
          )
          return Effect.suspend(() => {
            const call: Discarded = { isSent: false }
            return Effect.tap(Effect.provideService(sent, CurrentDiscarded, call), () =>
              call.isSent ? Effect.void : sendAgain
            )
          })
        }
      }
      return Effect.map(
        base.makeClient(entity, ...rest),
        (clientOf) =>
          (...given) =>
            new Proxy(clientOf(...given), {
              get: (client, tag: string) => {
                const rpc = entity.protocol.requests.get(tag)
                const isPlain = rpc !== undefined && !isPersisted(rpc) && !isStream(rpc)
                return isPlain ? methodOf(client, given[0], tag) : Reflect.get(client, tag)
              }
            })
      )
    }
  })
})
