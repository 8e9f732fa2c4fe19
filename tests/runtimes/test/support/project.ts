/** A project outside of the repository that has the packed packages, and the programs of this folder. */
import { installPacked, tarballs } from "@gc/harness/packed"
import { installRuntimes } from "@gc/harness/runtimes"
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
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

/** Milliseconds for the installation of the runtimes and the build, on a busy machine. */
export const setupTimeout = 600_000

/** Links the third-party packages of this folder, so that the programs get the versions of the workspace. */
const linkDependencies = (modules: string): void => {
  const { devDependencies } = JSON.parse(readFileSync(join(here, "package.json"), "utf8")) as {
    devDependencies: object
  }
  for (const name of Object.keys(devDependencies)) {
    if (name.startsWith("@gc/") || existsSync(join(modules, name))) continue
    mkdirSync(dirname(join(modules, name)), { recursive: true })
    symlinkSync(realpathSync(join(here, "node_modules", name)), join(modules, name), "junction")
  }
}

/** Installs all packed packages in a new project, and returns its folder. */
export const makeProject = async (): Promise<string> => {
  const project = realpathSync(mkdtempSync(join(tmpdir(), "gc-runtimes-")))
  cpSync(join(here, "test", "programs"), project, { recursive: true })
  writeFileSync(join(project, "package.json"), JSON.stringify({ private: true, type: "module" }))
  const names = Object.keys(await tarballs()).map((name) => `@gc/${name}`)
  const [modules] = await Promise.all([installPacked(project, names), installRuntimes()])
  linkDependencies(modules)
  return project
}

export const removeProject = (project: string): void => rmSync(project, { recursive: true, force: true })
