/** Runs `pnpm install` on a machine that only has Node and npm. */
import { existsSync, readFileSync, rmSync } from "node:fs"
import { join } from "node:path"
import { root, say } from "../shared/bootstrap.mjs"
import { run } from "../shared/spawn.mjs"

const read = (file) => (existsSync(file) ? readFileSync(file, "utf8") : undefined)

/** Installs the lockfile of a folder, and returns the folder. pnpm keeps a copy of the lockfile that it has installed. */
export const install = async (folder) => {
  const installed = join(folder, "node_modules/.pnpm/lock.yaml")
  if (read(installed) === read(join(folder, "pnpm-lock.yaml"))) return folder
  say(`Installing the dependencies of ${folder} …`)
  const { packageManager } = JSON.parse(read(join(root, "package.json")))
  const { code } = await run("npx", ["--yes", "--loglevel=error", packageManager, "install", "--frozen-lockfile"], {
    cwd: folder,
    env: { ...process.env, pnpm_config_update_notifier: "false" },
    stdio: ["ignore", 2, 2]
  })
  if (code === 0) return folder
  rmSync(installed, { force: true })
  throw new Error(`the installation failed with exit code ${code}: see the output of pnpm`)
}

/** Installs scripts/tools/NAME, which is too large to install for everyone. */
export const ensureTools = (name) => install(join(root, "scripts/tools", name))
