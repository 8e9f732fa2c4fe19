/**
 * Lets users set up your discovery or transport package from a configuration file.
 *
 * **Details**
 *
 * Given the entry `{ "discovery": { "redis": { "url": "…" } } }`, gc looks for the plugin whose key is `redis`. It
 * validates the entry against that plugin's options, and passes the result to the plugin's `layer`.
 *
 * Apps pass their plugins to `Cluster.layerFile`. `gcluster` loads them by itself: it imports `@gc/discovery-redis`, or
 * the package that the entry names under `"package"`, and uses its `plugin` and `resolverPlugin` exports.
 *
 * @since 0.1.0
 */
import type * as Effect from "effect/Effect"
import type * as Layer from "effect/Layer"
import type * as Redacted from "effect/Redacted"
import type { ConfigurationError, Problem } from "../errors/ConfigurationError.ts"
import {
  type Discovery,
  type DiscoveryError,
  layerRegistry,
  type ListPlugin,
  type RegistryPlugin
} from "../discovery/Discovery.ts"
import type { StructOf } from "../options/Field.ts"
import { expectKnown } from "../errors/internal/knownOptions.ts"
import { isList, listOptionsOf, problemOf, registryOptionsOf } from "../discovery/internal/registryPluginOptions.ts"
import type { SecurityMode, Transport } from "../transport/Transport.ts"

export * from "../errors/ConfigurationError.ts"

/**
 * Reads the files that a configuration refers to. A path that starts with `~/` is in the home directory. A relative
 * path is resolved against the configuration file, or against the working directory if there is no file.
 *
 * @category models
 * @since 0.1.0
 */
export interface Files {
  readonly resolve: (path: string) => string
  /** Reads a regular file of up to 1 MiB. `key` is the name of the option to blame if that fails. */
  readonly read: (key: string, path: string) => Effect.Effect<Uint8Array, ConfigurationError>
  /** Reads a file that contains a secret. It fails if other users are allowed to read the file. */
  readonly readSecret: (key: string, path: string) => Effect.Effect<Redacted.Redacted<Uint8Array>, ConfigurationError>
}

/**
 * Tells a plugin about the configuration that its layer is being built for.
 *
 * @category models
 * @since 0.1.0
 */
export interface Boot {
  /** The full key of the plugin's entry, such as `"discovery.redis"`. Use it in error messages. */
  readonly path: string
  /** The path of the configuration file, or `"the environment"`. Use it in error messages. */
  readonly source: string
  readonly files: Files
}

/**
 * The errors and warnings that a plugin's `check` has found. Use full keys in them, such as `"transport.tcp.tls"`.
 *
 * @category models
 * @since 0.1.0
 */
export interface Checked {
  readonly problems: ReadonlyArray<Problem>
  readonly warnings: ReadonlyArray<string>
}

/**
 * A plugin that makes a discovery available in configuration files.
 *
 * @category models
 * @since 0.1.0
 */
export interface DiscoveryPlugin<out Settings = unknown> {
  readonly kind: "discovery"
  /** The key of the plugin's entry in the file. No other discovery in the app may use the same key. */
  readonly key: string
  /** The options of the entry, not including the keys that gc reads itself. */
  readonly options: StructOf<Settings>
  /**
   * Whether the discovery collects what the nodes send from time to time, so that its first list is incomplete. `gcluster` then
   * keeps reading its lookups. Default: `false`.
   *
   * @since 0.9.0
   */
  readonly listens?: boolean | undefined
  /**
   * Builds the layer from the decoded entry. It is declared as a method so that plugins with different settings can
   * share a list.
   */
  layer(settings: unknown, boot: Boot): Layer.Layer<Discovery, DiscoveryError | ConfigurationError>
}

/**
 * The result of one check in `gcluster doctor`. To offer checks, export a function `examine(settings, context)` from
 * your discovery's package, and return a list of findings from it. You can also return a promise or an effect.
 *
 * @category models
 * @since 0.2.0
 */
export interface Finding {
  /** The name of the check. Default: the key of your discovery. */
  readonly step?: string | undefined
  /** What you have checked, such as the address of a server. */
  readonly about: string
  /** Only use `"failed"` if the node can't work, because it makes `gcluster doctor` exit with code 1. */
  readonly status: "ok" | "warning" | "failed" | "skipped"
  /** A code for scripts, such as `"token_expired"`. Leave it out if nothing is wrong. */
  readonly reason?: string | undefined
  /** What you have found. */
  readonly detail: string
  /** How to fix the problem. */
  readonly remedy?: string | undefined
  /**
   * The name of a source whose lookup is expected to fail until a node has started. If the code of that failure is this
   * finding's `reason`, the doctor repeats this finding instead of reporting a failure.
   */
  readonly excuses?: string | undefined
}

/**
 * The second argument that `gcluster doctor` passes to the `examine` function of a discovery.
 *
 * @category models
 * @since 0.2.0
 */
export interface DoctorContext {
  readonly cluster: string
  /** The name of the node, if the configuration sets one. */
  readonly node: string | undefined
  /** Resolves a path from your options against the folder of the configuration file. */
  readonly resolvePath: (path: string) => string
  /** Aborts when the doctor stops waiting, so pass it to your requests. */
  readonly signal: AbortSignal
}

