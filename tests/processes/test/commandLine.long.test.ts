import { assert, describe, it } from "@effect/vitest"
import { spawnSync } from "node:child_process"
import { fileURLToPath } from "node:url"
import { scenarios } from "../src/scenarios/all.ts"

const main = fileURLToPath(new URL("../src/main.ts", import.meta.url))

const run = (...args: ReadonlyArray<string>) => {
  const { status, stderr, stdout } = spawnSync(process.execPath, ["--no-warnings", main, ...args], { encoding: "utf8" })
  return { status, stderr, stdout }
}

describe("npm run processes", () => {
  it("lists its options and scenarios with --help", () => {
    const { status, stderr, stdout } = run("--help")
    assert.deepStrictEqual({ status, stderr }, { status: 0, stderr: "" })
    for (const word of ["--nodes", "--only", "--json", "exit code", ...scenarios.map(({ name }) => `  ${name} `)]) {
      assert.include(stdout, word)
    }
  })

  it("rejects a wrong option in one line with exit code 2, and runs no scenario", () => {
    for (const [args, line] of [
      [["--what"], "Unknown option '--what'"],
      [["--nodes", "3"], 'option "--nodes" is 3: expected an integer from 4 to 30'],
      [
        ["--only", "kil"],
        `there is no scenario "kil": expected one of ${scenarios.map(({ name }) => name).join(", ")}`
      ],
      [["kill"], "Unexpected argument 'kill'"]
    ] as const) {
      const stderr = `processes: ${line} (--help lists the options)\n`
      assert.deepStrictEqual(run(...args), { status: 2, stderr, stdout: "" })
    }
  })
})
