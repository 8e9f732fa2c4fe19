import * as Schema from "effect/Schema"
import type * as SchemaAST from "effect/SchemaAST"
import type { DiscoveryPlugin, Plugins, ResolverPlugin, TransportPlugin } from "../../plugin/Plugin.ts"
import { entryOptions, fileOptions } from "../../cluster/internal/options/clusterOptions.ts"
import { aCookie, parseCookieText } from "../../cluster/internal/options/cookieText.ts"
import { expectedAnnotation, secretAnnotation, text, trimmed } from "../../options/internal/optionSchemas.ts"
import { schemaOf } from "../../options/internal/describedSchema.ts"
import { fieldsOf } from "./schemaFacts.ts"

/** Whether a string is a valid cookie. */
const isCookie = (text: string): boolean => parseCookieText(text).ok

const cookieText = (description: string) =>
  Schema.RedactedFromValue(
    Schema.String.check(Schema.makeFilter(isCookie)).annotate({
      description,
      [expectedAnnotation]: aCookie,
      [secretAnnotation]: true
    })
  )

/** The options that are written differently in a configuration file than in code. */
const fileForms = {
  cookie: Schema.Union([
    cookieText("A single cookie that all nodes share."),
    Schema.Array(
      Schema.Struct({
        label: text({
          description: "A label that identifies the cookie. Use the same label on all nodes.",
          expected: "1 to 64 printable ASCII characters"
        }),
        cookie: cookieText("The cookie that the label stands for.")
      })
    )
  ]),
  metadata: Schema.Record(Schema.String, trimmed(Schema.String))
}

/** The schema of the cluster options in the file. */
export const optionsSchema = schemaOf(fileOptions, fileForms)

/** The schema of the options that gc itself reads from a plugin's entry, such as `package`. */
export const entrySchema = schemaOf(entryOptions)

/**
 * The sections of the configuration file that configure plugins. Each has one entry per plugin, under the plugin's key.
 */
export const groups = ["transport", "discovery", "resolver"] as const

export type Group = (typeof groups)[number]

export type AnyPlugin = DiscoveryPlugin | TransportPlugin | ResolverPlugin

export const pluginsOf = (plugins: Plugins, group: Group): ReadonlyArray<AnyPlugin> => plugins[group] ?? []

/** Returns the keys of a plugin's entry that gc reads itself, instead of passing them to the plugin. */
export const entryKeys = (group: Group): ReadonlyArray<string> =>
  group === "transport" ? ["package", "security"] : ["package"]

export const groupDescriptions: Readonly<Record<Group, string>> = {
  transport: "The transports that the node uses, keyed by name. Each one opens its own listener. Default: tcp.",
  discovery:
    "The discoveries that the node uses, keyed by name. The node connects to the peers that any of them find. Default: none.",
  resolver:
    "How to find the address of a peer when only its name is known. You can set one resolver at most. Default: the host in the node name, with port 4370."
}

/** A path in the file, and the schema of its value. */
export interface Place {
  readonly path: ReadonlyArray<string>
  readonly ast: SchemaAST.AST
}

/**
 * Lists the top-level places in a configuration file: the cluster options, each plugin's entry, and gc's own keys in
 * it.
 */
export const placesOf = (plugins: Plugins): ReadonlyArray<Place> => [
  ...fieldsOf(optionsSchema.ast).map(({ name, type }) => ({ path: [name], ast: type })),
  ...groups.flatMap((group) =>
    pluginsOf(plugins, group).flatMap(({ key, schema }) => [
      { path: [group, key], ast: schema.ast },
      ...fieldsOf(entrySchema.ast)
        .filter(({ name }) => entryKeys(group).includes(name))
        .map(({ name, type }) => ({ path: [group, key, name], ast: type }))
    ])
  )
]
