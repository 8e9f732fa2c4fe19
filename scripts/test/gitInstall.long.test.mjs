/** Installs the repository from a clone, in an empty project with an empty home directory. */
import { mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync, statSync } from "node:fs"
import { tmpdir } from "node:os"
import { join, relative } from "node:path"
import { afterAll, beforeAll, describe, expect, it } from "vitest"
import { root } from "../bootstrap.mjs"
import { copyCheckout } from "../checkout.mjs"
import { run } from "../release/bounded.mjs"
import { threeNodes, tryTwice } from "../release/clusters.mjs"
import { compile, install, installedEntries, writeTypeCheck } from "../release/projects.mjs"
import { packages } from "../sources.mjs"

/** The maximum size of all other packages than effect, in bytes. */
const limit = 35e6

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
}

beforeAll(async () => {
  mkdirSync(home)
  const clone = join(place, "clone")
  await commit(clone)
  const names = ["--allow-git=root", `git+file://${clone}`]
  await install({ folder: project, template: "minimal", names, env, seconds: 400 })
}, 500_000)

afterAll(() => rmSync(place, { recursive: true, force: true }))

const filesIn = (folder) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ name, parentPath }) => join(parentPath, name))

describe("npm install of the repository", () => {
  it("installs all packages, effect, and less than 35 MB of others", () => {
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
