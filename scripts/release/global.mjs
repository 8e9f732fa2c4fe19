/** Installs gcluster globally, below a temporary prefix, and runs it outside of any project. */
import { cpSync } from "node:fs"
import { delimiter, join } from "node:path"
import { run } from "./bounded.mjs"
import { tryTwice } from "./clusters.mjs"
import { pnpm, settings } from "./managers.mjs"

/** Installs these packages with npm and with pnpm. gcluster has to find the discovery and the transport among them. */
export const installGlobally = async ({ env: clients, folder, names, outside, url }) => {
  // pnpm isolates global packages from each other, unless commas join their names.
  const managers = { npm: ["npm", ...names], pnpm: [await pnpm(outside), names.join(",")] }
  for (const [manager, [command, ...specs]] of Object.entries(managers)) {
    const [prefix, at] = [join(folder, manager, "prefix"), join(folder, manager, "work")]
    const bin = join(prefix, "bin")
    const path = [bin, clients.PATH].join(delimiter)
    const env = { ...clients, ...settings(url), npm_config_prefix: prefix, PNPM_HOME: prefix, PATH: path }
    cpSync(new URL("projects/program", import.meta.url), at, { recursive: true })
    await run(command, ["add", "--global", ...specs], { cwd: at, env, seconds: 120 })
    const program = join(bin, "gcluster")
    await run(program, ["config", "check"], { cwd: at, env, seconds: 30 })
    await tryTwice(at, env, program)
  }
}
