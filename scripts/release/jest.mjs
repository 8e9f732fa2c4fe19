/** Runs the example from the testing guide in Jest, whose modules get their own copies of globals such as `Error`. */
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { root } from "../bootstrap.mjs"
import { run } from "./bounded.mjs"

/** Runs it in a CommonJS project that has @gc/node installed. */
export const runGuideInJest = async ({ env, project, tools }) => {
  const guide = readFileSync(join(root, "docs", "guides", "testing.md"), "utf8")
  const [, code] = /^## Test with Jest[^]*?```js\n([^]*?)```/m.exec(guide)
  const required = code.replace(/^import (.*) from (.*)$/gm, "const $1 = require($2)")
  writeFileSync(join(project, "guide.test.js"), required)
  const jest = join(tools, "node_modules", "jest", "bin", "jest.js")
  const output = await run("node", [jest, "--rootDir", project], { cwd: project, env, seconds: 60 })
  if (!output.includes("1 passed, 1 total")) throw new Error(`Jest printed ${output.trim()}`)
}
