/**
 * The messages of calls in the release 0.0.2 (GC/1 section 11.3). Each begins with `kind u8 · instance of the caller 16 · client u32`,
 * in both directions. The rest is its body.
 */
import * as Option from "effect/Option"
import * as Schema from "effect/Schema"

/** The channels of a served name. */
export const channelsOf = (served: string) => ({ requests: `rpc/${served}`, replies: `rpc/${served}/replies` })

export const kind = {
  /** One frame of `effect/rpc`, as `RpcSerialization.layerSchemaBinary` writes it. */
  frame: 0,
  /** {@link Tally}: a caller lists the calls that it waits for, and the server replies with their states. */
  tally: 1,
  /**
   * A message without a body, which says that a client has closed, or that a server has stopped and
   * ended all its calls.
   */
  closed: 2,
  /** {@link Refusal}, from a server: no handler received a request. */
  refusal: 3
} as const

const clientAt = 17
const headLength = clientAt + 4

/** A decoded message. Its body shares memory with the received bytes. */
export interface Message {
  readonly kind: number
  readonly instance: string
  readonly client: number
  readonly body: Uint8Array
}

export const write = (of: number, instance: string, client: number, body?: Uint8Array): Uint8Array => {
  const bytes = Buffer.alloc(headLength + (body?.length ?? 0))
  bytes[0] = of
  bytes.write(instance, 1, "hex")
  bytes.writeUInt32BE(client, clientAt)
  if (body !== undefined) bytes.set(body, headLength)
  return bytes
}

/** Reads a message, or returns why it cannot. */
export const read = (message: Uint8Array): Message | string => {
  const bytes = Buffer.from(message.buffer, message.byteOffset, message.length)
  const of = bytes[0] as number
  if (bytes.length < headLength || of > kind.refusal) {
    return `received an unknown or incomplete message (kind ${of}, ${bytes.length} bytes)`
  }
  const instance = bytes.toString("hex", 1, clientAt)
  return { kind: of, instance, client: bytes.readUInt32BE(clientAt), body: message.subarray(headLength) }
}

const jsonOf = <S extends Schema.Codec<unknown, unknown>>(schema: S) => ({
  encode: (value: S["Type"]): Uint8Array => Buffer.from(JSON.stringify(value)),
  decode: (body: Uint8Array): S["Type"] | undefined =>
    Option.getOrUndefined(Schema.decodeUnknownOption(Schema.fromJsonString(schema))(Buffer.from(body).toString()))
})

const RequestId = Schema.Union([Schema.String, Schema.Number])

/**
 * A list of calls that the two sides compare to detect lost messages. Each entry has the client,
 * the request ID and a count: the acknowledgements that the caller has sent, the chunks that the
 * server has sent, or -1 if the server does not know the call.
 */
export const Tally = jsonOf(Schema.Array(Schema.Tuple([Schema.Int, RequestId, Schema.Int])))

/** The id of a request that no handler received, and the reason. */
export const Refusal = jsonOf(Schema.Tuple([RequestId, Schema.Literals(["notServed", "busy"])]))

export const malformed = "its JSON is malformed"
