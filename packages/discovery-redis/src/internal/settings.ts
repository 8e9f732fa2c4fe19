import * as Discovery from "@gc/core/Discovery"
import * as Field from "@gc/core/Field"
import * as Config from "effect/Config"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Redacted from "effect/Redacted"
import type { Options } from "../Redis.ts"
import { options, type Settings } from "./options.ts"

const urlField = options.fields.url

/** The URL in `REDIS_URL`, or else that of the default port on this machine. */
const defaultUrl = Config.option(Config.Redacted("REDIS_URL")).pipe(
  Effect.mapError(({ message }) => Discovery.optionWrong("redis", message)),
  Effect.flatMap((url) =>
    Effect.mapError(Effect.fromResult(urlField.read(Option.getOrUndefined(url), "REDIS_URL")), (wrong) =>
      Discovery.optionWrong("redis", Field.sentence({ ...wrong, expected: urlField.expected }))
    )
  ),
  Effect.map((url) => url ?? Redacted.make("redis://127.0.0.1:6379"))
)

/** Reads the options, with their defaults. */
export const readSettings = Effect.fnUntraced(function* (
  given: Options
): Effect.fn.Return<Settings, Discovery.DiscoveryError> {
  const settings = yield* Discovery.readOptions("redis", options, given)
  return { ...settings, url: settings.url ?? (yield* defaultUrl) }
})
