/**
 * Builds and packs the packages for the tests, and prints the folder of the tarballs. That folder is named after the contents of
 * everything that goes into them, so a run only builds once, and no test gets a stale build.
 */
import { spawnSync } from "node:child_process"
import { createHash } from "node:crypto"
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from "node:fs"
import { join } from "node:path"
import { DatabaseSync } from "node:sqlite"
import { pack } from "../release/pack.mjs"
import { root } from "../shared/bootstrap.mjs"
import { checkoutFiles } from "../shared/checkout.mjs"
import { packages } from "../shared/sources.mjs"

const cache = join(root, "node_modules/.cache/packed")

/** Matches the files of the checkout that can change a tarball. Tests create others while they run, such as hidden folders. */
const input = /^(packages\/[^/]+\/(?!test\/|interop\/|\.)|scripts\/(build\/|shared\/|release\/pack|tsconfig)|LICENSE$)/

const fingerprint = () => {
  const hash = createHash("sha256")
  // pnpm's copy of the lockfile has the installed versions, which the bundles contain.
  for (const file of [...checkoutFiles().filter((each) => input.test(each)), "node_modules/.pnpm/lock.yaml"]) {
    hash.update(`${file}\0`).update(readFileSync(join(root, file)))
  }
  return hash.digest("hex").slice(0, 16)
}

mkdirSync(cache, { recursive: true })
// Test files run side by side, and a build deletes what another would be packing. The system frees this lock even after a kill.
using lock = new DatabaseSync(`${cache}.lock`, { timeout: 600_000 })
lock.exec("BEGIN EXCLUSIVE")

const folder = join(cache, fingerprint())
if (!existsSync(folder)) {
  for (const old of readdirSync(cache)) rmSync(join(cache, old), { recursive: true })
  const { status } = spawnSync(process.execPath, [join(import.meta.dirname, "packages.mjs")], { stdio: [0, 2, 2] })
  if (status !== 0) throw new Error("the build of the packages failed")
  await pack(packages(), `${folder}.partial`)
  renameSync(`${folder}.partial`, folder)
}
process.stdout.write(folder)
