/** A project outside of the repository that has the packed packages, and the programs of this folder. */
import { Child, node } from "@gc/harness/Child"
import { installRuntimes } from "@gc/harness/runtimes"
import { execFileSync } from "node:child_process"
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync
} from "node:fs"
import { tmpdir } from "node:os"
import { dirname, join } from "node:path"
import { fileURLToPath } from "node:url"

const here = fileURLToPath(new URL("../..", import.meta.url))
const root = join(here, "..", "..")

/** Milliseconds for the installation of the runtimes and the build, on a busy machine. */
export const setupTimeout = 600_000

const runScript = async (script: string, ...args: ReadonlyArray<string>): Promise<void> => {
  const child = new Child(node(join(root, "scripts", script), ...args), { cwd: root, env: process.env })
  if ((await child.ended).code !== 0) throw child.problem("failed")
}

/** Links the third-party packages that a folder of the repository has installed, so that nothing has to be downloaded. */
const linkDependencies = (folder: string, key: "dependencies" | "devDependencies", modules: string): void => {
  const manifest = JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as Partial<Record<typeof key, object>>
  for (const name of Object.keys(manifest[key] ?? {})) {
    if (name.startsWith("@gc/") || existsSync(join(modules, name))) continue
    mkdirSync(dirname(join(modules, name)), { recursive: true })
    symlinkSync(realpathSync(join(folder, "node_modules", name)), join(modules, name), "junction")
  }
}

/** Builds and packs the packages, unpacks them in a new project, and returns its folder. */
export const makeProject = async (): Promise<string> => {
  const project = realpathSync(mkdtempSync(join(tmpdir(), "gc-runtimes-")))
  const [tarballs, modules] = [join(project, "tarballs"), join(project, "node_modules")]
  await Promise.all([
    installRuntimes(),
    runScript("build/packages.mjs").then(() => runScript("publish/pack.mjs", tarballs))
  ])
  for (const tarball of readdirSync(tarballs)) {
    const name = tarball.replace(/^gc-|-\d+\.\d+\.\d+.*$/g, "")
    const folder = join(modules, "@gc", name)
    mkdirSync(folder, { recursive: true })
    execFileSync("tar", ["-xzf", join(tarballs, tarball), "--strip-components=1", "-C", folder])
    linkDependencies(join(root, "packages", name), "dependencies", modules)
  }
  linkDependencies(here, "devDependencies", modules)
  cpSync(join(here, "test", "programs"), project, { recursive: true })
  writeFileSync(join(project, "package.json"), JSON.stringify({ private: true, type: "module" }))
  return project
}

export const removeProject = (project: string): void => rmSync(project, { recursive: true, force: true })
