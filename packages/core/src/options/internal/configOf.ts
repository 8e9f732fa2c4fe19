import * as Config from "effect/Config"
import * as Record from "effect/Record"
import { wrapped } from "./optionKeys.ts"

const unwrap = (given: unknown): Config.Config<unknown> => {
  if (Config.isConfig(given)) return given
  if (wrapped(given, "options") !== undefined) return Config.succeed(given)
  return Config.all(Record.map(given as Readonly<Record<string, unknown>>, unwrap))
}

/**
 * Combines the options of a `layerConfig` into one `Config`. `Config.unwrap` would turn a promise or a `Redacted` into an empty
 * object. This function keeps them, so that the check of the options rejects them.
 */
export const configOf = <A>(options: Config.Wrap<A>): Config.Config<A> => unwrap(options) as Config.Config<A>
