import { readFileSync } from "node:fs"
import { join } from "node:path"
import { describe, expect, it } from "vitest"
import { root } from "../shared/bootstrap.mjs"
import { catalog, importsOf, isOneBuild, packages, sourceFiles } from "../shared/sources.mjs"

const read = (path) => readFileSync(join(root, path), "utf8")

const isEffect = (name) => /^(effect(\/|$)|@effect\/)/.test(name)

const modules = new Map()

/** Reads the marks in the comments of a module of effect. */
const marksOf = (specifier) => {
  if (!modules.has(specifier)) {
    const path = `node_modules/effect/src/${specifier.slice("effect/".length)}`
    const source = read(/\/[A-Z]\w*$/.test(path) ? `${path}.ts` : `${path}/index.ts`)
    const marked = source.matchAll(
      /^ \* @stability (?:unstable|experimental)\n(?: \*.*\n)*export (?:declare )?\w+ (\w+)/gm
    )
    modules.set(specifier, {
      isUnstable: /@stability (unstable|experimental)/.test(source.slice(0, source.indexOf("*/"))),
      unstableExports: Array.from(marked, ([, name]) => name)
    })
  }
  return modules.get(specifier)
}

/** The unstable modules of effect that a source file imports, and the unstable exports of stable ones that it uses. */
const unstableIn = (text) =>
  importsOf(text)
    .filter((specifier) => specifier.startsWith("effect/"))
    .flatMap((specifier) => {
      const { isUnstable, unstableExports } = marksOf(specifier)
      if (isUnstable) return [specifier]
      const [, namespace, names = ""] =
        new RegExp(`(?:\\* as (\\w+)|\\{([^}]*)\\}) from "${specifier}"`).exec(text) ?? []
      const used = new Set(text.match(new RegExp(`(?<=\\b${namespace}\\.)\\w+`, "g")) ?? names.match(/\w+/g))
      return unstableExports.filter((name) => used.has(name)).map((name) => `${specifier}.${name}`)
    })

/** Whether a range such as `~4.1.0 || ~4.2.1` ends with the minor version that the tests use. */
const endsWithTested = (range) => {
  const minor = catalog().effect.replace(/\d+$/, "")
  const parts = range.split(" || ")
  return parts.every((part) => part.startsWith("~")) && parts.at(-1).startsWith(`~${minor}`)
}

/** Core never loads this file itself, so what it uses counts for the packages that import its entry point. */
const lent = { file: "packages/core/src/safeguards/internal/transactions.ts", entry: "@gc/core/unstable/Transactions" }

const unstableOf = (file) => {
  if (file === lent.file) return []
  const text = read(file)
  return [...unstableIn(text), ...(importsOf(text).includes(lent.entry) ? unstableIn(read(lent.file)) : [])]
}

/** A package that is one build has its own effect inside. */
const libraries = packages().filter(({ manifest }) => !isOneBuild(manifest))

describe("the version range of the dependency on effect", () => {
  it.each(libraries)(
    "ends at the tested minor version if $folder uses an unstable part of Effect",
    ({ folder, manifest }) => {
      const unstable = new Set(sourceFiles(`${folder}/src`).flatMap(unstableOf))
      const ranges = Object.entries({ ...manifest.dependencies, ...manifest.peerDependencies })
      const wrong = ranges.filter(([name, range]) => isEffect(name) && unstable.size > 0 && !endsWithTested(range))
      expect(wrong, `${folder} uses ${[...unstable].join(", ")}: write ~ before each tested minor version`).toEqual([])
    }
  )

  it("can stay open for core, because only an entry point of its own imports the file that uses SQL", () => {
    const importers = sourceFiles("packages/core/src").filter((file) =>
      importsOf(read(file)).some((specifier) => /\/transactions\.ts$/i.test(specifier))
    )
    expect(importers).toEqual(["packages/core/src/unstable/Transactions.ts"])
  })

  it("is checked by a search that finds unstable modules and exports", () => {
    const text = [
      'import { Command } from "effect/cli"',
      'import { SqlClient } from "effect/sql/SqlClient"',
      'import * as Schema from "effect/Schema"',
      "Schema.Array(Schema.IpAddress)"
    ].join("\n")
    expect(new Set(unstableIn(text))).toEqual(
      new Set(["effect/cli", "effect/sql/SqlClient", "effect/Schema.IpAddress"])
    )
  })
})
