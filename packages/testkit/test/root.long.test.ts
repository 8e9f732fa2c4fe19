import { assert, describe, it } from "@effect/vitest"
import { execFile } from "node:child_process"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"

const program = `
import { registerHooks } from "node:module"
const loaded = []
registerHooks({
  resolve: (specifier, context, next) => {
    const resolved = next(specifier, context)
    loaded.push(resolved.url)
    return resolved
  }
})
// Importing the suites throws outside vitest, but only after they have loaded it.
await import(process.argv[1]).catch(() => {})
process.stdout.write(JSON.stringify(loaded))
`

/** The URLs of all modules that Node loads for an entry point. */
const loadedFor = async (entry: string): Promise<ReadonlyArray<string>> => {
  const cwd = fileURLToPath(new URL("..", import.meta.url))
  const args = ["--input-type=module", "-e", program, entry]
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd, maxBuffer: 1 << 24 })
  return JSON.parse(stdout) as ReadonlyArray<string>
}

const isVitest = (url: string): boolean => /[/@]vitest\b/.test(url)

describe("the entry points of @gc/testkit", () => {
  it("load neither vitest nor the suites for the main entry point", async () => {
    const loaded = await loadedFor("@gc/testkit")
    assert.isTrue(
      loaded.some((url) => url.endsWith("/SimulatedNetwork.ts")),
      "the root is loaded"
    )
    assert.deepStrictEqual(
      loaded.filter((url) => isVitest(url) || url.includes("/suites/")),
      []
    )
  })

  it("load vitest for @gc/testkit/suites", async () => {
    assert.isAbove((await loadedFor("@gc/testkit/suites")).filter(isVitest).length, 0)
  })
})
