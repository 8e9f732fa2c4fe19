/** Measures the size of each entry point in a bundle without effect, minified and compressed with brotli. */
import { readFileSync, writeFileSync } from "node:fs"
import { createRequire } from "node:module"
import { join } from "node:path"
import { brotliCompressSync } from "node:zlib"
import { root } from "../bootstrap.mjs"

const limitsFile = join(root, "scripts", "tools", "release", "sizes.json")
const readLimits = () => JSON.parse(readFileSync(limitsFile, "utf8"))

/** The limit for a size: 10 % more, rounded up. */
const limitFor = (bytes) => Math.ceil((bytes * 1.1) / 256) * 256

/** The files that contribute most to a bundle, with their bytes before compression. */
const largestParts = ({ outputs }) =>
  Object.entries(Object.values(outputs)[0].inputs)
    .sort(([, one], [, other]) => other.bytesInOutput - one.bytesInOutput)
    .slice(0, 5)
    .map(([file, { bytesInOutput }]) => `${file.replace(/^.*node_modules\//, "")} ${bytesInOutput}`)

/** Returns `{ entry, bytes, limit, parts }` for each entry point. `limit` is `undefined` if scripts/tools/release/sizes.json has none. */
export const measureSizes = async ({ folder, entries, tools, external }) => {
  const { build } = createRequire(join(tools, "package.json"))("esbuild")
  const limits = readLimits()
  const measured = []
  for (const { entry, from } of entries) {
    const { metafile, outputFiles } = await build({
      stdin: { contents: `export * from ${JSON.stringify(from)}`, resolveDir: folder },
      bundle: true,
      minify: true,
      format: "esm",
      platform: "node",
      target: "node22",
      write: false,
      metafile: true,
      logLevel: "silent",
      external: ["effect", ...external]
    })
    const bytes = brotliCompressSync(outputFiles[0].contents).length
    measured.push({ entry, bytes, limit: limits[entry], parts: largestParts(metafile) })
  }
  return measured
}

export const sizeProblems = (sizes) => [
  ...sizes
    .filter(({ limit }) => limit === undefined)
    .map(
      ({ entry }) =>
        `${entry} has no limit in scripts/tools/release/sizes.json: "npm run release:check -- --write-sizes" adds it`
    ),
  ...sizes
    .filter(({ bytes, limit }) => bytes > limit)
    .map(
      ({ bytes, entry, limit, parts }) =>
        `${entry} has ${bytes} bytes, more than its limit ${limit}: remove code or texts that it does not need; ` +
        `CONTRIBUTING.md says when a limit may rise (largest files before compression: ${parts.join(", ")})`
    ),
  ...Object.keys(readLimits())
    .filter((entry) => !sizes.some((one) => one.entry === entry))
    .map((entry) => `scripts/tools/release/sizes.json has a limit for ${entry}, which no package exports: remove it`)
]

/** Adds the limits of new entry points, and lowers those with more room than they need. It never raises one. */
export const writeLimits = (sizes) => {
  const limits = sizes.map(({ bytes, entry, limit = Infinity }) => [entry, Math.min(limit, limitFor(bytes))])
  writeFileSync(limitsFile, `${JSON.stringify(Object.fromEntries(limits), undefined, 2)}\n`)
}
