import { execFile } from "node:child_process"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import { expect, it } from "vitest"

it.each(["node", "effect"])("the default log of the %s API shows each of the adapter's warnings once", async (api) => {
  const program = fileURLToPath(new URL("support/warning.mjs", import.meta.url))
  const { stderr, stdout } = await promisify(execFile)(process.execPath, [program, api], { timeout: 50_000 })
  expect((stdout + stderr).match(/ignored a message|did not reach all servers/g)).toEqual([
    "ignored a message",
    "ignored a message",
    "did not reach all servers"
  ])
})
