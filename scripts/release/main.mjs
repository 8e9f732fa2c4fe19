/**
 * Tests that users can install and use the next release. It packs and publishes as the release workflow does, to a registry on loopback,
 * installs the result in new projects outside of the repository, and runs clusters there, with the oldest and the newest effect that the
 * packages allow. These two, the types of Node 18 and its tools come from the npm registry.
 *
 * It prints a report, or with `--json` a JSON object. `--keep` keeps the projects, and prints their folder.
 *
 *     npm run release:check
 *     npm run -s release:check -- --json
 *     npm run release:check -- --keep
 */
import { mkdtempSync, realpathSync, rmSync, statSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { root, say } from "../shared/bootstrap.mjs"
import { ensureTools } from "../setup/install.mjs"
import { requirePrograms } from "../interop/programs.mjs"
import { deadline, run } from "./bounded.mjs"
import { bundleProgram } from "./bundlers.mjs"
import { internalsAreClosed, threeNodes, tryTwice } from "./clusters.mjs"
import { useCopyOfDiscovery } from "./copy.mjs"
import { runDocumentedPrograms, source as documentedPrograms } from "./documented.mjs"
import { installGlobally } from "./global.mjs"
import { runGuideInJest } from "./jest.mjs"
import { attached, installByUrl } from "./managers.mjs"
import {
  compareInstalled,
  compile,
  compilersOf,
  compileWithOtherModules,
  install,
  installedEntries,
  writeNodeConfig,
  writeTypeCheck
} from "./projects.mjs"
import { startRegistry } from "./registry.mjs"
import { tarballOf } from "./pack.mjs"
import { oldNodeTypes, seed } from "./seeds.mjs"
import { checkTarball, filesOf } from "./tarball.mjs"
import { useTemplateFromCommonJs } from "./template.mjs"
import { reportText } from "./text.mjs"
import { upgradeInPlace } from "./upgrade.mjs"
import { packages, readManifest } from "../shared/sources.mjs"

const options = ["--json", "--keep"]
const args = process.argv.slice(2)
const unknown = args.filter((one) => !options.includes(one))
if (unknown.length > 0) {
  say(`unknown option ${unknown.join(", ")}: expected ${options.join(", ")}`)
  process.exit(2)
}

const minimal = ["effect", "@gc/core", "@gc/discovery-static", "@gc/transport-tcp"]
const program = ["effect", "@gc/cli", "@gc/discovery-epmd", "@gc/transport-tcp"]
const dependenciesOfCore = Object.keys(readManifest("packages/core").dependencies)
/** Entry points that need the types of vitest, which the projects do not have. */
const needVitest = new Set(["@gc/testkit/suites"])
const limitSeconds = 600

const began = Date.now()
const result = { ok: false, seconds: 0, steps: [], packages: [], projects: [], managers: [], bundlers: [] }

const step = async (what, work) => {
  const started = Date.now()
  say(`── ${what}`)
  let value
  try {
    value = await work()
  } catch (error) {
    result.at ??= what
    result.problem ??= error.message
    throw error
  }
  const seconds = (Date.now() - started) / 1000
  result.steps.push({ step: what, seconds })
  say(`── ${what}: ${seconds.toFixed(1)} s`)
  return value
}

const assertNone = (problems) => {
  if (problems.length > 0) throw new Error(problems.join("\n"))
}

/** Waits for work that runs side by side. After a failure, the rest still finishes, so that nothing is left running. */
const together = async (...work) => {
  await Promise.allSettled(work)
  return Promise.all(work)
}

const checkTarballs = ({ packed }, own, tools) =>
  step("check the tarballs with publint and attw", async () => {
    const checks = packed.map(({ name, tarball }) =>
      checkTarball({ label: name, manifest: own.get(name).manifest, tarball, tools })
    )
    assertNone((await Promise.all(checks)).flat())
    result.packages = packed.map(({ name, tarball, version }) => ({
      name,
      version,
      bytes: statSync(tarball).size,
      files: filesOf(tarball).length
    }))
  })

/** Packs and publishes the packages, and checks the tarballs. */
const releaseAndCheck = async ({ folder, own, registry, tools }) => {
  const tarballs = join(folder, "tarballs")
  await step("pack", () => run("npm", ["run", "pack", "--", tarballs], { cwd: root, env: process.env, seconds: 300 }))
  const packed = packages().map(({ manifest }) => ({ ...manifest, tarball: join(tarballs, tarballOf(manifest)) }))
  const { env } = registry
  await together(
    step("publish", () => run("node", ["scripts/publish/upload.mjs", tarballs], { cwd: root, env, seconds: 300 })),
    checkTarballs({ packed }, own, tools)
  )
  return { packed }
}

const testBuild = () =>
  step("run the tests of @gc/node and of its gcluster against the build", () => {
    const published = pathToFileURL(join(root, "scripts", "release", "published.mjs"))
    const program = join(root, "packages", "node", "dist", "bundle", "gcluster.cjs")
    const tests = ["packages/node", ...["config", "doctor.program", "try"].map((name) => `packages/cli/test/${name}`)]
    return run("node", ["node_modules/vitest/vitest.mjs", "run", "--project=quick", "--project=long", ...tests], {
      cwd: root,
      env: { ...process.env, GC_TESTED_PROGRAM: program, NODE_OPTIONS: `--import ${published.href}` },
      seconds: 300
    })
  })

/** Installs packages in projects for Effect, compiles them, and runs clusters there. */
const useWithEffect = async ({ external, folder, idOf, oldestEffect, own, registry, tools }) => {
  const { env } = registry
  const compilers = compilersOf(tools)
  const project = async (name, names, expected, template) => {
    const at = join(folder, name)
    const installed = await install({ folder: at, template, names, env })
    const ids = new Set([...expected, ...dependenciesOfCore].map(idOf))
    assertNone(compareInstalled(installed, [...ids]).map((problem) => `${name}: ${problem}`))
    const outcome = { name, asked: names, installed }
    result.projects.push(outcome)
    return { at, outcome }
  }
  const libraries = (names) => names.filter((name) => name.startsWith("@gc/") && name !== "@gc/cli")
  const entriesOf = (at, names) => libraries(names).flatMap((name) => installedEntries(at, name))
  const typesOf = async ({ at, outcome }, names) => {
    const entries = entriesOf(at, names).filter((entry) => !needVitest.has(entry))
    writeTypeCheck(at, entries)
    outcome.types = { entries: entries.length, compilers: [] }
    for (const compiler of [compilers.oldestForEffect, compilers.newest])
      outcome.types.compilers.push(await compile(at, compiler, env))
  }

  const newest = await step(`install ${minimal.join(", ")} in a new project`, () =>
    project("minimal", minimal, minimal, "minimal")
  )
  await step("compile it with TypeScript 5.9 and 7, with all entry points", () => typesOf(newest, minimal))
  await step("form a cluster of three processes", async () => {
    await internalsAreClosed(newest.at, env)
    newest.outcome.cluster = await threeNodes(newest.at, env)
  })

  await step(`the same with ${oldestEffect}`, async () => {
    const names = [oldestEffect, ...minimal.filter((name) => name !== "effect")]
    const oldest = await project("oldest", names, names, "minimal")
    await typesOf(oldest, minimal)
    oldest.outcome.cluster = await threeNodes(oldest.at, env)
  })

  const gcluster = await step(`install ${program.join(", ")} in a second project`, () =>
    project("program", program, [...program, "@gc/core", "@gc/ui"], "program")
  )
  await step("run gcluster config check, and gcluster try twice", async () => {
    const path = join(gcluster.at, "node_modules", ".bin", "gcluster")
    await run(path, ["config", "check"], { cwd: gcluster.at, env, seconds: 30 })
    gcluster.outcome.cluster = await tryTwice(gcluster.at, env)
  })

  const names = [...own.keys()]
  const everything = await step("install all packages in a third project", () =>
    project(
      "everything",
      [...names, "effect", "@types/node"],
      [...names, ...external.map((id) => id.replace(/@[^@]*$/, ""))]
    )
  )
  await step("compile all entry points with TypeScript 5.9 and 7", () => typesOf(everything, names))
  await step("compile and run the documented programs of the last release", async () => {
    const { dependencies } = readManifest(documentedPrograms)
    const more = Object.keys(dependencies).filter((name) => !own.has(name) && name !== "effect")
    await run("npm", ["install", ...more], { cwd: everything.at, env, seconds: 120 })
    await runDocumentedPrograms(everything.at, compilers.newest, env)
  })
}

/** Uses the packages for programs without Effect. */
const useWithPromises = async ({ folder, registry, release, tools }) => {
  await step(`compile a program with @gc/node alone, and beside ${oldNodeTypes}`, async () => {
    const { env } = registry
    for (const own of [[], [oldNodeTypes]]) {
      const at = join(folder, `typed-${own.length}`)
      const installed = await install({ folder: at, template: "typed", names: ["@gc/node", ...own], env })
      const types = installed.filter((id) => id.startsWith("@types/node@"))
      assertNone(types.length === 1 ? [] : [`expected one copy of @types/node, but found ${installed.join(", ")}`])
      writeNodeConfig(at, { include: ["*.ts"], types: [] })
      await compile(at, compilersOf(tools).newest, env)
      if (own.length === 0) await compileWithOtherModules(at, compilersOf(tools), env)
    }
  })
  await step("use a discovery from the template in a CommonJS TypeScript app", () =>
    useTemplateFromCommonJs({ compilers: compilersOf(tools), env: registry.env, folder: join(folder, "commonjs") })
  )
  const managers = join(folder, "managers")
  await step(`install ${attached.join(" and ")} by their URLs with five package managers`, async () => {
    const tarballs = attached.map((name) => release.packed.find((one) => one.name === name).tarball)
    const options = { folder: managers, tools, url: registry.url, env: registry.env, outside: process.env }
    result.managers = await installByUrl({ ...options, tarballs })
  })
  const installed = { project: join(managers, "npm"), tools, env: registry.env }
  await step("run a test of the guide in Jest", () => runGuideInJest(installed))
  await step("bundle a program of @gc/node", async () => {
    result.bundlers = await bundleProgram({ ...installed, folder: join(folder, "bundles") })
  })
}

const check = async (folder) => {
  requirePrograms("release:check", ["postgres", "redis-server"])
  const env = process.env
  const own = new Map(packages().map((one) => [one.manifest.name, one]))
  const tools = await step("install the tools", () => ensureTools("release"))
  const registry = await step("start a registry on loopback", () =>
    startRegistry({ tools, folder: join(folder, "registry"), env })
  )
  try {
    const [release, { external, oldestEffect }] = await together(
      releaseAndCheck({ folder, own, registry, tools }),
      step("publish the dependencies to the registry", () =>
        seed({ folder: join(folder, "seeds"), programs: [documentedPrograms], url: registry.url, env })
      )
    )
    await testBuild()
    const idOf = (name) =>
      own.has(name)
        ? `${name}@${release.packed.find((one) => one.name === name).version}`
        : (external.find((id) => id.startsWith(`${name}@`)) ?? name)
    await together(
      useWithEffect({ external, folder, idOf, oldestEffect, own, registry, tools }),
      useWithPromises({ folder, registry, release, tools })
    )
    await step("build and run a copy of the DNS discovery without the private entry points of core", () =>
      useCopyOfDiscovery({
        key: "dns",
        seeds: join(import.meta.dirname, "projects/copy/seeds.js"),
        folder: join(folder, "copy"),
        tarballs: join(folder, "tarballs"),
        compiler: compilersOf(tools).newest,
        env: registry.env
      })
    )
    await step("upgrade an app with @gc/cli from the previous release, with npm and pnpm", () =>
      upgradeInPlace({ ...registry, ...release, folder: join(folder, "upgrade"), outside: env })
    )
    await step("run gcluster from a global installation, with npm and pnpm", () =>
      installGlobally({ ...registry, folder: join(folder, "global"), names: program, outside: env })
    )
  } finally {
    await registry.stop()
  }
}

const folder = realpathSync(mkdtempSync(join(tmpdir(), "gc-release-")))
process.once("exit", () => {
  if (!args.includes("--keep")) rmSync(folder, { recursive: true, force: true })
})
const cancelDeadline = deadline(limitSeconds, () => {
  say(`gc: the check timed out after ${limitSeconds} s`)
  process.exit(1)
})

try {
  await check(folder)
  result.ok = true
} catch (error) {
  result.problem ??= error.message
  process.exitCode = 1
}
cancelDeadline()
result.seconds = (Date.now() - began) / 1000
if (args.includes("--json")) process.stdout.write(`${JSON.stringify(result)}\n`)
else process.stdout.write(reportText(result))
if (args.includes("--keep")) say(`The projects are in ${folder}.`)
