/** The types of the discoveries that are written without Effect, which `Discovery` exports. */
import type * as Redacted from "effect/Redacted"
import type { OwnEntry, RegistryEntry, RegistryOptions } from "./registryTypes.ts"

/**
 * Describes an option of a `RegistryPlugin`. The option is required unless you set `default` or `otherwise`.
 *
 * @category models
 * @since 0.1.0
 */
export interface RegistryOption {
  /**
   * A `secret` is a string that gc never prints, and removes from the errors that you throw. An `integer` can't be negative, and
   * a `flag` is a boolean. A `text` is passed on unchanged, so a relative path in it starts at the working directory.
   *
   * gc also recognises a secret that is percent-encoded in a URL. It can't recognise other encodings, such as base64, so keep
   * those out of your errors.
   */
  readonly type: "text" | "secret" | "integer" | "flag"
  /** A sentence for the user's editor and for `gcluster config reference`. */
  readonly description: string
  /** The value to use if the option is left out. A secret can't have one. */
  readonly default?: string | number | boolean | undefined
  /** Makes the option optional without a default, and says what happens if it is left out. */
  readonly otherwise?: string | undefined
}

/**
 * The operations on a registry, which may return promises. Each `signal` aborts when gc stops waiting, so pass it to your requests.
 *
 * @category models
 * @since 0.1.0
 */
export interface RegistryClient {
  /**
   * Writes the entry so that it expires after one lease. If the entry was missing, resolve with `"created"`, which tells
   * gc that the registry may have lost other entries too.
   */
  announce(self: OwnEntry, context: { readonly signal: AbortSignal }): unknown
  /** Deletes the entry. */
  withdraw(self: OwnEntry, context: { readonly signal: AbortSignal }): unknown
  /**
   * Returns all entries of the cluster that haven't expired, including that of your own node, or throws. You may stop
   * reading after `limit` entries, because gc rejects a list of that length.
   */
  list(
    cluster: string,
    context: { readonly signal: AbortSignal; readonly limit: number }
  ): PromiseLike<ReadonlyArray<RegistryEntry>> | ReadonlyArray<RegistryEntry>
  /** Closes your connections after the node has been withdrawn. gc waits up to 1 second for it. */
  close?(): unknown
}

/**
 * A discovery in which each node lists itself, such as one for etcd. You write three operations, and gc takes care of renewals,
 * timeouts and retries. Pass it in the `plugins` option, and configure it under `discovery.<key>`.
 *
 * It is written with plain values and promises, so that its package needs no dependencies. Use it with
 * `layerRegistry`. `Cluster.layerFile`, `Cluster.layerEnvironment`, `gcluster` and `@gc/node` accept it as it is. If one of its
 * properties is wrong, gc rejects it with an error that names the property.
 *
 * **Details**
 *
 * - gc announces the node, renews its entry and covers for lost data as {@link registry} describes. It writes nothing for tools
 *   such as `gcluster doctor`, which only want to read the list.
 * - If a function throws, takes longer than `timeout` or returns something unexpected, gc logs that and tries again. A failed
 *   lookup leaves the last good list in place. An error such as "fetch failed" hides the real reason in its `cause`, so gc logs the
 *   innermost cause too.
 * - `announce` doesn't have to store the `name`. Unless it returns `"created"`, it returns `"renewed"` or nothing.
 * - `list` doesn't have to validate its entries. gc ignores invalid ones, such as a server that has no address yet, and warns once.
 *   In a registry, it also ignores an address without a protocol. The lookup of a `ListPlugin` fails if all its entries are invalid.
 * - gc connects to new peers, and forgets a peer once several lookups in a row have left it out.
 * - When the node leaves, gc gives an announcement in progress 1 second to finish before it calls `withdraw`, because that request
 *   could otherwise list the node again. After 2 seconds in all, it gives up, and the entry expires with its lease.
 *
 * **In `gcluster`**
 *
 * - `gcluster` loads the export called `plugin`. Without a configuration file, a variable such as `GC_DISCOVERY_ETCD_PACKAGE` tells
 *   it which package to load.
 * - `gcluster doctor` also calls the export `examine`, with the options that `open` receives, or `layer` in a plugin that is written
 *   with Effect. To keep those checks out of your users' bundles, export `examine` from a second entry point called `./doctor`.
 * - If `examine` throws or takes more than a minute, the doctor reports it as skipped. Secret options are removed from whatever
 *   the doctor prints.
 *
 * @category models
 * @since 0.1.0
 */
