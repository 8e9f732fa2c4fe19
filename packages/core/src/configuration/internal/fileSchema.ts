import type { DiscoveryPlugin, Plugins, ResolverPlugin, TransportPlugin } from "../../plugin/Plugin.ts"
import { entryOptions, fileOptions } from "../../cluster/internal/options/clusterOptions.ts"
import * as Field from "../../options/Field.ts"
import { fieldsInFile, objectOf } from "./fileForms.ts"

/**
 * The sections of the configuration file that configure plugins. Each has one entry per plugin, under the plugin's key.
 */
export const groups = ["transport", "discovery", "resolver"] as const

export type Group = (typeof groups)[number]

export type AnyPlugin = DiscoveryPlugin | TransportPlugin | ResolverPlugin

export const pluginsOf = (plugins: Plugins, group: Group): ReadonlyArray<AnyPlugin> => plugins[group] ?? []

/** Returns the options of a plugin's entry that gc reads itself, instead of passing them to the plugin. */
export const ownOptions = (group: Group): Field.Struct =>
  group === "transport" ? entryOptions : Field.struct({ package: entryOptions.fields.package })

export const groupDescriptions: Readonly<Record<Group, string>> = {
  transport: "The transports that the node uses, keyed by name. Each one opens its own listener. Default: tcp.",
  discovery:
    "The discoveries that the node uses, keyed by name. The node connects to the peers that any of them find. Default: none.",
  resolver:
    "How to find the address of a peer when only its name is known. You can set one resolver at most. Default: the host in the node name, with port 4370."
}

/** A path in the file, and the description of its value. */
export interface Place {
  readonly path: ReadonlyArray<string>
  readonly field: Field.Field
}

/**
 * Lists the top-level places in a configuration file: the cluster options, each plugin's entry, and gc's own keys in
 * it.
 */
export const placesOf = (plugins: Plugins): ReadonlyArray<Place> => [
  ...fieldsInFile(fileOptions).map(([name, field]) => ({ path: [name], field })),
  ...groups.flatMap((group) =>
    pluginsOf(plugins, group).flatMap(({ key, options }) => [
      { path: [group, key], field: objectOf(options) },
      ...fieldsInFile(ownOptions(group)).map(([name, field]) => ({ path: [group, key, name], field }))
    ])
  )
]
