import {
  type Body,
  type Calls,
  maxCalls,
  type OlderPort,
  type Refusal,
  Served,
  type Serving
} from "@gc/core/unstable/Calls"
import * as Effect from "effect/Effect"
import type { FromClientEncoded, FromServerEncoded } from "effect/rpc/RpcMessage"
import { encodeDefect } from "../codecs.ts"
import type { Request } from "../envelope.ts"
import { asEncoded, bytesOf } from "../serialization.ts"
import { bare } from "../shapes/values.ts"
import { type Frames, makeFrames } from "./frames.ts"
import * as messages from "./messages.ts"

const { kind } = messages

/** A member of 0.0.2 that calls this node. */
interface Caller {
  readonly node: string
  readonly instance: string
  /** The caller's calls in progress, by client number and request ID. */
  readonly calls: Map<string, OlderCall>
  readonly port: OlderPort
  readonly frames: Frames<FromClientEncoded, FromServerEncoded>
}

const callKey = (client: number, id: string | number): string => `${client} ${id}`

/**
 * Sends a control message to a 0.0.2 caller. It is dropped if too many messages are already
 * waiting, since the caller asks again about unanswered calls.
 */
const notify = ({ instance, node, port }: Caller, of: number, client: number, body?: Uint8Array): void => {
  if (port.waiting(node) < maxCalls) port.send(node, messages.write(of, instance, client, body))
}

class OlderCall extends Served {
  readonly #caller: Caller
  readonly #client: number
  readonly #id: string | number

  constructor(caller: Caller, client: number, id: string | number) {
    super(caller.node)
    this.#caller = caller
    this.#client = client
    this.#id = id
  }

  protected sendPart(values: Body): string | undefined {
    return this.#send({ _tag: "Chunk", requestId: this.#id, values: asEncoded(values) })
  }

  protected sendAnswer(_first: number, exit: Body): string | undefined {
    return this.#send({ _tag: "Exit", requestId: this.#id, exit: asEncoded(exit) })
  }

  protected sendRefusal(reason: Refusal, detail: string): void {
    if (reason === "stopped") notify(this.#caller, kind.closed, 0)
    else if (reason === "notServed" || reason === "busy") {
      notify(this.#caller, kind.refusal, this.#client, messages.Refusal.encode([this.#id, reason]))
    } else this.sendAnswer(0, bare(encodeDefect(new Error(detail))))
  }

  protected forget(): void {
    this.#caller.calls.delete(callKey(this.#client, this.#id))
  }

  #send(response: FromServerEncoded): string | undefined {
    const { frames, instance, node, port } = this.#caller
    return port.send(node, messages.write(kind.frame, instance, this.#client, frames.encode(response)))
  }
}

/**
 * Answers a caller's query with the state of each of its calls. A stream whose acknowledgement was
 * lost is cancelled, because it would wait for ever.
 */
const onTally = (caller: Caller, body: Uint8Array): string | void => {
  const states = messages.Tally.decode(body)?.map(([client, id, acks]) => {
    const call = caller.calls.get(callKey(client, id))
    if (call !== undefined && call.more < acks) call.cancel()
    return [client, id, call?.isOpen === true ? call.parts : -1] as const
  })
  return states === undefined ? messages.malformed : notify(caller, kind.tally, 0, messages.Tally.encode(states))
}

/** Opens the channels for callers of 0.0.2 until the scope closes. Returns a function that passes their calls to a server. */
export const serveOlder = Effect.fnUntraced(function* (
  calls: Calls,
  served: string,
  onRequest: (call: Served, request: Request) => void,
  onClosed: (node: string, client: number) => void
) {
  const { replies, requests } = messages.channelsOf(served)
  const port = yield* calls.openOlderPort(requests, replies)
  const frames = makeFrames<FromClientEncoded, FromServerEncoded>()
  const callers = new Map<string, Caller>()
  yield* calls.listen((node, isGone) => void (isGone && callers.delete(node)))

  const onFrame = (serving: Serving, caller: Caller, { body, client }: messages.Message): string | void => {
    const frame = frames.decode(body)
    if (typeof frame === "string") return frame
    if (frame._tag === "Request") {
      if (caller.calls.has(callKey(client, frame.id))) return
      const call = new OlderCall(caller, client, frame.id)
      if (caller.calls.size >= maxCalls || port.waiting(caller.node) >= maxCalls) return call.refuse("busy")
      if (!serving.acceptOlder(call)) return
      caller.calls.set(callKey(client, frame.id), call)
      return onRequest(call, { ...frame, client, payload: bytesOf(frame.payload) })
    }
    const call = "requestId" in frame ? caller.calls.get(callKey(client, frame.requestId)) : undefined
    if (call === undefined) return
    if (frame._tag === "Ack") {
      call.more++
      call.onMore?.(new Uint8Array())
    } else {
      // The caller keeps an interrupted call until its exit arrives.
      if (call.parts === 0 && !call.isStream) call.outcome = "cancelled"
      call.answer(0, bare(encodeDefect("interrupted")))
      call.onCancel?.()
    }
  }

  return (serving: Serving): void =>
    port.listen((node, bytes) => {
      const message = messages.read(bytes)
      if (typeof message === "string") return message
      const { instance } = message
      if (instance !== calls.instanceOf(node)) return
      const caller = callers.get(node) ?? { node, instance, calls: new Map(), port, frames }
      callers.set(node, caller)
      if (message.kind === kind.frame) return onFrame(serving, caller, message)
      if (message.kind === kind.tally) return onTally(caller, message.body)
      if (message.kind === kind.closed) onClosed(node, message.client)
    })
})