export interface RegistryPlugin<Settings = never> {
  readonly kind: "discovery"
  /** The name under which users configure the discovery, as in `discovery.<key>`. */
  readonly key: string
  /** Always `2`. This is the version of the interface. */
  readonly plain: 2
  /** Your own options. gc adds `lease`, `interval` and `timeout`. */
  readonly options: Readonly<Record<string, RegistryOption>>
  /**
   * Runs once for each node, and must not wait for the server. It receives your options with their defaults, secrets as
   * strings, and `lease` in milliseconds.
   */
  open(settings: Settings & { readonly lease: number }): RegistryClient
}

/**
 * A discovery that only reads a list, such as the machines of a cloud account. It has the form of a `RegistryPlugin`,
 * and works in the same places.
 *
 * @category models
 * @since 0.2.0
 */
export interface ListPlugin<Settings = never> extends Pick<RegistryPlugin, "kind" | "key" | "plain"> {
  /** Says that nodes don't list themselves, so each of them has to listen on the port that the list names. */
  readonly announces: false
  /**
   * Whether the discovery collects what the nodes send from time to time, so that its first list is incomplete. `gcluster` then
   * keeps reading its lookups. Default: `false`.
   *
   * @since 0.9.0
   */
  readonly listens?: boolean | undefined
  /** Your own options. gc adds `interval` and `timeout`. */
  readonly options: Readonly<Record<string, RegistryOption>>
  /**
   * Runs once for each node, and must not wait for the server. It receives your options with their defaults, and secrets
   * as strings. `list` returns all nodes of the cluster, or throws. Its `signal` aborts when gc stops waiting.
   */
  open(settings: Settings): {
    // Without these two, TypeScript would merge a `RegistryClient` into this type where a function accepts both, and the
    // parameters of a registry that is written inside that call would lose their types.
    /** A list doesn't need this function, and gc never calls it. */
    readonly announce?: RegistryClient["announce"]
    /** A list doesn't need this function, and gc never calls it. */
    readonly withdraw?: RegistryClient["withdraw"]
    list(
      cluster: string,
      context: { readonly signal: AbortSignal; readonly limit: number }
    ): PromiseLike<ReadonlyArray<ListEntry>> | ReadonlyArray<ListEntry>
    /** Closes your connections when the node leaves. gc waits up to 1 second for it. */
    close?(): unknown
  }
}

/**
 * A node in the list of a `ListPlugin`.
 *
 * @category models
 * @since 0.2.0
 */
export interface ListEntry {
  /** The node's name, such as `"b@web-2"`. Leave it out unless you know it, because gc learns it when it connects. */
  readonly name?: string | undefined
  /** Up to 8 addresses of one node, such as `"10.0.0.7:4370"` or `"wss://web-2:443"`. */
  readonly addresses: ReadonlyArray<string>
}

/**
 * The options that `layerRegistry` accepts for a plugin's description of its options. If `Announces` is `false`, as it
 * is for a `ListPlugin`, there is no `lease`.
 *
 * @category models
 * @since 0.1.0
 */
export type RegistryPluginOptions<
  Described extends RegistryPlugin["options"],
  Announces = unknown
> = string extends keyof Described
  ? Readonly<Record<string, unknown>>
  : Pick<RegistryOptions<never>, "interval" | "timeout" | ([Announces] extends [false] ? never : "lease")> & {
      readonly [K in keyof Described]?:
        | { text: string; secret: Redacted.Redacted; integer: number; flag: boolean }[Described[K]["type"]]
        | undefined
    }
