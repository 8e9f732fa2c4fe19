/** Recognises and checks the plugins that are written without Effect, for the packages that load plugins. */
import * as Result from "effect/Result"
import type { RegistryPlugin } from "./pluginTypes.ts"
import { pluginCalls } from "./pluginCalls.ts"
import { registryOptionsOf } from "./registryPluginOptions.ts"

export { problemOf } from "./registryPluginOptions.ts"

/** Checks whether a value is meant to be a `RegistryPlugin`. It may still have problems. */
export const isRegistry = (value: unknown): value is RegistryPlugin =>
  typeof value === "object" && value !== null && "plain" in value

/**
 * Prepares the valid options of any plugin for its `examine` function. A plugin without Effect gets its own options as
 * `open` does, and any other gets them as `layer` does. `quote` removes their secrets from a text.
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
