import { Child, node } from "@gc/harness/Child"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, it } from "vitest"

it("a program written against the released API runs", async ({ onTestFinished }) => {
  const home = mkdtempSync(join(tmpdir(), "gc-compat-"))
  onTestFinished(() => rmSync(home, { recursive: true, force: true }))
  const program = new Child(node(new URL("../src/main.ts", import.meta.url)), { env: { HOME: home } })
  assert.deepStrictEqual(await program.ended, { code: 0, signal: null, stdout: "compat ok\n", stderr: "" })
})
