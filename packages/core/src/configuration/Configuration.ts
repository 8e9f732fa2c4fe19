/**
 * Reads a node's configuration from a file and from environment variables.
 *
 * **When to use**
 *
 * Use this module in tools that print a configuration or start only parts of it. If you just want to join the cluster,
 * use `Cluster.layerFile` or `Cluster.layerEnvironment`.
 *
 * @since 0.1.0
 */
import type * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import type * as Option from "effect/Option"
import type { Options } from "../cluster/ClusterOptions.ts"
import type { ClusterError } from "../errors/ClusterError.ts"
import { Cluster } from "../cluster/internal/service.ts"
import type { ConfigurationError } from "../errors/ConfigurationError.ts"
import type { Discovery, DiscoveryError } from "../discovery/Discovery.ts"
import { join } from "./internal/joinConfigured.ts"
import { jsonSchemaOf } from "./internal/jsonSchema.ts"
import { namedIn } from "./internal/namedPlugins.ts"
import { readConfiguration } from "./internal/readConfiguration.ts"
import { referenceOf } from "./internal/reference.ts"
import { ownNode } from "../cluster/internal/node/ownNode.ts"
import type { Boot, Plugins } from "../plugin/Plugin.ts"
import type { SecurityMode, Transport } from "../transport/Transport.ts"

export * from "../errors/ConfigurationError.ts"

/**
 * Where to read a configuration from. Pass the path of a file, an object with the same keys as a file, or `undefined`
 * to use only environment variables.
 *
 * @category models
 * @since 0.1.0
 */
export type Input = string | object | undefined

/**
 * A transport that the configuration sets up. Its layer secures every connection with the mode in `security`.
 *
 * @category models
 * @since 0.1.0
 */
export interface ConfiguredTransport {
  readonly key: string
  readonly security: SecurityMode
  /** The options from this entry of the configuration, as decoded by the plugin. */
  readonly settings: unknown
  readonly layer: Layer.Layer<Transport, ConfigurationError>
}

/**
 * A discovery that the configuration sets up.
 *
 * @category models
 * @since 0.1.0
 */
export interface ConfiguredDiscovery {
  readonly key: string
  /** The options from this entry of the configuration, as decoded by the plugin. */
  readonly settings: unknown
  readonly layer: Layer.Layer<Discovery, DiscoveryError | ConfigurationError>
  /**
   * What the plugin is told about the configuration when it builds the layer.
   *
   * @since 0.2.0
   */
  readonly boot?: Boot | undefined
  /**
   * The `listens` field of its plugin.
   *
   * @since 0.9.0
   */
  readonly listens?: boolean | undefined
}

/**
 * The `NameResolver` that the configuration sets up.
 *
 * @category models
 * @since 0.1.0
 */
export interface ConfiguredResolver {
  readonly key: string
  /** The options from this entry of the configuration, as decoded by the plugin. */
  readonly settings: unknown
  readonly layer: Layer.Layer<never, DiscoveryError | ConfigurationError>
}

/**
 * A configuration that has been read and validated. Nothing is running yet: pass it to `layer` to join the cluster.
 *
 * @category models
 * @since 0.1.0
 */
export interface Configuration {
  /**
   * Where the configuration came from: the absolute path of the file, `"the configuration"` for an object, or
   * `"the environment"`.
   */
  readonly source: string
  /** The options to pass to `Cluster.make`. All paths in them are absolute. */
  readonly options: Options
  /** The node's transports. There is always at least one. */
  readonly transports: ReadonlyArray<ConfiguredTransport>
  /**
   * The node connects to the peers that any of these discoveries find. If the list is empty, it waits for other nodes
   * to connect to it.
   */
  readonly discoveries: ReadonlyArray<ConfiguredDiscovery>
  readonly resolver: ConfiguredResolver | undefined
  /**
   * Problems that don't stop the node from starting, each with its fix. Examples are a cookie in a file that other
   * users can read, or a `tls` option that has no effect.
   */
  readonly warnings: ReadonlyArray<string>
}

/**
 * A plugin that a configuration refers to.
 *
 * @category models
 * @since 0.1.0
 */
export interface NamedPlugin {
  readonly key: string
  /** The package to load the plugin from, if the configuration names one. */
  readonly package?: string | undefined
}

/**
 * All the plugins that a configuration refers to, by kind.
 *
 * @category models
 * @since 0.1.0
 */
export interface Named {
  readonly discovery: ReadonlyArray<NamedPlugin>
  /** If the configuration doesn't name a transport, this list contains `tcp`. */
  readonly transport: ReadonlyArray<NamedPlugin>
  readonly resolver: ReadonlyArray<NamedPlugin>
  /** `true` if nothing is configured at all. */
  readonly empty: boolean
}

/**
 * Describes one key of the configuration file, along with the environment variable that overrides it.
 *
 * @category models
 * @since 0.1.0
 */
export interface ReferenceRow {
  /** The full key, such as `discovery.dns.port`. */
  readonly key: string
  /** The name of the environment variable, such as `GC_DISCOVERY_DNS_PORT`. */
  readonly environment: string
  /** A description of the values that are accepted. */
  readonly expected: string
  /**
   * The default value as you would write it in the file. It is formatted as JSON, except that strings have no quotes.
   */
  readonly default: string | undefined
  readonly description: string
  readonly required: boolean
}

/**
 * Reads a configuration from a file or an object, and overrides it with environment variables. Returns `None` if
 * neither of them sets anything.
 *
 * **Details**
 *
 * - Environment variables are read through Effect's `ConfigProvider`, and `reference` lists their names. An empty
 *   variable is treated as unset.
 * - An object accepts the same values as a file. For example, a duration is a string or a number of milliseconds. Keys
 *   whose value is `undefined` are ignored, and relative paths are resolved against the working directory.
 * - The error lists every invalid option by its key or environment variable. It never reveals a secret.
 * - If you set `cookieFile`, the file must exist, contain a cookie and be readable only by its owner. Any problems that
 *   the transports find are reported in the same error.
 *
 * @category constructors
 * @since 0.1.0
 */
export const read = (given: Input, plugins: Plugins): Effect.Effect<Option.Option<Configuration>, ConfigurationError> =>
  readConfiguration(given, plugins)

/**
 * Lists the plugins that a configuration needs, so that you can load them before you call `read`. It looks at both the
 * file or object and the environment variables. For example, setting `GC_DISCOVERY_DNS_PORT` calls for the `dns`
 * plugin.
 *
 * @category constructors
 * @since 0.1.0
 */
export const named = (given: Input): Effect.Effect<Named, ConfigurationError> => namedIn(given)

/**
 * Creates a layer that joins the cluster, using a configuration that `read` has returned.
 *
 * @category layers
 * @since 0.1.0
 */
export const layer = (
  configuration: Configuration
): Layer.Layer<Cluster, ClusterError | DiscoveryError | ConfigurationError> =>
  Layer.effect(Cluster, ownNode(join(configuration)))

/**
 * Returns a JSON Schema (draft-07) for the configuration file, including the options of `plugins`. Editors can use it
 * for completion and validation.
 *
 * @category conversions
 * @since 0.1.0
 */
export const jsonSchema = (plugins: Plugins): Readonly<Record<string, unknown>> => jsonSchemaOf(plugins)

/**
 * Lists every key of the configuration file along with its environment variable. Use it to generate documentation.
 *
 * @category conversions
 * @since 0.1.0
 */
export const reference = (plugins: Plugins): ReadonlyArray<ReferenceRow> => referenceOf(plugins)
