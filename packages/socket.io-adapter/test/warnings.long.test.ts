import { execFile } from "node:child_process"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import { expect, it } from "vitest"

it("the adapter's warnings reach the node's log and the app's listeners, and never touch stderr, which may be broken", async () => {
  const program = fileURLToPath(new URL("support/warning.mjs", import.meta.url))
  const { stderr, stdout } = await promisify(execFile)(process.execPath, [program], { timeout: 50_000 })
  expect(stdout.match(/^\w+(?=: ignored a message)/gm)).toEqual(["log", "GcAdapterWarning", "log", "GcAdapterWarning"])
  expect(stderr).not.toContain("ignored a message")
})
