/** Writes the API reference of all packages as pages of the site, in Markdown. */
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { root, say } from "../shared/bootstrap.mjs"
import { ensureTools } from "../setup/install.mjs"
import { run } from "../release/bounded.mjs"
import { entryPoints, isUnstable, packages } from "../shared/sources.mjs"

/** The sources of the entry points of a package. The index of core is left out, because it only repeats its modules. */
const sourcesOf = ({ folder, manifest }) =>
  entryPoints(manifest)
    .filter(([entry]) => !isUnstable(entry) && !(entry === "." && manifest.name === "@gc/core"))
    .map(([entry]) => join(folder, manifest.exports[entry]))

const tools = await ensureTools("docs")
const all = packages().flatMap(sourcesOf)
const { homepage } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"))
const output = await run(
  "node",
  [
    join(tools, "node_modules", "typedoc", "bin", "typedoc"),
    "--options",
    join(tools, "typedoc.json"),
    "--basePath",
    join(root, "packages"),
    "--sourceLinkTemplate",
    `${homepage.replace(/#.*/, "")}/blob/main/packages/{path}#L{line}`,
    ...all.flatMap((file) => ["--entryPoints", join(root, file)])
  ],
  { cwd: root, env: process.env, seconds: 600 }
)
process.stderr.write(output)
say(`wrote the API pages of ${all.length} modules`)
