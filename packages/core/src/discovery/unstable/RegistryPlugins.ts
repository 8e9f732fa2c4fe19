/**
 * Recognises and checks the plugins that are written without Effect, for the packages that load plugins. Only gc's own
 * packages may use this module.
 *
 * @since 0.1.0
 */
import * as Result from "effect/Result"
import type { RegistryPlugin } from "../Discovery.ts"
import { pluginCalls } from "../internal/pluginCalls.ts"
import { registryOptionsOf } from "../internal/registryPluginOptions.ts"

export {
  /**
   * Names the first field of a `RegistryPlugin` that is wrong, or returns `undefined`.
   *
   * @category guards
   * @since 0.1.0
   */
  problemOf
} from "../internal/registryPluginOptions.ts"

/**
 * Checks whether a value is meant to be a `RegistryPlugin`. It may still have problems.
 *
 * @category guards
 * @since 0.1.0
 */
export const isRegistry = (value: unknown): value is RegistryPlugin =>
  typeof value === "object" && value !== null && "plain" in value

/**
 * Prepares the valid options of any plugin for its `examine` function. A plugin without Effect gets its own options as
 * `open` does, and any other gets them as `layer` does. `quote` removes their secrets from a text.
 *
 * @category conversions
 * @since 0.2.0
 */
export const settingsFor = (
  plugin: unknown,
  settings: unknown
): { readonly values: unknown; readonly quote: (text: string) => string } => {
  if (!isRegistry(plugin)) return { values: settings, quote: pluginCalls(Object(settings)).quote }
  const { interval: _, lease: __, timeout: ___, ...own } = Result.getOrThrow(registryOptionsOf(plugin).read(settings))
  const { quote, revealed } = pluginCalls(own)
  return { values: revealed, quote }
}
