import { run } from "@gc/harness/commands"
import { folder } from "@gc/harness/start"
import { Effect } from "effect"
import { globSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { root } from "@gc/harness/markdown"

/** Packs gc, installs `@gc/node` and Express outside the repository, and returns that `node_modules` folder. */
export const install = Effect.gen(function* () {
  const project = yield* folder
  yield* run("npm", ["--prefix", root, "run", "pack", "--", project])
  const { version } = JSON.parse(readFileSync(join(root, "tests/manual/node_modules/express/package.json"), "utf8"))
  const tarballs = globSync(join(project, "gc-node-*.tgz"))
  writeFileSync(join(project, "package.json"), "{}")
  // npm would otherwise ask the registry for the optional peers of `@gc/node`.
  yield* run("npm", ["--prefix", project, "install", "--legacy-peer-deps", ...tarballs, `express@${version}`])
  return join(project, "node_modules")
})
