/**
 * Writes the JavaScript in the dist of a package: one file for each entry point, and chunks that several of them share in dist/internal.
 * Loading a file costs about as much as running its code, so fewer files load faster. The compiler writes the declarations.
 */
import { readdirSync, rmSync } from "node:fs"
import { dirname, isAbsolute, join, posix, resolve } from "node:path"
import { rolldown } from "rolldown"
import { entryPoints } from "../shared/sources.mjs"
import { markEager } from "./eager.mjs"
import { engineCheck } from "./engines.mjs"
import { markPure } from "./pure.mjs"

/** The module of the target of an entry, as a path in src without extension. */
const moduleOf = (target) => posix.relative("dist", target.replace(/\.js$/, ""))

/** Keeps the imports of other entry points in the barrel, so that bundlers can leave some of them out. */
const keepEntries = (entries) => ({
  name: "keep-entries",
  resolveId: (specifier, importer) => {
    if (importer === undefined || !entries.has(importer) || !specifier.startsWith(".")) return
    if (entries.get(importer) !== "index" || !entries.has(join(dirname(importer), specifier))) return
    return { id: specifier.replace(/\.ts$/, ".js"), external: true }
  }
})

/** The packages of which a node calls most functions before its first link is up. */
const eager = new Set(["@gc/core", "@gc/transport-tcp"])

/**
 * Puts a module and everything that it imports into one chunk. Rolldown would split them into dozens of files, one for each set of
 * entry points that shares some code, although every app loads them all.
 */
export const oneChunkFor = (file) => ({ groups: [{ name: "node", test: (id) => resolve(id) === file }] })

/** Bundles a package. `folder` is an absolute path. */
export const bundle = async ({ folder, manifest }) => {
  const [source, target] = ["src", "dist"].map((name) => join(folder, name))
  const names = entryPoints(manifest).map(([, file]) => moduleOf(file))
  const entries = new Map(names.map((name) => [join(source, `${name}.ts`), name]))
  const bundled = await rolldown({
    cwd: folder,
    input: Object.fromEntries([...entries].map(([file, name]) => [name, file])),
    external: (specifier) => !specifier.startsWith(".") && !isAbsolute(specifier),
    platform: "node",
    preserveEntrySignatures: "strict",
    transform: { target: "es2026" },
    plugins: [keepEntries(entries), markPure, eager.has(manifest.name) && markEager],
    // All warnings fail the build, but this one depends on the speed of the machine.
    checks: { bundlerTimings: false },
    onLog: (level, log) => {
      if (level !== "debug" && level !== "info") throw new Error(log.message)
    }
  })
  const old = readdirSync(target, { recursive: true }).filter((name) => /\.js(\.map)?$/.test(name))
  for (const name of old) rmSync(join(target, name))
  await bundled.write({
    dir: target,
    format: "esm",
    entryFileNames: "[name].js",
    chunkFileNames: "internal/[name].js",
    ...(manifest.name === "@gc/core" && { codeSplitting: oneChunkFor(join(source, "cluster", "Cluster.ts")) }),
    minifyInternalExports: false,
    banner: ({ isEntry }) => (isEntry && manifest.name === "@gc/core" ? engineCheck(manifest) : ""),
    comments: { jsdoc: false },
    sourcemap: true,
    // The sources are published, too.
    sourcemapExcludeSources: true
  })
  await bundled.close()
}
