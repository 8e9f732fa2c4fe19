import { node } from "@gc/harness/Child"
import { firstCodeIn, root } from "@gc/harness/markdown"
import { folder, start } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { assert } from "vitest"
import { recipe } from "./recipes.ts"

/** Builds a Nitro app from the recipe and the configuration in its README, and returns the program of its server. */
export const buildWithNitro = Effect.gen(function* () {
  const app = yield* folder
  const modules = join(app, "node_modules")
  mkdirSync(modules)
  symlinkSync(join(root, "node_modules/rolldown"), join(modules, "rolldown"))
  for (const name of ["@gc", "nitro"]) symlinkSync(join(root, "apps/examples/node_modules", name), join(modules, name))
  cpSync(recipe("../crossws/nitro.mjs"), join(app, "routes/nitro.mjs"))
  const config = firstCodeIn(readFileSync(recipe("../crossws/README.md"), "utf8"), "js")
  writeFileSync(join(app, "nitro.config.mjs"), config)
  const build = yield* start(node(join(modules, "nitro/dist/cli/index.mjs"), "build"), { cwd: app, env: { HOME: app } })
  const { code, stderr } = yield* build.ended
  assert.strictEqual(code, 0, stderr)
  return pathToFileURL(join(app, ".output/server/index.mjs"))
})
