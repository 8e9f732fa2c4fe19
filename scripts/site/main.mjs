/** Builds the manual's site with the API reference. `npm run site -- dev` serves the manual instead, and reloads a page when you save it. */
import { join } from "node:path"
import { ensureTools } from "../setup/install.mjs"
import { run } from "../shared/spawn.mjs"

const [command = "build", ...args] = process.argv.slice(2)
const folder = await ensureTools("site")
if (command === "build") {
  await import("../tools/site/diagrams.mjs")
  await import("./docs-api.mjs")
}
const { code } = await run("node", [join(folder, "node_modules/vitepress/bin/vitepress.js"), command, folder, ...args])
process.exitCode = code
