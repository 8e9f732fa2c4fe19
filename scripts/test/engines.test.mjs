import { spawnSync } from "node:child_process"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { runInNewContext } from "node:vm"
import { expect, it } from "vitest"
import { root } from "../shared/bootstrap.mjs"
import { engineCheck } from "../build/engines.mjs"
import { importsOf, readManifest } from "../shared/sources.mjs"

const program = join(root, "packages/cli/src/bin.ts")

const check = (node) =>
  runInNewContext(engineCheck({ name: "@gc/core", engines: { node: ">=26" } }), {
    process: { version: `v${node}`, versions: { node } }
  })

it.each(["18.20.8", "20.20.2", "22.19.0", "24.21.0", "25.9.0"])("the libraries reject Node %s", (version) => {
  expect(() => check(version)).toThrow(`@gc/core needs Node.js 26 or newer, and this is v${version}`)
})

it.each(["26.0.0", "27.1.0", "100.0.0"])("the libraries accept Node %s", (version) => {
  expect(() => check(version)).not.toThrow()
})

it("gcluster rejects an old Node in one sentence, before it loads modules that need a newer one", () => {
  const old = `data:text/javascript,Object.defineProperty(process, "versions", { value: { node: "24.21.0" } })`
  const { status, stderr, stdout } = spawnSync("node", ["--import", old, program, "--version"], { encoding: "utf8" })
  const oldest = readManifest("packages/cli").engines.node.replace(">=", "")
  expect({ status, stdout }).toEqual({ status: 1, stdout: "" })
  expect(stderr).toBe(
    `gcluster needs Node.js ${oldest} or later, but you are running ${process.version}. Upgrade Node.js and try again.\n`
  )
  const [beforeCheck] = readFileSync(program, "utf8").split("\nif (")
  expect(importsOf(beforeCheck)).toEqual(["node:fs"])
})