/**
 * A plugin that makes a transport available in configuration files. gc reads the entry's `security` option itself, and
 * passes it to the transport in `LinkSecurity`.
 *
 * @category models
 * @since 0.1.0
 */
export interface TransportPlugin<out Settings = unknown> {
  readonly kind: "transport"
  readonly key: string
  readonly options: StructOf<Settings>
  layer(settings: unknown, boot: Boot): Layer.Layer<Transport, ConfigurationError>
  /**
   * Checks the things that option descriptions can't, such as whether files exist and whether the security mode has
   * everything that it needs. It must not start anything.
   */
  check?(settings: unknown, boot: Boot, security: SecurityMode): Effect.Effect<Checked>
}

/**
 * A plugin that makes a `NameResolver` available in configuration files.
 *
 * @category models
 * @since 0.1.0
 */
export interface ResolverPlugin<out Settings = unknown> {
  readonly kind: "resolver"
  readonly key: string
  readonly options: StructOf<Settings>
  layer(settings: unknown, boot: Boot): Layer.Layer<never, DiscoveryError | ConfigurationError>
}

/**
 * The plugins that a configuration is allowed to use, by kind.
 *
 * @category models
 * @since 0.1.0
 */
export interface Plugins {
  readonly discovery?: ReadonlyArray<DiscoveryPlugin> | undefined
  readonly transport?: ReadonlyArray<TransportPlugin> | undefined
  readonly resolver?: ReadonlyArray<ResolverPlugin> | undefined
}

/**
 * `Plugins`, whose discoveries may also be written without Effect.
 *
 * @category models
 * @since 0.2.0
 */
export interface AnyPlugins extends Omit<Plugins, "discovery"> {
  readonly discovery?: ReadonlyArray<DiscoveryPlugin | RegistryPlugin | ListPlugin> | undefined
}

/**
 * Creates a plugin for a discovery. Export it from your package as `plugin`.
 *
 * **Example** (`{ "discovery": { "redis": { "url": "redis://web-1" } } }`)
 *
 * ```ts
 * const options = Field.struct({ url: Field.text({ description: "The URL of the server.", expected: "redis://host" }) })
 *
 * export const plugin = Plugin.discovery({ key: "redis", options, layer })
 * ```
 *
 * @category constructors
 * @since 0.1.0
 */
export const discovery = <Settings>(plugin: {
  readonly key: string
  readonly options: StructOf<Settings>
  readonly listens?: boolean | undefined
  readonly layer: (settings: Settings, boot: Boot) => Layer.Layer<Discovery, DiscoveryError | ConfigurationError>
}): DiscoveryPlugin<Settings> => {
  expectKnown(plugin, ["key", "options", "listens", "layer"])
  const { listens, options } = plugin
  return {
    kind: "discovery",
    key: plugin.key,
    options,
    ...(listens !== undefined && { listens }),
    layer: (settings, boot) => plugin.layer(settings as Settings, boot)
  }
}

/**
 * Converts a registry or a list that is written without Effect to a `DiscoveryPlugin`, as `Configuration` needs it.
 * `Cluster.layerFile` does this for you. If the plugin is malformed, it throws a `TypeError` that names the wrong field.
 *
 * @category constructors
 * @since 0.1.0
 */
export const registry = (plugin: RegistryPlugin | ListPlugin): DiscoveryPlugin => {
  const problem = problemOf(plugin, "plugin")
  if (problem !== undefined) throw new TypeError(problem)
  return discovery({
    key: plugin.key,
    options: isList(plugin) ? listOptionsOf(plugin) : registryOptionsOf(plugin),
    listens: isList(plugin) ? plugin.listens : undefined,
    layer: (settings) => layerRegistry(plugin, settings)
  })
}

/**
 * Creates a plugin for a transport. Export it from your package as `plugin`.
 *
 * @category constructors
 * @since 0.1.0
 */
export const transport = <Settings>(plugin: {
  readonly key: string
  readonly options: StructOf<Settings>
  readonly layer: (settings: Settings, boot: Boot) => Layer.Layer<Transport, ConfigurationError>
  readonly check?: ((settings: Settings, boot: Boot, security: SecurityMode) => Effect.Effect<Checked>) | undefined
}): TransportPlugin<Settings> => {
  expectKnown(plugin, ["key", "options", "layer", "check"])
  const { check, key, layer, options } = plugin
  return {
    kind: "transport",
    key,
    options,
    layer: (settings, boot) => layer(settings as Settings, boot),
    ...(check !== undefined && { check: (settings, boot, security) => check(settings as Settings, boot, security) })
  }
}

/**
 * Creates a plugin for a `NameResolver`. Export it from your package as `resolverPlugin`.
 *
 * @category constructors
 * @since 0.1.0
 */
export const resolver = <Settings>(plugin: {
  readonly key: string
  readonly options: StructOf<Settings>
  readonly layer: (settings: Settings, boot: Boot) => Layer.Layer<never, DiscoveryError | ConfigurationError>
}): ResolverPlugin<Settings> => {
  expectKnown(plugin, ["key", "options", "layer"])
  const { options } = plugin
  return {
    kind: "resolver",
    key: plugin.key,
    options,
    layer: (settings, boot) => plugin.layer(settings as Settings, boot)
  }
}
