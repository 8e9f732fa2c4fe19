/** Packs the built packages into a folder: `npm run pack -- ~/gc-packages`. */
import { mkdirSync } from "node:fs"
import { resolve } from "node:path"
import { say } from "../shared/bootstrap.mjs"
import { pack } from "../release/pack.mjs"
import { packages } from "../shared/sources.mjs"

const [folder, ...rest] = process.argv.slice(2)
if (folder === undefined || rest.length > 0) {
  say("gc: expected one folder for the tarballs: npm run pack -- ~/gc-packages")
  process.exit(2)
}
// npm runs this script in the repository. INIT_CWD is the folder where the user called npm.
const destination = resolve(process.env.INIT_CWD ?? ".", folder)
mkdirSync(destination, { recursive: true })
process.stdout.write(`${(await pack(packages(), destination)).join("\n")}\n`)
