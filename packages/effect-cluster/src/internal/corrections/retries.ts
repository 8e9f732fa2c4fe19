/**
 * Makes Effect's `Sharding` repeat the right calls.
 *
 * `Sharding` takes every `RpcClientError` for an unavailable runner, and repeats the call silently and without end. It
 * passes any other result on to the caller. Three results therefore need translating:
 *
 * - A runner that stops interrupts the calls that it hasn't handed to an entity yet. These become an `RpcClientError`,
 *   so that they go to the next owner. The interruption of an entity's handler is an ordinary reply, and stays one.
 * - A request that is too large can never succeed, so it becomes a defect. A persisted one is left alone, because it
 *   arrives through the database.
 * - A call to a runner that has too many calls in progress is rightly repeated, but deserves a warning.
 */
import { type CallFailed, failureOf } from "@gc/rpc"
import * as Runners from "effect/cluster/Runners"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import { identity } from "effect/Function"
import * as Option from "effect/Option"
import * as Rpc from "effect/rpc/Rpc"
import type * as RpcClient from "effect/rpc/RpcClient"
import { RpcClientDefect, RpcClientError } from "effect/rpc/RpcClientError"
import type { ClientProtocolError, RequestEncoded, ResponseExitEncoded } from "effect/rpc/RpcMessage"
import type { CodecFor } from "effect/rpc/RpcSerialization"
import * as Schema from "effect/Schema"
import * as SchemaTransformation from "effect/SchemaTransformation"
import { makeWarning } from "../checks/warning.ts"

type Protocol = RpcClient.Protocol["Service"]

const stopping = Exit.fail(
  new RpcClientError({ reason: new RpcClientDefect({ message: "the runner is stopping", cause: undefined }) })
)

const orStopping = (exit: unknown): unknown =>
  Exit.isExit(exit) && Exit.isFailure(exit) && Cause.hasInterruptsOnly(exit.cause) ? stopping : exit

/**
 * Translates interruptions while Effect decodes the results of the runners' own RPCs, so that no reply is decoded twice.
 * It recognises them by their schema, so it only works for as long as `Rpc.exitSchema` returns the same object each time.
 */
const withoutInterruptions = (codecFor: CodecFor): CodecFor => {
  const results = new Set<Schema.Top>(Array.from(Runners.Rpcs.requests.values(), (rpc) => Rpc.exitSchema(rpc)))
  const translation = SchemaTransformation.transform({ decode: orStopping, encode: identity })
  return (schema) => {
    const codec = codecFor(schema)
    return results.has(schema) ? Schema.decodeTo<Schema.Any, typeof codec>(Schema.Any, translation)(codec) : codec
  }
}

/** A call that was lost on many broken links is permanent too, but it succeeds once the network has recovered. */
const isTooLarge = ({ detail, permanent }: CallFailed): boolean =>
  permanent === true && detail?.includes("maxMessageSize is") === true

const Persistence = Schema.Struct({ persisted: Schema.Literal(true) })

const Defect = Schema.Exit(Schema.Never, Schema.Never, Schema.Defect())

/** Wraps the protocol for calls to one runner. */
export const withRightRetries = (base: Protocol): Protocol => {
  const warn = makeWarning()
  /** The requests that are in progress, by their ID. */
  const requests = new Map<RequestEncoded["id"], RequestEncoded>()

  const isPersisted = ({ payload, tag }: RequestEncoded): boolean => {
    const rpc = Runners.Rpcs.requests.get(tag)
    if (rpc === undefined) return false
    const decode = Schema.decodeUnknownOption(base.codecFor(rpc.payloadSchema))
    return Option.exists(decode(payload), Schema.is(Persistence))
  }

  const defectOf = ({ id }: RequestEncoded, { message }: CallFailed): ResponseExitEncoded => {
    const exit = Schema.encodeUnknownSync(base.codecFor(Defect))(Exit.die(new Error(message)))
    // Effect's type describes JSON, although the field holds whatever the protocol's codec writes.
    return { _tag: "Exit", requestId: id, exit: exit as ResponseExitEncoded["exit"] }
  }

  const translate = Effect.fnUntraced(function* (response: ClientProtocolError) {
    const ids = response.requestIds ?? [...requests.keys()]
    const [request] = ids.map((id) => requests.get(id))
    for (const id of ids) requests.delete(id)
    const failure = failureOf(response.error)
    if (failure === undefined || request === undefined) return response
    if (isTooLarge(failure) && !isPersisted(request)) return defectOf(request, failure)
    if (failure.reason === "busy") {
      yield* warn(`calls to entities have to wait, and each open stream counts as a call (${failure.message})`)
    }
    return response
  })

  return {
    ...base,
    codecFor: withoutInterruptions(base.codecFor),
    send: (clientId, message, ...rest) =>
      Effect.suspend(() => {
        if (message._tag === "Request") requests.set(message.id, message)
        if (message._tag === "Interrupt") requests.delete(message.requestId)
        return base.send(clientId, message, ...rest)
      }),
    run: (clientId, write, ...rest) =>
      base.run(
        clientId,
        (response) => {
          if (response._tag === "Exit") requests.delete(response.requestId)
          return response._tag === "ClientProtocolError" ? Effect.flatMap(translate(response), write) : write(response)
        },
        ...rest
      )
  }
}
