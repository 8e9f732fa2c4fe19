/** Builds the messages of `effect/rpc` where gc stands in for `RpcClient.make` and `RpcServer.make`. */
import type * as Effect from "effect/Effect"
import type * as Exit from "effect/Exit"
import type * as Rpc from "effect/rpc/Rpc"
import type { FromServer, RequestId, ResponseChunk, ResponseExit } from "effect/rpc/RpcMessage"

/** A message of `effect/rpc` in which every field is named, even those that are optional. */
export type Fields<T> = { readonly [K in keyof Required<T>]: T[K] | ({} extends Pick<T, K> ? undefined : never) }

/**
 * Builds a message that gc passes on in Effect's place. If Effect adds a field, the call no longer compiles, so the
 * field can't be dropped unnoticed.
 */
export const withAllFields = <T>(fields: Fields<T>): T => fields as T

/** Returns an RPC with the properties that every RPC has, but that the type of a group's members leaves out. */
export const propsOf = (rpc: Rpc.Any): Rpc.AnyWithProps => rpc as Rpc.AnyWithProps

/** Passes the results of one call to the client of `effect/rpc`, once the codecs of its RPC have decoded them. */
export interface Responder {
  /** Passes items of a stream to the app, and waits until it has room for them. */
  readonly onItems: (values: ReadonlyArray<unknown>) => Effect.Effect<void>
  readonly onExit: (exit: Exit.Exit<unknown, unknown>) => Effect.Effect<void>
}

export const responderOf = <Rpcs extends Rpc.Any>(
  write: (response: FromServer<Rpcs>) => Effect.Effect<void>,
  requestId: RequestId
): Responder => ({
  onItems: (values) =>
    write(
      withAllFields<ResponseChunk<Rpcs>>({
        _tag: "Chunk",
        clientId: 0,
        requestId,
        values: values as ResponseChunk<Rpcs>["values"]
      })
    ),
  onExit: (exit) =>
    write(withAllFields<ResponseExit<Rpcs>>({ _tag: "Exit", clientId: 0, requestId, exit: exit as Rpc.Exit<Rpcs> }))
})
