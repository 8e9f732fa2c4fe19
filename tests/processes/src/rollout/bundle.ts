import { releasedFolder, unpackReleased } from "@gc/harness/lastRelease"
import { join, normalize } from "node:path"
import { fileURLToPath } from "node:url"
import { rolldown } from "rolldown"
import type { Build } from "./history.ts"

/** Processes that do so little spend more on optimising their code than they gain from it. */
export const noOptimiser = ["--no-opt", "--no-maglev"] as const

const ownPackages = fileURLToPath(new URL("../../../../packages/", import.meta.url))

/**
 * Bundles the program of a node into a folder, with the packages of a build, and returns its path. A bundle starts several times
 * faster than the sources do.
 */
export const bundle = async (program: URL, folder: string, build: Build): Promise<string> => {
  if (build === "old") await unpackReleased()
  const bundler = await rolldown({
    input: fileURLToPath(program),
    platform: "node",
    // A release is unpacked without the files that its configurations extend.
    tsconfig: false,
    // No node uses the discovery that imports this library.
    external: /^@redis\//,
    logLevel: "silent",
    plugins: [
      {
        name: "release",
        resolveId: {
          filter: { id: /^@gc\/(?!harness\/)/ },
          handler(specifier) {
            return build === "new" ? null : this.resolve(specifier, join(releasedFolder, "index.js"))
          }
        }
      }
    ]
  })
  const { output } = await bundler.write({ dir: folder, entryFileNames: "node.mjs", chunkFileNames: "[hash].mjs" })
  await bundler.close()
  const modules = output.flatMap((file) => (file.type === "chunk" ? file.moduleIds : []))
  if (modules.some((id) => normalize(id).startsWith(ownPackages)) !== (build === "new")) {
    throw new Error(`the bundle of the ${build} build contains the packages of the wrong commit`)
  }
  return join(folder, "node.mjs")
}
