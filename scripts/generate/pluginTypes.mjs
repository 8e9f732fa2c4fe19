/** Copies core's types for discoveries without Effect into `@gc/node`, whose types must not import core. */
import { parse } from "../reference/syntax.mjs"

const namesByFile = {
  "discovery/internal/registryTypes.ts": ["RegistryEntry", "OwnEntry"],
  "discovery/internal/pluginTypes.ts": [
    "RegistryOption",
    "RegistryClient",
    "RegistryPlugin",
    "ListPlugin",
    "ListEntry"
  ],
  "plugin/Plugin.ts": ["Finding", "DoctorContext"]
}

const region = /^(\/\/ From scripts\/generate\/pluginTypes\.mjs, written by "npm run generate"\n)[\s\S]*/m

/** Returns an interface with the first paragraph of its comment and its `@since`. The other paragraphs refer to core's API. */
const copyOf = ({ declarationOf, textOf }, name) => {
  const declaration = declarationOf(name)
  if (declaration === undefined) throw new Error(`core's interface ${name} has moved`)
  const before = textOf({ start: 0, end: declaration.start })
  const comment = before.slice(before.lastIndexOf("/**"))
  const [summary] = comment.split("\n *\n")
  const [since] = /@since .*/.exec(comment)
  return `${summary}\n *\n * ${since}\n */\nexport ${textOf(declaration)}\n`
}

/** Replaces the end of `Plugin.ts` of `@gc/node`, from its marker on. */
export const withPluginTypes = (text) => {
  if (!region.test(text)) throw new Error("it has no marker for the types of plugins")
  const copies = Object.entries(namesByFile).flatMap(([file, names]) => {
    const module = parse(`packages/core/src/${file}`)
    return names.map((name) => copyOf(module, name))
  })
  return text.replace(region, (_, marker) => [marker, ...copies].join("\n"))
}
