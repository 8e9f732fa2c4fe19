/**
 * Writes the published form of @gc/socket.io-adapter into dist/bundle. Many programs of socket.io are CommonJS, and Jest loads nothing else
 * from node_modules. The code is there once, as CommonJS, and ES modules import that.
 */
import { mkdirSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { rolldown } from "rolldown"
import { typesInOneFile } from "./types.mjs"

/** Builds the package in `folder`. The compiler has written the declarations. */
export const buildAdapterPackage = async ({ folder, manifest }) => {
  const target = join(folder, "dist", "bundle")
  rmSync(target, { recursive: true, force: true })
  mkdirSync(target, { recursive: true })
  const bundle = await rolldown({
    cwd: folder,
    input: { index: join(folder, "src", "index.ts") },
    external: Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies }),
    platform: "node",
    transform: { target: "es2026" },
    checks: { bundlerTimings: false },
    onLog: (level, log) => {
      if (level === "warn") throw new Error(log.message)
    }
  })
  const { output } = await bundle.write({
    dir: target,
    format: "cjs",
    entryFileNames: "[name].cjs",
    comments: { jsdoc: false }
  })
  await bundle.close()
  writeFileSync(join(target, "index.js"), `export { ${output[0].exports.join(", ")} } from "./index.cjs"\n`)
  const types = typesInOneFile({
    allowed: ["@gc/node", "socket.io-adapter"],
    dist: join(folder, "dist")
  })
  for (const [name, text] of Object.entries(types)) writeFileSync(join(target, name), text)
}
