/** Runs the tests with other versions of Node and of the declared libraries from the npm registry, and says what breaks. */
import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { delimiter, dirname, join } from "node:path"
import { parseArgs } from "node:util"
import { root, say } from "../shared/bootstrap.mjs"
import { copyCheckout } from "../shared/checkout.mjs"
import { packages } from "../shared/sources.mjs"
import { run } from "../shared/spawn.mjs"
import { adopt } from "./adopt.mjs"
import { failuresOf } from "./failures.mjs"
import { admits } from "./ranges.mjs"
import {
  compare,
  installedVersion,
  libraries,
  nodeOf,
  outputOf,
  schemaLibraries,
  versionOf,
  withCompanions
} from "./registry.mjs"

const names = [...Object.keys(libraries), ...schemaLibraries]

const usage = `Runs the tests with other versions, and says what breaks. With another library, they run in a copy of the checkout.

  npm run test:with -- --node 22 --effect oldest      the quick tests
  npm run test:with -- --oldest                       the same, with the lower end of every range in the manifests
  npm run test:with -- --ws 8.23.0 --all              the types, and the quick, long and interop tests
  npm run test:with -- --effect newest --all --adopt  if all pass, prepares the release that takes this version
  npm run test:with -- --socket.io 4.7 adapter        the quick and long tests of a path
  npm run test:with -- --oldest --all redis           its interop tests as well

You can choose the version of ${["node", ...names].join(", ")}.`

/** The most failures that the summary names. */
const maxShown = 40

const temporary = () => {
  const folder = mkdtempSync(join(tmpdir(), "gc-test-"))
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }))
  return folder
}

/** Arguments that skip the packages whose ranges do not include this effect. */
const exclusionsFor = (version) =>
  packages()
    .filter(({ manifest: { dependencies, peerDependencies } }) => {
      const range = peerDependencies?.effect ?? dependencies?.effect
      return range !== undefined && !admits(range, version)
    })
    .map(({ folder }) => `--exclude=${folder}/**`)

const install = async (folder) => {
  const { code } = await run("pnpm", ["install", "--no-frozen-lockfile"], { cwd: folder })
  if (code !== 0) throw new Error(`cannot install these versions (exit code ${code})`)
}

/** Copies the checkout, and installs these versions in the copy. */
const copyWith = async (versions) => {
  const folder = temporary()
  // Some tests run programs of the copy as other users.
  chmodSync(folder, 0o755)
  copyCheckout(folder)
  // Long tests read the last release from the history.
  symlinkSync(join(root, ".git"), join(folder, ".git"))
  const file = join(folder, "pnpm-workspace.yaml")
  const lines = Object.entries(versions).map(([name, version]) => `  "${name}": ${version}\n`)
  writeFileSync(
    file,
    readFileSync(file, "utf8").replace("\noverrides:\n", (begin) => begin + lines.join(""))
  )
  await install(folder)
  return folder
}

/** Runs a task, and returns what breaks in it. */
const failuresIn = async (task, args, node, options) => {
  if (task === "typecheck") {
    const { code, output } = await run(
      node,
      ["node_modules/typescript/bin/tsc", "-b", "tests/config/tsconfig.checked.json"],
      {
        ...options,
        capture: true
      }
    )
    const errors = output.split("\n").filter((line) => / error TS\d+/.test(line))
    return code === 0 ? [] : errors.length > 0 ? errors : [`typecheck failed: ${output}`]
  }
  const report = join(temporary(), "report.json")
  const reporters = ["--reporter=dot", "--reporter=json", `--outputFile.json=${report}`]
  // The script in node_modules/.bin would use the Node next to it.
  const vitest = ["node_modules/vitest/vitest.mjs", "run", ...task.split(" and ").map((name) => `--project=${name}`)]
  const { code, signal } = await run(node, [...vitest, ...reporters, ...args], options)
  if (signal !== undefined) throw new Error(`stopped by ${signal}`)
  if (code === 0) return []
  const lines = existsSync(report) ? failuresOf(JSON.parse(readFileSync(report, "utf8")), options.cwd) : []
  return lines.length > 0 ? lines : [`${task} failed outside of its tests (exit code ${code}): see above`]
}

