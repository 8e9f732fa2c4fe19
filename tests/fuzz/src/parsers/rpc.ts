/** The heads of requests of `@gc/rpc`, and the calls of release 0.0.2 in both directions. */
import type { Call, Calls, OlderPort, Serving } from "@gc/core/unstable/Calls"
import * as Effect from "effect/Effect"
import type { FromClientEncoded, FromServerEncoded } from "effect/rpc/RpcMessage"
import * as Schema from "effect/Schema"
import * as fc from "fast-check"
import { deepStrictEqual } from "node:assert"
import {
  olderFormat,
  olderFrames,
  olderMessages,
  olderServer,
  rpcCodecs,
  rpcEnvelope,
  rpcSerialization,
  shapeValues
} from "../internals.ts"
import { parser, refused } from "../parser.ts"
import { bytes, few, hex, jsonWords, struct, tagged, text, u32, word } from "../values.ts"

const { kind, Refusal, Tally } = olderMessages

const headers = few(fc.tuple(word, text))
const heads = fc
  .tuple(
    struct({ client: u32, tag: word, headers, payload: bytes }),
    fc.option(struct({ traceId: hex(16), spanId: hex(8), sampled: fc.boolean() })),
    fc.constantFrom({}, { discard: true as const })
  )
  .map(([head, trace, discard]): rpcEnvelope.Request => ({ ...head, ...trace, ...discard }))

const instance = "0123456789abcdef".repeat(2)
const client = 7
const frames = olderFrames.makeFrames<never, FromClientEncoded | FromServerEncoded>()
const message = (of: number, body?: Uint8Array) => olderMessages.write(of, instance, client, body)
const frame = (value: object) => message(kind.frame, frames.encode(value as FromClientEncoded))

/** A message, and the events that it must cause. */
type Example = readonly [message: Uint8Array, ...events: ReadonlyArray<ReadonlyArray<unknown>>]

/** Reads each input between two valid messages, which it must not affect: a reader of frames has a state. */
const older = (
  name: string,
  values: fc.Arbitrary<Example>,
  makeReader: (onEvent: (...event: ReadonlyArray<unknown>) => void) => (message: Uint8Array) => string | void,
  [first, last]: readonly [Example, Example]
) =>
  parser<Example>({
    name,
    values,
    encode: ([encoded]) => encoded,
    decode: (input) => {
      const events: Array<ReadonlyArray<unknown>> = []
      const read = makeReader(
        (...event) => void events.push(event.map((each) => (each instanceof Uint8Array ? Buffer.from(each) : each)))
      )
      const eventsOf = (each: Uint8Array) => (read(each) === undefined ? events.splice(0) : (events.splice(0), refused))
      deepStrictEqual(eventsOf(first[0]), first.slice(1))
      const result = eventsOf(input)
      deepStrictEqual(eventsOf(last[0]), last.slice(1), "the next message is lost")
      return result
    },
    expected: ([, ...events]) => events,
    words: jsonWords
  })

const chunk = (requestId: number, values: Buffer): Example => [
  frame({ _tag: "Chunk", requestId, values }),
  ["part", requestId, values]
]
const encodeDefect = Schema.encodeUnknownSync(rpcSerialization.binary(Schema.Defect()))

const replies = fc.oneof(
  fc.tuple(u32, bytes).map((each) => chunk(...each)),
  tagged("Exit", { requestId: u32, exit: bytes }).map((exit): Example => [
    frame(exit),
    ["answer", exit.requestId, 0, exit.exit]
  ]),
  word.map((defect): Example => [
    frame({ _tag: "Defect", defect: encodeDefect(defect) }),
    ["answer", 1, 0, Buffer.from(rpcCodecs.encodeDefect(defect))]
  ]),
  fc
    .tuple(u32, fc.constantFrom("notServed", "busy"))
    .map((refusal): Example => [message(kind.refusal, Refusal.encode(refusal)), ["refusal", ...refusal]]),
  few(fc.tuple(u32, u32, fc.integer({ min: -1 }))).map((tally): Example => [
    message(kind.tally, Tally.encode(tally)),
    ["tally", tally.map(([, id, chunks]) => [id, chunks === -1 ? "ended" : chunks])]
  ]),
  fc.constant<Example>([message(kind.closed), ["refusal", 1, "stopped"]])
)

