import { join } from "node:path"
import { root } from "../shared/bootstrap.mjs"
import { run } from "../shared/spawn.mjs"

export const tarballOf = ({ name, version }) => `${name.replace("@", "").replace("/", "-")}-${version}.tgz`

/** Packs packages into a folder as for publishing, and returns the paths of the tarballs. */
export const pack = async (packages, destination) => {
  const chosen = packages.map(({ manifest }) => `--filter=${manifest.name}`)
  const args = ["--recursive", ...chosen, "pack", "--pack-destination", destination]
  const { code, output } = await run("pnpm", args, { cwd: root, env: process.env, capture: true })
  if (code !== 0) throw new Error(`pnpm pack failed (exit code ${code})\n${output}`)
  return packages.map(({ manifest }) => join(destination, tarballOf(manifest)))
}
