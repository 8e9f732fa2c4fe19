import * as Cause from "effect/Cause"
import * as Exit from "effect/Exit"
import * as Schema from "effect/Schema"
import { isKey, maxKeyLength, measure, type Value } from "../../protocol/presence/entries.ts"

/** Stands for a value that does not match the schema of this node. Programs do not see its entry. */
export class Mismatch {
  readonly detail: string

  constructor(problem: unknown) {
    const text = Cause.isAsyncFiberError(problem)
      ? "the schema must be synchronous"
      : (problem as Error | null)?.message
    this.detail = String(text ?? problem).slice(0, 500)
  }
}

/** Converts the values of a presence from and to JSON. */
export interface ValueCodec<A> {
  /** Returns a value as all members will read it, or the reason why the entry is invalid. */
  readonly encode: (key: string, value: A) => Value<A> | string
  readonly decode: (parsed: unknown) => A | Mismatch
}

const attempt = <A>(run: () => Exit.Exit<A, unknown>): A | Mismatch => {
  try {
    const exit = run()
    return Exit.isSuccess(exit) ? exit.value : new Mismatch(Cause.squash(exit.cause))
  } catch (problem) {
    return new Mismatch(problem)
  }
}

export const valueCodec = <A, I>(schema: Schema.Codec<A, I>): ValueCodec<A> => {
  const codec = Schema.toCodecJson(schema)
  const toJson = Schema.encodeUnknownExit(Schema.fromJsonString(codec))
  const fromParsed = Schema.decodeUnknownExit(codec)
  const decode = (parsed: unknown) => attempt(() => fromParsed(parsed))
  const refuse = ({ detail }: Mismatch) => `the value does not match the schema: ${detail}`
  return {
    decode,
    encode: (key, given) => {
      if (!isKey(key)) return `the key must be a string of 1 to ${maxKeyLength} characters`
      const json = attempt(() => toJson(given))
      if (json instanceof Mismatch) return refuse(json)
      const value = decode(JSON.parse(json))
      return value instanceof Mismatch ? refuse(value) : measure(key, json, value)
    }
  }
}
