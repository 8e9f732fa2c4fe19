/** Installs the repository from a clone, with an empty home directory, in a project that has the next minor version of effect. */
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync
} from "node:fs"
import { tmpdir } from "node:os"
import { join, relative } from "node:path"
import { afterAll, beforeAll, describe, expect, it } from "vitest"
import { root } from "../shared/bootstrap.mjs"
import { copyCheckout } from "../shared/checkout.mjs"
import { run } from "../release/bounded.mjs"
import { threeNodes, tryTwice } from "../release/clusters.mjs"
import { compile, install, installedEntries, writeTypeCheck } from "../release/projects.mjs"
import { catalog, packages, readManifest } from "../shared/sources.mjs"

/** The maximum size of all other packages than effect, in bytes. */
const limit = 46e6

/** Variables of npm, vitest and gc that belong to this test run. npm keeps its registry and its cache. */
const removed = /^(npm_(?!config_(cache|globalconfig|registry|userconfig)$)|vitest|node_env$|gc_|erl_epmd_|xdg_)/i

const place = realpathSync(mkdtempSync(join(tmpdir(), "gc-git-")))
const home = join(place, "home")
const project = join(place, "project")
const env = { ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !removed.test(name))), HOME: home }

/** Creates a repository with the working tree as its only commit. */
const commit = async (folder) => {
  mkdirSync(folder)
  copyCheckout(folder)
  const git = (...args) => run("git", args, { cwd: folder, env, seconds: 60 })
  await git("init", "--quiet", "--initial-branch=main", ".")
  await git("add", "--all")
  await git("-c", "user.name=gc", "-c", "user.email=gc@localhost", "commit", "--quiet", "--message=All")
  // npm clones the repository three times, and git would compress its files again for each clone.
  await git("repack", "--quiet", "-ad", "--window=0")
}

const nextMinor = catalog().effect.replace(/(\d+)\.\d+$/, (_, minor) => `${Number(minor) + 1}.0`)

/** Packs the installed effect under the number of the next minor version, and returns the tarball. */
const nextEffect = async () => {
  const folder = join(place, "package")
  // Most of effect's files are sources and source maps, which neither Node nor the compiler reads.
  cpSync(join(root, "node_modules/effect/dist"), join(folder, "dist"), {
    recursive: true,
    filter: (path) => !path.endsWith(".map")
  })
  const manifest = { ...readManifest("node_modules/effect"), version: nextMinor }
  writeFileSync(join(folder, "package.json"), JSON.stringify(manifest))
  await run("tar", ["-cf", "effect.tar", "package"], { cwd: place, env, seconds: 60 })
  return join(place, "effect.tar")
}

beforeAll(async () => {
  mkdirSync(home)
  const clone = join(place, "clone")
  await commit(clone)
  await install({ folder: project, template: "minimal", names: [await nextEffect()], env })
  // npm only refuses a version that the project already has. In one command with gc, it would just warn.
  await run("npm", ["install", "--allow-git=root", `git+file://${clone}`], { cwd: project, env, seconds: 400 })
}, 500_000)

afterAll(() => rmSync(place, { recursive: true, force: true }))

const filesIn = (folder) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ name, parentPath }) => join(parentPath, name))

describe("npm install of the repository", () => {
  it("keeps the project's effect as the only one", () => {
    const { packages: all } = JSON.parse(readFileSync(join(project, "node_modules/.package-lock.json"), "utf8"))
    const copies = Object.entries(all).filter(([path]) => path.endsWith("node_modules/effect"))
    expect(copies.map(([, { version }]) => version)).toEqual([nextMinor])
  })

  it("installs all packages, and less than 46 MB beside effect", () => {
    const modules = join(project, "node_modules")
    expect(readdirSync(join(modules, ".bin"))).toEqual(["gcluster"])
    expect(readdirSync(join(modules, "@gc")).map((name) => `@gc/${name}`)).toEqual(
      packages().map(({ manifest }) => manifest.name)
    )
    const files = filesIn(modules).filter((file) => !relative(modules, file).startsWith("effect/"))
    expect(files.reduce((sum, file) => sum + statSync(file).size, 0)).toBeLessThan(limit)
  })

  it("installs packages with types, of which three processes form a cluster", async () => {
    const names = packages().map(({ manifest }) => manifest.name)
    const libraries = names.filter((name) => name !== "@gc/cli" && name !== "@gc/testkit")
    writeTypeCheck(
      project,
      libraries.flatMap((name) => installedEntries(project, name))
    )
    await compile(project, join(root, "node_modules/typescript/bin/tsc"), env)
    expect((await threeNodes(project, env)).members).toHaveLength(3)
  })

  it("installs gcluster: a line typed in one terminal appears in the other", async () => {
    expect((await tryTwice(project, env)).members).toHaveLength(2)
  })
})
