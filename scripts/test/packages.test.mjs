import { readFileSync } from "node:fs"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { describe, expect, it } from "vitest"
import { reference } from "../../packages/core/src/configuration/Configuration.ts"
import { root } from "../shared/bootstrap.mjs"
import { isOneBuild, packages, readManifest } from "../shared/sources.mjs"

const read = (file) => readFileSync(join(root, file), "utf8")

/** The plugins of all packages. */
const plugins = (
  await Promise.all(
    packages()
      .filter(({ folder }) => /\/(?:discovery|transport)-/.test(folder))
      .map(async ({ folder }) => {
        const { plugin, resolverPlugin } = await import(pathToFileURL(join(root, folder, "src/index.ts")).href)
        return [plugin, resolverPlugin].filter((each) => each !== undefined)
      })
  )
).flat()

/** The keys in the tables of a page, and in the sentence below one. The marker above a table names the entry that contains them. */
const keysIn = (page) =>
  [...page.matchAll(/^<!-- keys: (?:(\w+\.\w+)|\w+) -->$(.*?)^<!-- \/keys -->$/gms)].flatMap(([, entry, section]) => {
    return [...section.matchAll(/(?<=^\| |^These keys .*)`([\w.$]+)`/gm)].map(([, key]) =>
      entry === undefined ? key : `${entry}.${key}`
    )
  })

describe("the reference of the configuration", () => {
  it("lists exactly the keys that a configuration file accepts", () => {
    const of = (kind) => plugins.filter((plugin) => plugin.kind === kind)
    const rows = reference({ discovery: of("discovery"), transport: of("transport"), resolver: of("resolver") })
    const isEntry = /^(?:transport|discovery|resolver)\.\w+$/
    const ofEveryEntry = /^(?:transport|discovery|resolver)\.\w+\.(package|security)$/
    const keys = rows.map(({ key }) => key.replace(ofEveryEntry, "$1")).filter((key) => !isEntry.test(key))
    expect(keys.length).toBeGreaterThan(80)
    expect(new Set(keysIn(read("docs/reference/configuration.md")))).toEqual(new Set(keys))
  })
})

describe.each(packages())("the README of $folder", ({ folder }) => {
  /** The README is also on the page of the npm registry, where relative links do not work. */
  it("has no relative links", () => {
    const links = [...read(join(folder, "README.md")).matchAll(/\]\(([^)\s]+)\)/g)].map(([, target]) => target)
    expect(links.filter((target) => !/^(https:|#)/.test(target))).toEqual([])
  })
})

describe.each(packages())("the package in $folder", ({ manifest }) => {
  it("depends on ranges, so that users get fixes of its dependencies without a release", () => {
    // The check of the manifests decides which packages need the exact version of these.
    const exact = ["@gc/core", "@gc/node", "@gc/rpc", "@gc/ui"]
    const all = Object.entries({ ...manifest.dependencies, ...manifest.peerDependencies })
    const ranges = all.filter(([name]) => !exact.includes(name)).map(([, range]) => range)
    expect(ranges.filter((range) => !/^([~^]|\*$)/.test(range))).toEqual([])
  })
})

describe.each(packages().filter(({ manifest }) => isOneBuild(manifest)))("the package in $folder", ({ manifest }) => {
  /** TypeScript 5 with `module: commonjs` ignores `exports`. */
  it("also has its entry point for CommonJS in main and types", () => {
    const { exports, main, types } = manifest.publishConfig
    expect({ default: main, types }).toEqual(exports["."].require)
  })
})

/** npm refuses to install a package beside another version of its peer, and an app may have effect 3. */
it("@gc/node accepts apps with any version of effect, and without it", () => {
  const { peerDependencies, peerDependenciesMeta } = readManifest("packages/node")
  expect(peerDependencies.effect).toBe("*")
  expect(Object.keys(peerDependencies).filter((name) => !peerDependenciesMeta[name].optional)).toEqual([])
})

/** Its types extend `EventEmitter`. Yarn installs no peers, and a narrower range would add a second copy to the app's own. */
it("@gc/node depends on any version of Node's types", () => {
  expect(readManifest("packages/node").dependencies["@types/node"]).toBe("*")
})
