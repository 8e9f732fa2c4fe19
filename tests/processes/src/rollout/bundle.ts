import { folderOf, type Release, unpackReleased } from "@gc/harness/released"
import { join, normalize } from "node:path"
import { fileURLToPath } from "node:url"
import { rolldown } from "rolldown"

/** Processes that do so little spend more on optimising their code than they gain from it. */
export const noOptimiser = ["--no-opt", "--no-maglev"] as const

const ownPackages = fileURLToPath(new URL("../../../../packages/", import.meta.url))

/**
 * Bundles the program of a node into a folder, with the packages of a release or else with those of this commit, and returns its path. A
 * bundle starts several times faster than the sources do.
 */
export const bundle = async (program: URL, folder: string, release?: Release): Promise<string> => {
  if (release !== undefined) await unpackReleased(release)
  const home = release === undefined ? undefined : folderOf(release)
  const build = await rolldown({
    input: fileURLToPath(program),
    platform: "node",
    // A release is unpacked without the files that its configurations extend.
    tsconfig: false,
    // Only the plugins that the nodes don't use import other libraries.
    external: /^(?!\.|\/|[A-Z]:|@gc\/|@effect\/|effect\b)/,
    logLevel: "silent",
    plugins: [
      {
        name: "release",
        resolveId: {
          filter: { id: /^@gc\/(?!harness\/)/ },
          handler(specifier) {
            return home === undefined ? null : this.resolve(specifier, join(home, "index.js"))
          }
        }
      }
    ]
  })
  const { output } = await build.write({ dir: folder, entryFileNames: "node.mjs", chunkFileNames: "[hash].mjs" })
  await build.close()
  const modules = output.flatMap((file) => (file.type === "chunk" ? file.moduleIds : []))
  if (modules.some((id) => normalize(id).startsWith(ownPackages)) !== (release === undefined)) {
    throw new Error(`the bundle of ${release ?? "this commit"} contains the packages of the wrong commit`)
  }
  return join(folder, "node.mjs")
}