/** A caller that waits for the call 1. */
const makeCaller: Parameters<typeof older>[2] = (onEvent) => {
  const format = olderFormat.olderFormat("shop", instance, () => client)
  const named =
    (name: string) =>
    (...event: ReadonlyArray<unknown>) =>
      onEvent(name, ...event)
  return (input) =>
    format.read(input, {
      calls: new Map([[1, { number: 1 } as Call]]),
      onAnswer: named("answer"),
      onPart: named("part"),
      onRefusal: named("refusal"),
      onTally: named("tally"),
      onUnreadable: named("unreadable"),
      onGoodbye: named("goodbye")
    })
}

const request = (id: number | string, head: rpcEnvelope.Request): Example => [
  frame({ _tag: "Request", id, ...head }),
  ["request", client, head.tag, head.headers, head.payload, head.traceId]
]
const plain = { client, tag: "Add", headers: [], payload: Buffer.of(1) }
const sent = (encoded: Uint8Array) => ["sent", Buffer.from(encoded)]

const requests = fc.oneof(
  fc.tuple(fc.oneof(fc.integer({ min: 2 }), word), heads).map((each) => request(...each)),
  fc.constantFrom<Example>(
    [frame({ _tag: "Ack", requestId: 1 }), ["more"]],
    [
      frame({ _tag: "Interrupt", requestId: 1 }),
      sent(frame({ _tag: "Exit", requestId: 1, exit: shapeValues.bare(rpcCodecs.encodeDefect("interrupted")) }))
    ],
    [message(kind.closed), ["closed", client]]
  ),
  few(fc.nat(3)).map((ids): Example => [
    message(kind.tally, Tally.encode(ids.map((id) => [client, id, 0]))),
    sent(olderMessages.write(kind.tally, instance, 0, Tally.encode(ids.map((id) => [client, id, id === 1 ? 0 : -1]))))
  ])
)

/** A server whose port records what it sends. */
const makeServer: Parameters<typeof older>[2] = (onEvent) => {
  let listener: Parameters<OlderPort["listen"]>[0]
  const port = {
    listen: (given: typeof listener) => void (listener = given),
    send: (_node: string, encoded: Uint8Array) => onEvent("sent", encoded),
    waiting: () => 0
  }
  const calls = { openOlderPort: () => Effect.succeed(port), listen: () => Effect.void, instanceOf: () => instance }
  const serving = olderServer.serveOlder(
    calls as unknown as Calls,
    "shop",
    (call, each) => {
      call.onMore = () => onEvent("more")
      onEvent("request", each.client, each.tag, each.headers, each.payload, each.traceId)
    },
    (_node, closed) => onEvent("closed", closed)
  )
  Effect.runSync(Effect.scoped(Effect.orDie(serving)))({ acceptOlder: () => true } as unknown as Serving)
  return (input) => listener("a@rosa", input)
}

export const rpc = [
  parser<rpcEnvelope.Request>({
    name: "rpc-head",
    values: heads,
    encode: (each) => Buffer.concat([rpcEnvelope.writeHead(each.client, each), each.payload]),
    decode: (input) => {
      const read = rpcEnvelope.readRequest(input)
      deepStrictEqual(rpcEnvelope.readRequest(input), read, "the cache of the last head differs")
      return typeof read === "string" ? refused : read
    },
    // A tag that is no UTF-8 grows, and may no longer fit.
    expected: (each) => each,
    words: jsonWords
  }),
  older("older-requests", requests, makeServer, [request(1, plain), request("the last request", plain)]),
  older("older-replies", replies, makeCaller, [chunk(1, Buffer.of(1)), chunk(2, Buffer.of(2))])
]
