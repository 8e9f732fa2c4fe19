import { existsSync, readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { root, workspaceFolders } from "./bootstrap.mjs"

const isSource = (name) => /\.(ts|mts|mjs)$/.test(name)

/** The source files in a folder, as paths from the root of the repository. */
export const sourceFiles = (folder) => {
  if (!existsSync(join(root, folder))) return []
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`
    if (entry.isDirectory()) return entry.name === "node_modules" ? [] : sourceFiles(path)
    return isSource(entry.name) ? [path] : []
  })
}

export const readManifest = (folder) => JSON.parse(readFileSync(join(root, folder, "package.json"), "utf8"))

/** The catalog of pnpm-workspace.yaml: the version or range of each shared dependency. */
export const catalog = () => {
  const [, entries] = /^catalog:\n((?: +.*\n)+)/m.exec(readFileSync(join(root, "pnpm-workspace.yaml"), "utf8"))
  return Object.fromEntries(
    [...entries.matchAll(/^ +"?([^\s":]+)"?: (\S+)$/gm)].map(([, name, range]) => [name, range])
  )
}

/** The published packages, each with its folder and manifest. */
export const packages = () =>
  workspaceFolders(["packages"])
    .map((folder) => ({ folder, manifest: readManifest(folder) }))
    .filter(({ manifest }) => manifest.private !== true)

/** Whether a package is published as one build with its dependencies inside. Those in its manifest stay outside. */
export const isOneBuild = ({ publishConfig }) => typeof publishConfig?.exports?.["."] === "object"

/**
 * The entry points of a published package, as pairs of entry and target, the JavaScript beside the declarations of the compiler. A program
 * has none.
 */
export const entryPoints = (manifest) => {
  const targets = isOneBuild(manifest)
    ? Object.entries(manifest.exports).map(([entry, file]) => [
        entry,
        file?.replace(/^\.\/src\/(.*)\.ts$/, "./dist/$1.js")
      ])
    : Object.entries(manifest.publishConfig.exports)
  return targets.filter(([, target]) => typeof target === "string" && target.endsWith(".js"))
}

const importForms = [
  /^(?:import|export)\b[^"'`;]*?\bfrom\s+"([^"]+)"/gm,
  /^import\s+"([^"]+)"/gm,
  /^(?!\s*(?:\*|\/\/)).*?\bimport(?:\.meta\.resolve)?\(\s*"([^"]+)"/gm
]

/** The specifiers of all imports in a formatted source file, except those in comments. */
export const importsOf = (text) => [
  ...new Set(importForms.flatMap((form) => [...text.matchAll(form)].map(([, specifier]) => specifier)))
]

/** Prints the problems and sets the exit code, or prints `ok` if there are none. */
export const report = (problems, ok) => {
  for (const problem of problems) process.stderr.write(`  ${problem}\n`)
  if (problems.length === 0) process.stderr.write(`${ok}\n`)
  else process.exitCode = 1
}

/** Whether an entry point is outside the promise of compatibility, so that it can change in any release. */
export const isUnstable = (entry) => entry === "./protocol" || entry.startsWith("./unstable/")
