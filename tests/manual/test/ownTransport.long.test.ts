/** Saves the files of docs/guides/write-a-transport.md in one project, and runs the page's commands there. */
import { assert, describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { freePort } from "@gc/harness/ports"
import { folder, start } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { symlinkSync, writeFileSync } from "node:fs"
import { basename, dirname, join } from "node:path"
import { sharedCookie } from "./support/project.ts"
import { codeOf, root } from "@gc/harness/markdown"
import { wholeFiles } from "./support/wholeFiles.ts"

const page = "docs/guides/write-a-transport.md"
const files = Object.fromEntries(
  wholeFiles.filter(({ name }) => dirname(name) === page).map(({ code, name }) => [basename(name), code])
)

const saveProject = Effect.fnUntraced(function* (more: Readonly<Record<string, string>>) {
  const cwd = yield* folder
  symlinkSync(join(root, "tests/manual/node_modules"), join(cwd, "node_modules"))
  for (const [name, text] of Object.entries({ "package.json": '{ "type": "module" }', ...files, ...more }))
    writeFileSync(join(cwd, name), text)
  return cwd
})

describe("the guide's transport", () => {
  it.live("connects two nodes of gcluster, one of which listens on the plugin's default port", () =>
    Effect.gen(function* () {
      const port = `${yield* Effect.promise(freePort)}`
      const [configuration = ""] = codeOf(page, "json")
      const cwd = yield* saveProject({ "gc.json": configuration.replace("4370", port) })
      const command = node(join(root, "packages/cli/src/bin.ts"), "start", "--json")
      const nodes = yield* Effect.forEach([port, undefined], (GC_TRANSPORT_LAB_PORT) =>
        start(command, { cwd, env: { ...sharedCookie, HOME: cwd, GC_TRANSPORT_LAB_PORT } })
      )
      for (const each of nodes) {
        // The first of these events is about the node itself.
        yield* each.until("both nodes are up", ({ stdout }) => stdout.match(/"event":"up".*labs:/g)?.length === 2)
        assert.notInclude(each.child.stdout, ':4370"')
      }
    })
  )

  it.live("passes the conformance suite", () =>
    Effect.gen(function* () {
      // A busy machine needs more patience than the reader's.
      const cwd = yield* saveProject({
        "lab.test.ts": files["lab.test.ts"].replace("refusal:", 'patience: "30 seconds", $&')
      })
      const vitest = node(join(cwd, "node_modules/vitest/vitest.mjs"), "run", "--no-cache", "--testTimeout=60000")
      const { code, stderr, stdout } = yield* (yield* start(vitest, { cwd, env: { NO_COLOR: "1" }, ownGroup: true }))
        .ended
      assert.strictEqual(code, 0, stdout + stderr)
      assert.match(stdout, /Tests +\d{2,} passed/)
    })
  )
})
