/** What the projects of vitest have in common. */
import { quickStart } from "../harness/src/Child.ts"
import { shared } from "./vitest.shared.ts"
import { existsSync } from "node:fs"
import { delimiter, dirname, join, posix, relative } from "node:path"
import type { TestUserConfig } from "vitest/config"

export const root = join(import.meta.dirname, "../..")

/** In the folder of a package, only its own tests run. */
export const folder = relative(root, process.cwd()).replaceAll("\\", "/") || "{packages/*,apps/*,tests/*,scripts}"

/** Returns those of these paths or patterns that belong to `folder`. */
export const inFolder = (paths: ReadonlyArray<string>): Array<string> =>
  paths.filter((path) => posix.matchesGlob(path, `${folder}/**`))

/** An editor starts vitest without the repository's Node and tools on the PATH. */
export const searchPath = [dirname(process.execPath), join(root, "node_modules/.bin"), process.env["PATH"]].join(
  delimiter
)

/** Hides Erlang's epmd, which tests must not start. Windows can't run the script that stands in for it, so its folder is left out. */
export const withoutEpmd = {
  PATH: [
    join(root, "scripts/test/programs"),
    ...searchPath.split(delimiter).filter((each) => !existsSync(join(each, "epmd.exe")))
  ].join(delimiter)
}

/** vitest doesn't pass `--exclude=PATTERN` on to projects. `test:with` needs it for the packages that reject its version of Effect. */
const excluded = process.argv.flatMap((argument) => /^--exclude=(.*)/.exec(argument)?.[1] ?? [])

export const common: TestUserConfig = {
  ...shared,
  execArgv: [quickStart],
  exclude: ["**/node_modules/**", "**/.released/**", ...excluded],
  setupFiles: [
    ...(process.platform === "win32" ? ["tests/config/vitest.windows.ts"] : []),
    ...(process.env["TEST_COSTS"] ? [join(import.meta.dirname, "vitest.costs.ts")] : [])
  ]
}

/** Hooks get longer than tests, because on a busy disk it can take minutes to delete the projects that a test has installed. */
export const within = (timeout: number) => ({ testTimeout: timeout, hookTimeout: 600_000 })

/** Returns a project that starts once those with a lower `groupOrder` have finished. */
export const project = (name: string, groupOrder: number, test: TestUserConfig) => ({
  extends: true as const,
  test: { ...test, name, sequence: { groupOrder } }
})
