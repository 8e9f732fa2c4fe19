/**
 * Prepares the clone that npm makes for `npm install git+…` of this repository: builds the packages, and writes their manifests as
 * published. npm runs it after installing the root manifest, and then packs the clone. In a checkout it does nothing.
 *
 * It is the script `postprepare`, since npm would warn users about a script `prepare` that it did not run in their projects.
 */
import { spawnSync } from "node:child_process"
import { rmSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { root, workspaceFolders } from "../shared/bootstrap.mjs"
import { readManifest } from "../shared/sources.mjs"

/** npm sets this variable for the scripts of a clone. */
const isClone = process.env._PACOTE_NO_PREPARE_ !== undefined

/** The manifest as published: `publishConfig` has its `exports`. */
const asPublished = ({ publishConfig, ...manifest }) => {
  const published = { ...manifest, ...publishConfig }
  for (const field of ["access", "devDependencies", "scripts"]) delete published[field]
  return published
}

const prepare = () => {
  const all = workspaceFolders(["packages"]).map((folder) => ({ folder, manifest: readManifest(folder) }))
  for (const { folder, manifest } of all) {
    if (manifest.private) {
      rmSync(join(root, folder), { recursive: true })
      continue
    }
    // npm copies the packages because of .npmrc. With links, it would also install the dependencies of their tests.
    const link = join(root, "node_modules", manifest.name)
    rmSync(link, { recursive: true, force: true })
    symlinkSync(join(root, folder), link, "junction")
  }
  const { status } = spawnSync(process.execPath, [join(root, "scripts/build/packages.mjs")], { stdio: "inherit" })
  if (status !== 0) throw new Error("the build of the packages failed")
  for (const { folder, manifest } of all.filter(({ manifest }) => !manifest.private)) {
    writeFileSync(join(root, folder, "package.json"), `${JSON.stringify(asPublished(manifest), undefined, 2)}\n`)
  }
}

if (isClone) prepare()
