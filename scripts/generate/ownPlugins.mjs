/** The discoveries, transports and resolvers of gc. "npm run generate" copies this list into the packages that load them by key. */
import { packages } from "../shared/sources.mjs"

/** The keys of each kind, in the order in which the schema and the error messages list them. */
const keys = {
  discovery: ["static", "dns", "gossip", "epmd", "postgres", "redis"],
  transport: ["tcp", "ws"],
  resolver: ["epmd"]
}

/** A resolver is a second export of the discovery with the same key. */
const importOf = (kind, key) =>
  kind === "resolver"
    ? `(await import("@gc/discovery-${key}")).resolverPlugin`
    : `(await import("@gc/${kind}-${key}")).plugin`

/** For each file that contains the list, how it writes the keys of one kind. */
const forms = {
  "packages/cli/src/internal/plugins.ts": (kind) => JSON.stringify(keys[kind]),
  "packages/node/src/internal/plugins.ts": (kind) =>
    `{\n${keys[kind].map((key) => `${key}: async () => ${importOf(kind, key)}`).join(",\n")}\n}`
}

export const filesWithOwnPlugins = Object.keys(forms)

const region = /^( *\/\/ From scripts\/generate\/ownPlugins\.mjs, written by "npm run generate"\n)[\s\S]*?^\}/m

/** Rewrites the list in one of those files. Fails if the list lacks a package of the workspace. */
export const withOwnPlugins = (text, target) => {
  for (const { manifest } of packages()) {
    const [, kind, key] = /^@gc\/(discovery|transport)-(.+)$/.exec(manifest.name) ?? []
    if (kind !== undefined && !keys[kind].includes(key))
      throw new Error(`add ${manifest.name} to scripts/generate/ownPlugins.mjs`)
  }
  if (!region.test(text)) throw new Error("the comment that marks the list of plugins is missing")
  const members = Object.keys(keys).map((kind) => `${kind}: ${forms[target](kind)}`)
  return text.replace(region, (_, marker) => `${marker}${members.join(",\n")}\n}`)
}
