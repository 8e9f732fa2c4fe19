/** The heads of requests of `@gc/rpc`. */
import * as fc from "fast-check"
import { deepStrictEqual } from "node:assert"
import { rpcEnvelope } from "../internals.ts"
import { parser, refused } from "../parser.ts"
import { bytes, few, hex, jsonWords, struct, text, u32, word } from "../values.ts"

const headers = few(fc.tuple(word, text))
const heads = fc
  .tuple(
    struct({ client: u32, tag: word, headers, payload: bytes }),
    fc.option(struct({ traceId: hex(16), spanId: hex(8), sampled: fc.boolean() })),
    fc.constantFrom({}, { discard: true as const })
  )
  .map(([head, trace, discard]): rpcEnvelope.Request => ({ ...head, ...trace, ...discard }))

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
  })
]
