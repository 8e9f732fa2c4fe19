import { execFile } from "node:child_process"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import { expect, it } from "vitest"

it("a test cluster works under node:test, and lets the process exit", async () => {
  const program = fileURLToPath(new URL("programs/nodeTest.mjs", import.meta.url))
  const { stdout } = await promisify(execFile)(process.execPath, ["--test-reporter=tap", program], { timeout: 100_000 })
  expect(stdout).toContain("# pass 2")
})
