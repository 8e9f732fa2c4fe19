/** Runs the examples from the testing guide in Jest, whose modules get their own copies of globals such as `Error`. */
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { codeOf } from "../../tests/harness/src/markdown.ts"
import { run } from "./bounded.mjs"

/** Makes the changes that the guide asks of a job in Jest, which can't fake `node:timers/promises`. */
const withGlobalTimer = (code) =>
  code
    .replace('import { setTimeout } from "node:timers/promises"\n', "")
    .replace("setTimeout(1_000, undefined, { signal })", "new Promise((resolve) => setTimeout(resolve, 1_000))")

/** Runs them in a CommonJS project that has @gc/node installed. */
export const runGuideInJest = async ({ env, project, tools }) => {
  const blocks = codeOf("docs/guides/testing.md", "js")
  const tests = blocks.filter((code) => /^test\(/m.test(code) && !code.includes('"node:test"'))
  for (const [index, code] of tests.entries()) {
    const required = withGlobalTimer(code)
      .replace(/^import (.*) from (.*)$/gm, "const $1 = require($2)")
      .replace(/\bvi\./g, "jest.")
    writeFileSync(join(project, `guide${index}.test.js`), required)
  }
  const jest = join(tools, "node_modules", "jest", "bin", "jest.js")
  const output = await run("node", [jest, "--rootDir", project, "--runInBand"], { cwd: project, env, seconds: 60 })
  if (tests.length < 3 || !output.includes(`${tests.length} passed, ${tests.length} total`)) {
    throw new Error(`Jest printed ${output.trim()}`)
  }
}
