/** Sends values through the codecs alone, which is a hundred times faster than with nodes. */
import * as Effect from "effect/Effect"
import * as Schema from "effect/Schema"
import { setImmediate } from "node:timers/promises"
import { messageCodec, rpcCodecs } from "../internals.ts"
import { mixedPairOf } from "./mixedUnions.ts"
import { grownPairOf, pairOf, type Trial } from "./pairs.ts"
import { type Arrival, arrivalOf, judge, noResults, type Results, show, strictVerdictOf } from "./verdicts.ts"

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

const codecs = { calls: throughCall, channels: throughChannel }

const tryMixedUnion = (results: Results, seed: number): void => {
  let strayRuns = 0
  for (const trial of mixedPairOf(seed, () => strayRuns++)) {
    for (const [name, through] of Object.entries(codecs)) {
      for (const value of trial.values) {
        const before = strayRuns
        const arrival = arrivalOf(() => through(trial, value))
        // A channel sends such a union as JSON, so it gets the usual verdict.
        const verdict = name === "calls" ? strictVerdictOf(arrival, [show(value)]) : undefined
        judge(results, `mixed union in ${name}`, trial, value, arrival, strayRuns > before ? "stray" : verdict)
      }
    }
  }
}

export const tryCodecs = async (firstSeed: number, pairs: number): Promise<Results> => {
  const results = noResults()
  for (let seed = firstSeed; seed < firstSeed + pairs; seed++) {
    // The translations of earlier pairs can only be collected between turns of the event loop.
    await setImmediate()
    tryMixedUnion(results, seed)
    const [edited, grown] = [pairOf(seed), grownPairOf(seed)]
    for (const [name, through] of Object.entries(codecs)) {
      const send = (trial: Trial, value: unknown): Arrival => arrivalOf(() => through(trial, value))
      for (const trial of edited) {
        for (const value of trial.values) judge(results, `codec of ${name}`, trial, value, send(trial, value))
      }
      for (const trial of grown) {
        for (const value of trial.values) {
          const arrival = send(trial, value)
          const unchanged = grown.map(({ writer }) => send({ ...trial, writer, reader: writer }, value))
          judge(results, `added field in ${name}`, trial, value, arrival, strictVerdictOf(arrival, unchanged))
        }
      }
    }
  }
  return results
}
