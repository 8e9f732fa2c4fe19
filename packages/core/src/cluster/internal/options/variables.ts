import * as ConfigProvider from "effect/ConfigProvider"
import * as Effect from "effect/Effect"
import { trimText } from "../../../options/internal/freeText.ts"

/** Reads a variable from Effect's `ConfigProvider`. Returns `undefined` if it is missing or empty, with or without quotes. */
export const readVariable = (name: string): Effect.Effect<string | undefined, ConfigProvider.SourceError> =>
  Effect.gen(function* () {
    const provider = yield* ConfigProvider.ConfigProvider
    const node = yield* provider.load([name])
    return node?.value === undefined || trimText(node.value) === "" ? undefined : node.value
  })