const testWith = async (args, env) => {
  const texts = Object.fromEntries(["node", ...names].map((name) => [name, { type: "string" }]))
  const flags = Object.fromEntries(["oldest", "all", "adopt", "help"].map((name) => [name, { type: "boolean" }]))
  const { positionals: paths, values } = parseArgs({ args, options: { ...texts, ...flags }, allowPositionals: true })
  if (values.oldest) for (const name of ["node", ...Object.keys(libraries)]) values[name] ??= "oldest"
  if (values.help) {
    process.stdout.write(`${usage}\n`)
    return 0
  }
  if (values.adopt && (!values.all || paths.length > 0))
    throw new Error("--adopt needs --all and no paths: a range grows only if all tests pass")
  const node =
    values.node === undefined ? await outputOf("node", ["-p", "process.execPath"], env) : await nodeOf(values.node)
  const tried = {}
  for (const name of names)
    tried[name] = values[name] === undefined ? installedVersion(name) : await versionOf(name, values[name])
  const versionsOf = async (chosen) =>
    Object.assign({}, ...(await Promise.all(chosen.map((name) => withCompanions(name, tried[name])))))
  const others = names.filter((name) => tried[name] !== installedVersion(name))
  const newer = others.filter((name) => compare(tried[name], installedVersion(name)) > 0)
  const cwd = others.length === 0 ? root : await copyWith(await versionsOf(others))
  const what = [`Node ${await outputOf(node, ["--version"])}`, ...names.map((name) => `${name} ${tried[name]}`)].join(
    ", "
  )
  say(`Running the tests with ${what}`)

  // `--all` asks whether the ranges can grow. Otherwise, only what they promise is tested.
  const skipped = values.all && newer.includes("effect") ? [] : exclusionsFor(tried.effect)
  const all =
    paths.length > 0
      ? ["quick and long", "interop"]
      : [...(skipped.length === 0 ? ["typecheck"] : []), "quick", "long", "interop"]
  const tasks = values.all ? all : [paths.length > 0 ? "quick and long" : "quick"]
  const PATH = [dirname(node), env.PATH].join(delimiter)
  const failures = []
  for (const task of tasks) {
    const settings = { cwd, env: { ...env, PATH } }
    failures.push(...(await failuresIn(task, [...skipped, ...paths], node, settings)))
  }
  if (failures.length > 0) {
    const rest = failures.length > maxShown ? [`and ${failures.length - maxShown} more`] : []
    say([`\nWith ${what}, these break:`, ...failures.slice(0, maxShown), ...rest].join("\n  "))
    return 1
  }
  say(`\nWith ${what}, nothing breaks (${tasks.join(", ")}).`)
  if (!values.adopt || newer.length === 0) return 0
  adopt(root, await versionsOf(newer))
  await install(root)
  // An installation keeps the locked version of a library whose range has not changed.
  const updates = newer.map((name) => `${name}@${tried[name]}`)
  await outputOf("pnpm", ["update", "--recursive", "--no-save", "--lockfile-only", ...updates], env)
  // `pnpm update` drops the tools that `packageExtensions` adds to the root, including pnpm itself. It may therefore only change the
  // lockfile, and this installation puts them back.
  await install(root)
  // The benchmark compares gc with effect/rpc of the same version, from a lockfile of its own.
  await outputOf("pnpm", ["--dir", "tests/bench/rivals", "install", "--lockfile-only", "--no-frozen-lockfile"], env)
  say("The manifests and the lockfiles have these versions now. Commit what has changed.")
  return 0
}

process.exitCode = await testWith(process.argv.slice(2), process.env)
