import * as Effect from "effect/Effect"
import type { ByteSender, Channel } from "../types/channel.ts"
import { ChannelError } from "../../ChannelError.ts"
import { noLayout } from "../../../protocol/channel/layouts.ts"
import { reuseOnceWritten } from "../../../protocol/channel/sentMemory.ts"
import type { Link } from "../link/link.ts"
import { isDone, type MessageCodec } from "./messageCodec.ts"
import { isRefusal, type Payload, type PayloadSender, payloadSenderOf } from "./payload.ts"

type Batch = ReturnType<Payload>

/** Sends typed messages over a channel of bytes: in the compact format to members with the same layout, and as JSON to all others. */
export const makeTypedSender = <A>(
  channel: ByteSender,
  { compact, encode, json, layout }: MessageCodec<A>
): Pick<Channel<A>, "send" | "broadcast"> => {
  const { name } = channel
  const known = payloadSenderOf(channel)
  const sender = known ?? bytesSender(channel)
  const readsCompact = (link: Link | undefined): boolean =>
    link === undefined ? known !== undefined && layout !== noLayout : link.readsLayout(name, layout)
  const jsonBatch = (value: unknown): Batch => {
    const bytes = json(value)
    return bytes instanceof Uint8Array ? [bytes] : bytes
  }
  const forOne =
    (value: unknown): Payload =>
    (link) => {
      const bytes = readsCompact(link) ? compact(value) : undefined
      if (bytes === undefined) return jsonBatch(value)
      if (link?.isBare === true) reuseOnceWritten(bytes)
      return [bytes]
    }
  /** Encodes each format at most once. */
  const forAll = (value: unknown): Payload => {
    let compactForm: Batch | undefined
    let jsonForm: Batch | undefined
    const asJson = (): Batch => (jsonForm ??= jsonBatch(value))
    const asCompact = (): Batch => {
      const bytes = compact(value)
      return bytes === undefined ? asJson() : [bytes]
    }
    return (link) => (readsCompact(link) ? (compactForm ??= asCompact()) : asJson())
  }
  /** Runs the schema's encoder on a message, and passes the result to `use` for serialising. */
  const withValue = <B>(
    node: string,
    message: A,
    use: (value: unknown) => Effect.Effect<B, ChannelError>
  ): Effect.Effect<B, ChannelError> =>
    Effect.suspend(() => {
      if (encode === undefined) return use(message)
      const value = encode(message)
      if (isDone(value)) return use(value.value)
      return Effect.flatMap(
        Effect.mapError(value, (reason) => new ChannelError({ channel: name, node, reason })),
        use
      )
    })
  return {
    send:
      encode === undefined
        ? (node, message) => sender.send(node, forOne(message))
        : (node, message) => withValue(node, message, (value) => sender.send(node, forOne(value))),
    broadcast: (message) => withValue("", message, (value) => sender.broadcast(forAll(value)))
  }
}

/** Sends over a wrapped channel, which only accepts bytes. */
const bytesSender = (channel: ByteSender): Pick<PayloadSender, "send" | "broadcast"> => {
  const withBytes = <B>(
    node: string,
    payload: Payload,
    use: (bytes: Uint8Array) => Effect.Effect<B, ChannelError>
  ): Effect.Effect<B, ChannelError> =>
    Effect.suspend(() => {
      const form = payload(undefined)
      if (isRefusal(form)) {
        return Effect.fail(new ChannelError({ channel: channel.name, node, reason: form }))
      }
      return use(form[0] as Uint8Array)
    })
  return {
    send: (node, payload) => withBytes(node, payload, (bytes) => channel.send(node, bytes)),
    broadcast: (payload) => withBytes("", payload, channel.broadcast)
  }
}
