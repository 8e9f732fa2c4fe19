import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import type * as Schema from "effect/Schema"
import { copyOfError, muteStreams, type Oversize } from "./foreign.ts"
import { jsonCodec } from "./jsonCodec.ts"
import { jsonWithin } from "./jsonLoss.ts"
import { tooDeep } from "./nesting.ts"

/** Stands for a value that does not match the schema of this node. */
export class Mismatch {
  readonly detail: string

  constructor(problem: unknown) {
    const { message, name } = copyOfError(problem, 1)
    this.detail =
      name === "AsyncFiberError" ? "the schema must be synchronous" : (tooDeep(problem) ?? message.slice(0, 500))
  }
}

/** Converts values from and to JSON with a synchronous schema, as presences and topics do. Nothing here throws. */
export interface JsonValues<A> {
  readonly stringify: (value: A, limit: number) => string | Mismatch | Oversize
  readonly decode: (parsed: unknown) => A | Mismatch
  readonly parse: (text: string) => A | Mismatch
}

const attempt = <A>(run: () => Exit.Exit<A, unknown>): A | Mismatch => {
  try {
    const exit = run()
    return Exit.isSuccess(exit) ? exit.value : new Mismatch(Cause.squash(exit.cause))
  } catch (problem) {
    return new Mismatch(problem)
  }
}

export const jsonValues = <A, I>(schema: Schema.Codec<A, I>): JsonValues<A> => {
  const codec = jsonCodec(schema)
  const toJson = (value: A) => Effect.runSyncExit(codec.encode(value))
  const fromParsed = (parsed: unknown) => Effect.runSyncExit(codec.decode(parsed))
  return {
    // `Schema.fromJsonString` would start a fiber for each value.
    stringify: (value, limit) => {
      const text = attempt(() =>
        Exit.map(toJson(value), (json) => jsonWithin(json, limit) ?? new Mismatch("JSON cannot represent it"))
      )
      if (typeof text !== "string") muteStreams(value)
      return text
    },
    decode: (parsed) => attempt(() => fromParsed(parsed)),
    parse: (text) => attempt(() => fromParsed(JSON.parse(text)))
  }
}
