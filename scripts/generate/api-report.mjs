/**
 * Writes the public API of each package to scripts/api: the declarations that its entry points export or use, in one file without comments.
 * `--check` compares instead. It needs a build.
 *
 * The unstable entries of core and the handle of a node may change in any release, and are left out.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs"
import { basename, dirname, join, posix } from "node:path"
import { root } from "../shared/bootstrap.mjs"
import { entryPoints, importsOf, isUnstable, packages, report } from "../shared/sources.mjs"

const check = process.argv.includes("--check")

const withoutComments = (text) =>
  text
    .replace(/("(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|`(?:[^`\\]|\\.)*`)|\/\*[\s\S]*?\*\/|\/\/[^\n]*/g, "$1")
    .split("\n")
    .map((line) => line.trimEnd())
    .filter((line) => line !== "")
    .join("\n")

/** The declaration files of the entry points. */
const entryFiles = (manifest) =>
  entryPoints(manifest)
    .filter(([entry]) => !isUnstable(entry))
    .map(([, target]) => target.replace(/\.js$/, ".d.ts"))

const reportOf = ({ folder, manifest }) => {
  const texts = new Map()
  const visit = (file) => {
    const path = posix.normalize(file)
    if (texts.has(path)) return
    const text = readFileSync(join(root, folder, path), "utf8")
    texts.set(path, withoutComments(text))
    for (const specifier of importsOf(text).concat(typeImports(text))) {
      if (specifier.startsWith(".") && !specifier.endsWith("/nodeHandle.ts")) {
        visit(posix.join(posix.dirname(path), specifier.replace(/\.(ts|js)$/, ".d.ts")))
      }
    }
  }
  for (const file of entryFiles(manifest)) visit(file)
  const sections = [...texts]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([path, text]) => {
      const name = path.replace(/^dist\//, "").replace(/\.d\.ts$/, "")
      return `// ---- ${manifest.name}: ${name}\n${text}\n`
    })
  return `// The API of ${manifest.name}. Made by "npm run generate"; a change of it needs a changeset.\n\n${sections.join("\n")}`
}

/** The modules of types that the compiler wrote as import("./x.ts").X */
const typeImports = (text) => [...text.matchAll(/\bimport\("(\.[^"]+)"\)/g)].map(([, specifier]) => specifier)

const libraries = packages().filter(({ manifest }) => entryPoints(manifest).length > 0)

const outcomes = libraries.map((one) => {
  const target = `scripts/api/${basename(one.folder)}.api.ts`
  if (!existsSync(join(root, one.folder, "dist"))) throw new Error(`${one.folder} is not built: run "npm run build"`)
  const current = reportOf(one)
  const path = join(root, target)
  const stored = existsSync(path) ? readFileSync(path, "utf8") : ""
  if (stored === current) return []
  if (check) return [`${target} differs from the build: run "npm run generate", and check "git diff ${target}"`]
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, current)
  process.stderr.write(`wrote ${target}\n`)
  return []
})

report(outcomes.flat(), `${outcomes.length} API reports are up to date.`)
