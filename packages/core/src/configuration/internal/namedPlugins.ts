import * as Effect from "effect/Effect"
import type { Input, Named, NamedPlugin } from "../Configuration.ts"
import type { ConfigurationError } from "../../errors/ConfigurationError.ts"
import { entryOptions } from "../../cluster/internal/options/clusterOptions.ts"
import * as Field from "../../options/Field.ts"
import { trimText } from "../../options/internal/freeText.ts"
import {
  constantCase,
  environmentName,
  environmentNames,
  isForeign,
  readEnvironment,
  variablesOf
} from "./environment.ts"
import { objectOf } from "./fileForms.ts"
import { type Group, groups } from "./fileSchema.ts"
import { isTree, overlay, readSource, type Tree } from "./fileSource.ts"

/**
 * Returns the plugin keys that environment variables refer to, such as `dns` for `GC_DISCOVERY_DNS_PORT`. A key of
 * several words, such as `my-registry`, is only recognised if it is also in the file.
 */
const keysIn = (names: ReadonlyArray<string>, group: Group, inFile: ReadonlyArray<string>): ReadonlyArray<string> => {
  const prefix = `GC_${group.toUpperCase()}_`
  return names
    .filter((name) => name.startsWith(prefix) && !isForeign(name))
    .map((name) => {
      const rest = name.slice(prefix.length)
      const longest = inFile
        .filter((key) => rest === constantCase(key) || rest.startsWith(`${constantCase(key)}_`))
        .toSorted((one, other) => other.length - one.length)[0]
      return longest ?? rest.split("_")[0]?.toLowerCase() ?? ""
    })
    .filter((key) => key !== "")
}

const anyEntry = objectOf(Field.struct({}))

const namedPlugin = (key: string, entry: unknown): NamedPlugin => {
  const from = isTree(entry) ? entry["package"] : undefined
  return typeof from === "string" && trimText(from) !== "" ? { key, package: trimText(from) } : { key }
}

/** Lists the plugins that a configuration needs, before any is loaded. */
export const namedIn = Effect.fnUntraced(function* (given: Input): Effect.fn.Return<Named, ConfigurationError> {
  const source = yield* readSource(given)
  const names = yield* environmentNames
  const keys = (tree: Tree, group: Group): ReadonlyArray<string> => {
    const entries = tree[group]
    const inFile = isTree(entries) ? Object.keys(entries) : []
    return [...new Set([...inFile, ...keysIn(names, group, inFile)])]
  }
  const entries = groups.flatMap((group) => keys(source.tree, group).map((key) => ({ group, key })))
  const packages = entries.flatMap(({ group, key }) => [
    { name: environmentName([group, key]), path: [group, key], field: anyEntry },
    {
      name: `${environmentName([group, key])}_PACKAGE`,
      path: [group, key, "package"],
      field: entryOptions.fields.package
    }
  ])
  const environment = yield* readEnvironment([...variablesOf({}), ...packages])
  const { tree } = overlay(source.tree, environment)
  const of = (group: Group): ReadonlyArray<NamedPlugin> =>
    keys(source.tree, group).map((key) => namedPlugin(key, isTree(tree[group]) ? tree[group][key] : undefined))
  const transport = of("transport")
  const empty =
    source.whyEmpty !== undefined &&
    entries.length === 0 &&
    source.problems.length === 0 &&
    environment.problems.length === 0 &&
    Object.keys(tree).every((key) => key === "$schema")
  return {
    discovery: of("discovery"),
    transport: transport.length === 0 && !empty ? [{ key: "tcp" }] : transport,
    resolver: of("resolver"),
    empty
  }
})
