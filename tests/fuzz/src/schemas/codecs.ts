/** Sends values through the codecs alone, which is a hundred times faster than with nodes. */
import * as Effect from "effect/Effect"
import * as Schema from "effect/Schema"
import { messageCodec, rpcCodecs } from "../internals.ts"
import { fitsBinary, pairOf, type Trial } from "./pairs.ts"
import { arrivalOf, hasInfinity, judge, noResults, type Results } from "./verdicts.ts"

const throughCall = ({ reader, writer }: Trial, value: unknown): unknown =>
  Schema.decodeUnknownSync(rpcCodecs.codecFor(reader.schema))(
    Schema.encodeSync(rpcCodecs.codecFor(writer.schema))(value)
  )

const throughChannel = ({ reader, writer }: Trial, value: unknown): unknown => {
  const [sending, reading] = [messageCodec.messageCodec(writer.schema), messageCodec.messageCodec(reader.schema)]
  const encoded = sending.encode === undefined ? value : Effect.runSync(sending.encode(value))
  const bytes = (sending.layout === reading.layout ? sending.compact(encoded) : undefined) ?? sending.json(encoded)
  if (!(bytes instanceof Uint8Array)) throw bytes
  return Effect.runSync(reading.decode(bytes))
}

export const tryCodecs = (firstSeed: number, pairs: number): Results => {
  const results = noResults()
  for (let seed = firstSeed; seed < firstSeed + pairs; seed++) {
    for (const trial of pairOf(seed)) {
      for (const value of trial.values) {
        if (fitsBinary(trial))
          judge(
            results,
            "codec of calls",
            trial,
            value,
            arrivalOf(() => throughCall(trial, value))
          )
        if (!hasInfinity(value))
          judge(
            results,
            "codec of channels",
            trial,
            value,
            arrivalOf(() => throughChannel(trial, value))
          )
      }
    }
  }
  return results
}
