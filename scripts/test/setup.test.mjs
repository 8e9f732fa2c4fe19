import { execFileSync } from "node:child_process"
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, it, onTestFinished } from "vitest"
import { root } from "../shared/bootstrap.mjs"

it.for([
  ["keeps a pinned Node.js that runs", "#!/bin/sh\n", true],
  ["removes a pinned Node.js whose loader is missing", "#!/missing/loader\n", false],
  ["removes a pinned Node.js whose libraries are missing", "#!/bin/sh\nexit 127\n", false]
])("the set-up %s", ([, program, stays]) => {
  // Without a lockfile, there is nothing to install.
  const clone = mkdtempSync(join(tmpdir(), "gc-setup-"))
  onTestFinished(() => rmSync(clone, { recursive: true }))
  for (const each of ["scripts/setup", "scripts/shared"])
    cpSync(join(root, each), join(clone, each), { recursive: true })
  mkdirSync(join(clone, "node_modules/.bin"), { recursive: true })
  const pinned = join(clone, "node_modules/.bin/node")
  writeFileSync(pinned, program, { mode: 0o755 })
  execFileSync(process.execPath, [join(clone, "scripts/setup/main.mjs")], { stdio: "pipe" })
  expect(existsSync(pinned)).toBe(stays)
})
