import { Child, node } from "@gc/harness/Child"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, it } from "vitest"
import { command, timeout } from "./support/command.ts"

const passed = { code: 0, signal: null, stdout: "compat ok\n", stderr: "" }

it.for([
  ["0.0.1", "main"],
  ["0.1.0", "main4"],
  ["0.2.0", "main5"]
] as const)("a program written against %s runs", { timeout }, async ([, program], { onTestFinished }) => {
  const home = mkdtempSync(join(tmpdir(), "gc-compat-"))
  onTestFinished(() => rmSync(home, { recursive: true, force: true }))
  assert.deepStrictEqual(await new Child(command(program), { env: { HOME: home } }).ended, passed)
})

it("the packages still have every released command, entry point and name", { timeout }, async () => {
  assert.deepStrictEqual(await new Child(node(new URL("support/exports.ts", import.meta.url))).ended, passed)
})

it("services, errors and classes still have their released identities", { timeout }, async () => {
  assert.deepStrictEqual(await new Child(node(new URL("support/identities.ts", import.meta.url))).ended, passed)
})
