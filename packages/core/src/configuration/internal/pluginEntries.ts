import type { DiscoveryPlugin, Plugins, ResolverPlugin, TransportPlugin } from "../../plugin/Plugin.ts"
import type { SecurityMode } from "../../transport/Transport.ts"
import { unknownOption } from "../../options/internal/optionSentence.ts"
import { type Findings, kindOrMissing, maxProblems, unknownKey } from "./problems.ts"
import { type AnyPlugin, type Group, ownOptions } from "./fileSchema.ts"
import { isTree, type Tree } from "./fileSource.ts"
import { readStruct } from "./readFields.ts"

/** An entry, read with the options of its plugin. */
export interface Decoded<Plugin extends AnyPlugin = AnyPlugin> {
  readonly plugin: Plugin
  readonly settings: unknown
  readonly security: SecurityMode | undefined
}

const nouns: Readonly<Record<Group, string>> = {
  transport: "a transport",
  discovery: "a discovery",
  resolver: "a resolver"
}

/** Example entries for an error message, for apps that load their plugins on demand and so have none to list. */
const example: Readonly<Record<Group, string>> = {
  transport: '{ "tcp": {} }',
  discovery: '{ "epmd": {} }',
  resolver: '{ "epmd": {} }'
}

const anEntry = "an object of options, or {} to use the defaults"

/** Reads the plugin's part of an entry. If one of its checks throws, the error names the plugin. */
const readSettings = (group: Group, { key, options }: AnyPlugin, entry: Tree, findings: Findings) => {
  try {
    return readStruct(options, entry, [group, key], findings, Object.keys(ownOptions(group).fields))
  } catch (cause) {
    const rule = `the checks of the ${group}.${key} plugin's options must not throw`
    const hint = "a correct check can also fail if the plugin uses a different version of effect from your app"
    throw new Error(`${rule}; ${hint}, so give both the same version`, { cause })
  }
}

const decodeEntry = <Plugin extends AnyPlugin>(
  group: Group,
  plugin: Plugin,
  entry: unknown,
  findings: Findings
): Decoded<Plugin> | undefined => {
  const prefix = [group, plugin.key]
  if (!isTree(entry)) {
    findings.problems.push({ key: findings.locate(prefix), value: kindOrMissing(entry), expected: anEntry })
    return undefined
  }
  const own = readStruct(ownOptions(group), entry, prefix, findings, Object.keys(entry))
  const settings = readSettings(group, plugin, entry, findings)
  return own && settings && { plugin, settings, security: own["security"] as SecurityMode | undefined }
}

const noneOf = (group: Group, known: ReadonlyArray<string>): string =>
  known.length === 0 ? `${nouns[group]} that your app provides, but it provides none` : `one of ${known.join(", ")}`

const decodeGroup = <Plugin extends AnyPlugin>(
  tree: Tree,
  group: Group,
  plugins: ReadonlyArray<Plugin>,
  findings: Findings
): ReadonlyArray<Decoded<Plugin>> => {
  const { locate, problems } = findings
  const entries = tree[group]
  const known = plugins.map(({ key }) => key)
  const duplicate = known.find((key, index) => known.indexOf(key) !== index)
  if (duplicate !== undefined) {
    problems.push({
      key: `${group}.${duplicate}`,
      value: "used by two plugins",
      expected: "only one plugin with this key"
    })
  }
  if (entries === undefined) return []
  if (!isTree(entries)) {
    problems.push({
      key: locate([group]),
      value: kindOrMissing(entries),
      expected: `an object with entries${known.length === 0 ? ` such as ${example[group]}` : `: ${noneOf(group, known)}`}`
    })
    return []
  }
  return Object.entries(entries).flatMap(([key, entry]) => {
    const plugin = plugins.find((each) => each.key === key)
    if (plugin !== undefined) return decodeEntry(group, plugin, entry, findings) ?? []
    if (problems.length > maxProblems) return []
    const { expected } = unknownKey([group, key], known, locate)
    // The hint goes between the list of keys and the guess at a misspelling, if there is one.
    const hinted = expected.replace(/;|$/, ", or one that you add to your app's plugins$&")
    const missing = known.length === 0 ? noneOf(group, known) : hinted
    problems.push({ key: locate([group, key]).slice(0, 200), value: unknownOption, expected: missing })
    return []
  })
}

/** The transport of a configuration without one: `tcp`, or the only transport of the program. */
const defaultTransport = (plugins: ReadonlyArray<TransportPlugin>): TransportPlugin | undefined =>
  plugins.find(({ key }) => key === "tcp") ?? (plugins.length === 1 ? plugins[0] : undefined)

const transportsOf = (
  tree: Tree,
  plugins: ReadonlyArray<TransportPlugin>,
  findings: Findings
): ReadonlyArray<Decoded<TransportPlugin>> => {
  const { transport } = tree
  const named = transport !== undefined && !(isTree(transport) && Object.keys(transport).length === 0)
  if (named) return decodeGroup(tree, "transport", plugins, findings)
  const plugin = defaultTransport(plugins)
  if (plugin !== undefined) {
    const decoded = decodeEntry("transport", plugin, {}, findings)
    return decoded === undefined ? [] : [decoded]
  }
  const known = plugins.map(({ key }) => key)
  findings.problems.push({
    key: findings.locate(["transport"]),
    value: "missing",
    expected: noneOf("transport", known)
  })
  return []
}

const resolverOf = (tree: Tree, plugins: ReadonlyArray<ResolverPlugin>, findings: Findings) => {
  const decoded = decodeGroup(tree, "resolver", plugins, findings)
  if (decoded.length > 1) {
    const keys = decoded.map(({ plugin }) => plugin.key).join(", ")
    findings.problems.push({ key: findings.locate(["resolver"]), value: keys, expected: "only one entry" })
  }
  return decoded
}

/** Decodes all entries with the options of their plugins. */
export const decodeEntries = (
  tree: Tree,
  plugins: Plugins,
  findings: Findings
): {
  readonly transport: ReadonlyArray<Decoded<TransportPlugin>>
  readonly discovery: ReadonlyArray<Decoded<DiscoveryPlugin>>
  readonly resolver: ReadonlyArray<Decoded<ResolverPlugin>>
} => ({
  transport: transportsOf(tree, plugins.transport ?? [], findings),
  discovery: decodeGroup(tree, "discovery", plugins.discovery ?? [], findings),
  resolver: resolverOf(tree, plugins.resolver ?? [], findings)
})
