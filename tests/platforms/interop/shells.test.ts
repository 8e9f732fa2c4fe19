import { codeOf } from "@gc/harness/markdown"
import { spawnSync } from "node:child_process"
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, it, onTestFinished } from "vitest"

const root = join(import.meta.dirname, "../../..")
const blocks = codeOf("README.md", "sh")

/** Pastes the blocks into a shell, and returns the calls of npm, npx and node, which only record their arguments. */
const paste = (...shell: ReadonlyArray<string>): ReadonlyArray<string> => {
  const home = mkdtempSync(join(tmpdir(), "gc-shell-"))
  onTestFinished(() => rmSync(home, { recursive: true }))
  mkdirSync(join(home, "gc-packages"))
  for (const name of readdirSync(join(root, "packages")))
    writeFileSync(join(home, `gc-packages/gc-${name}-1.0.0.tgz`), "")
  const doubles = ["npm", "npx", "node"].map((name) => `${name}() { echo ${name} "$@" >>~/calls; }\n`)
  // Without a session of its own, an interactive shell would read from the terminal of the tests.
  spawnSync("setsid", ["--wait", ...shell], {
    cwd: home,
    env: { HOME: home, PATH: process.env["PATH"] },
    input: [...doubles, ...blocks].join(""),
    timeout: 60_000
  })
  return readFileSync(join(home, "calls"), "utf8").replaceAll(home, "~").split("\n")
}

it("the README's commands get the same arguments at the prompts of zsh and bash", () => {
  expect(paste("zsh", "-f", "-i")).toStrictEqual(paste("bash", "--norc", "-i"))
})
