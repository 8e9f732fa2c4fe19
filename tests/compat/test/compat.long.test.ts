import { Child, node } from "@gc/harness/Child"
import { releases, releasesWithProgram } from "@gc/harness/released"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, it } from "vitest"
import { command, timeout } from "./support/command.ts"

const passed = { code: 0, signal: null, stdout: "compat ok\n", stderr: "" }

// The program of 0.0.2 needs servers, so interop/programs.test.ts runs it.
const withoutServers = releasesWithProgram.filter((release) => release !== "0.0.2")

it.for(withoutServers)("a program written against %s runs", { timeout }, async (release, { onTestFinished }) => {
  const { program } = releases[release]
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
