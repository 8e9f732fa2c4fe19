/**
 * Reads configuration files and environment variables in the same way as a node, so that you can test the `plugin` that
 * your package exports.
 *
 * **Details**
 *
 * Every node needs a transport. If your `plugins` don't include one, these functions add a placeholder that can't
 * connect.
 *
 * @since 0.1.0
 */
import * as Configuration from "@gc/core/Configuration"
import type { Discovery, DiscoveryError } from "@gc/core/Discovery"
import * as Field from "@gc/core/Field"
import * as Plugin from "@gc/core/Plugin"
import { Transport } from "@gc/core/Transport"
import * as ConfigProvider from "effect/ConfigProvider"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Option from "effect/Option"
import type * as Scope from "effect/Scope"
import { readText, writeTemporary } from "./internal/files.ts"

const transport = [
  Plugin.transport({
    key: "none",
    options: Field.struct({}),
    layer: () => Layer.effect(Transport, Effect.die("this placeholder transport cannot connect to anything"))
  })
]

/**
 * Writes the given content to a temporary configuration file, and reads it back. `cluster` defaults to `"test"`. The
 * file is deleted when the scope closes.
 *
 * **Example** (The settings of an entry)
 *
 * ```ts
 * const { discoveries } = yield* TestConfiguration.fromFile({ discovery: [plugin] }, { discovery: { redis: {} } })
 * ```
 *
 * @category constructors
 * @since 0.1.0
 */
export const fromFile = Effect.fnUntraced(function* (
  plugins: Plugin.Plugins,
  content: object
): Effect.fn.Return<Configuration.Configuration, Plugin.ConfigurationError, Scope.Scope> {
  const path = yield* writeTemporary("gc.json", JSON.stringify({ cluster: "test", ...content }))
  return Option.getOrThrow(yield* Configuration.read(path, { transport, ...plugins }))
})

/**
 * Reads a configuration from the given environment variables, ignoring the real environment. `GC_CLUSTER` defaults to
 * `"test"`.
 *
 * @category constructors
 * @since 0.1.0
 */
export const fromEnvironment = (
  plugins: Plugin.Plugins,
  env: Readonly<Record<string, string>>
): Effect.Effect<Configuration.Configuration, Plugin.ConfigurationError> =>
  Configuration.read(undefined, { transport, ...plugins }).pipe(
    Effect.map(Option.getOrThrow),
    Effect.provide(ConfigProvider.layer(ConfigProvider.fromEnv({ env: { GC_CLUSTER: "test", ...env } })))
  )

/**
 * Returns the layer for the discovery in a configuration. Throws unless the configuration contains exactly one
 * discovery.
 *
 * @category accessors
 * @since 0.1.0
 */
export const discovery = ({
  discoveries
}: Configuration.Configuration): Layer.Layer<Discovery, DiscoveryError | Plugin.ConfigurationError> => {
  const [only] = discoveries
  if (only === undefined || discoveries.length > 1) {
    throw new Error(`expected exactly one configured discovery, but found ${discoveries.length}`)
  }
  return only.layer
}

/**
 * Returns the problems with a configuration that you expect to be invalid. You get one line for each invalid value,
 * such as `discovery.redis.lease is 7: expected a time`, or the error's message if something else went wrong. The
 * effect fails if the configuration turns out to be valid.
 *
 * @category accessors
 * @since 0.1.0
 */
export const problems = <A, R>(
  read: Effect.Effect<A, Plugin.ConfigurationError, R>
): Effect.Effect<ReadonlyArray<string>, A, R> =>
  Effect.map(Effect.flip(read), ({ reason }) =>
    reason._tag === "ValuesInvalid"
      ? reason.problems.map(({ expected, key, value }) => `${key} is ${value}: expected ${expected}`)
      : [reason.message]
  )

/**
 * Returns the first JSON code block in a document such as your README, so that you can test the example. Throws if
 * there is no such block, or if it isn't valid JSON.
 *
 * @category accessors
 * @since 0.1.0
 */
export const sample = (document: URL): object => {
  const [, json] = /^```json\n(.*?)^```$/ms.exec(readText(document)) ?? []
  if (json === undefined) throw new Error(`${document.href} contains no JSON code block`)
  return JSON.parse(json)
}
