/**
 * Installs the packed packages in a new project, and runs the two programs of the README there:
 *
 *     npm run pack -- FOLDER
 *     node scripts/readme/main.mjs FOLDER [--wine NODE_EXE]
 *
 * With `--wine`, that node.exe runs them under Wine. They then have a network namespace of their own, which needs root.
 */
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join, resolve } from "node:path"
import { parseArgs } from "node:util"
import { firstCodeIn, read } from "../../tests/harness/src/markdown.ts"
import { root, say } from "../shared/bootstrap.mjs"
import { run } from "../shared/spawn.mjs"

const { positionals, values } = parseArgs({ allowPositionals: true, options: { wine: { type: "string" } } })
if (positionals.length !== 1) {
  say("gc: expected the folder of the tarballs: node scripts/readme/main.mjs FOLDER [--wine NODE_EXE]")
  process.exit(2)
}
const tarballs = readdirSync(positionals[0])
  .filter((name) => name.endsWith(".tgz"))
  .map((name) => resolve(positionals[0], name))

const firstBlock = (language) => firstCodeIn(read("README.md"), language)

/** Prepares a prefix, runs the chat with loopback alone, and stops the server of that prefix. */
const underWine = `
  trap 'wineserver -k; wineserver -w' EXIT
  ip link set lo up && wine wineboot -i && wine winecfg -v win10 && "$@"`

// The name has a space, as the paths of many Windows users do.
const project = mkdtempSync(join(tmpdir(), "gc readme-"))

const install = () => {
  writeFileSync(join(project, "package.json"), JSON.stringify({ private: true, type: "module" }))
  writeFileSync(join(project, "members.ts"), firstBlock("ts"))
  writeFileSync(join(project, "chat.mjs"), firstBlock("js"))
  const effect = `effect@${JSON.parse(read("packages/rpc/package.json")).peerDependencies.effect}`
  return run("npm", ["install", "--no-audit", "--no-fund", "--loglevel=error", effect, ...tarballs], { cwd: project })
}

const chat = () => {
  const program = join(root, "scripts/readme/chat.mjs")
  // The first node creates the cookie file in the home folder.
  const env = { ...process.env, HOME: project, USERPROFILE: project }
  if (values.wine === undefined) return run(process.execPath, [program, process.execPath], { cwd: project, env })
  const wine = { WINEPREFIX: join(project, "wine"), WINEDEBUG: "-all", WINEDLLOVERRIDES: "mscoree,mshtml=" }
  const command = [process.execPath, program, "wine", resolve(values.wine)]
  return run("unshare", ["--net", "sh", "-c", underWine, "sh", ...command], { cwd: project, env: { ...env, ...wine } })
}

try {
  process.exitCode = (await install()).code || (await chat()).code
} finally {
  rmSync(project, { recursive: true, force: true, maxRetries: 5 })
}
