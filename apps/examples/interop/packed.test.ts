/** Runs the server of the guide to plain Node as its reader does: from the tarballs, behind the manual's nginx configuration. */
import { assert, it } from "@effect/vitest"
import { run } from "@gc/harness/commands"
import { folder } from "@gc/harness/start"
import { Effect } from "effect"
import { globSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { root } from "../test/support/snippets.ts"
import { manualConfiguration, nodeApp } from "./support/behindNginx.ts"
import { rollingDeploys } from "./support/rollingDeploys.ts"

/** Packs gc, installs `@gc/node` and Express outside the repository, and returns that `node_modules` folder. */
const install = Effect.gen(function* () {
  const project = yield* folder
  yield* run("npm", ["--prefix", root, "run", "pack", "--", project])
  const { version } = JSON.parse(readFileSync(join(root, "apps/examples/node_modules/express/package.json"), "utf8"))
  const tarballs = globSync(join(project, "gc-node-*.tgz"))
  writeFileSync(join(project, "package.json"), "{}")
  // npm would otherwise ask the registry for the optional peers of `@gc/node`.
  yield* run("npm", ["--prefix", project, "install", "--legacy-peer-deps", ...tarballs, `express@${version}`])
  return join(project, "node_modules")
})

it.live(
  "the plain Node guide's server from packed packages runs each POST once in a rolling deploy behind nginx",
  () =>
    Effect.gen(function* () {
      const app = { ...nodeApp, modules: yield* install }
      const { failures, lost, passedOn, repeated } = yield* rollingDeploys(app, manualConfiguration, 3_000)
      assert.deepStrictEqual(
        { failures, lost, passedOn, repeated },
        { failures: [], lost: 0, passedOn: 0, repeated: 0 }
      )
    }),
  600_000
)
