/** The shapes of `@gc/rpc`: the stamps in front of a message, and the text of a shape together with a value. */
import * as Exit from "effect/Exit"
import * as Schema from "effect/Schema"
import * as fc from "fast-check"
import { createHash } from "node:crypto"
import { deflateRawSync } from "node:zlib"
import { rpcSerialization, shapeDescriptions, shapeExchange, shapeValues } from "../internals.ts"
import { accepted, parser, refused } from "../parser.ts"
import { fitsBinary, pairOf } from "../schemas/pairs.ts"
import { jsonWords } from "../values.ts"

/** Writes a message that defines a shape and uses it, as the protocol page describes it. */
const messageOf = (shape: string | Uint8Array, frame: Uint8Array): Buffer => {
  const deflated = deflateRawSync(shape)
  const id = createHash("sha256").update(deflated).digest().subarray(0, 8)
  const length = Buffer.alloc(4)
  length.writeUInt32BE(deflated.length)
  return Buffer.concat([Buffer.of(0, 2), id, length, deflated, Buffer.of(0, 1), id, frame])
}

/** This schema reads every value that JSON can represent. It has a symbol, so that shapes with symbols are compiled too. */
const { unwrap } = shapeValues.shapingOf(
  Schema.Union([Schema.Json, Schema.Struct({ _tag: Schema.tag("S"), s: Schema.Symbol })])
)

const read = (message: Uint8Array): unknown => {
  const frame = unwrap(new shapeExchange.Exchange().receive(message))
  return Exit.isSuccess(frame) ? frame.value : refused
}

const samples = fc
  .nat(9_999)
  .map((seed) => pairOf(seed).filter(fitsBinary))
  .filter((trials) => trials.length > 0)
  .map(([trial]) => ({
    shape: JSON.stringify(shapeDescriptions.describe(trial?.writer.schema ?? Schema.Never).types),
    frame: Schema.encodeSync(rpcSerialization.binary(trial?.writer.schema ?? Schema.Never))(trial?.values[0])
  }))

const kinds = "lazy union optional others struct array literal symbolLiteral null nested exit option".split(" ")

/** Compiling a shape allocates more than reading a message does. */
const baseAllocation = 16 << 20

export const shapes = [
  parser({
    name: "shape-stamps",
    values: samples,
    encode: ({ frame, shape }) => messageOf(shape, frame),
    decode: read,
    expected: () => accepted,
    baseAllocation
  }),
  // An edit of the compressed shape only changes its hash, so this row edits the text, and compresses it afterwards.
  parser({
    name: "shape-types",
    values: samples,
    encode: ({ frame, shape }) => Buffer.concat([Buffer.from(`${shape}\n`), frame]),
    decode: (input) => read(messageOf(input.subarray(0, input.indexOf("\n")), input.subarray(input.indexOf("\n") + 1))),
    expected: () => accepted,
    words: [
      ...jsonWords,
      ..."0123456789".split(""),
      ...kinds.flatMap((kind) => [`["${kind}",[0]],`, `["${kind}",[1],0],`])
    ],
    baseAllocation
  })
]
