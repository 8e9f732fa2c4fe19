/** The project `long`. It has a file of its own, because only then can `--project long` select all of its parts. */
import { common, folder, project, root, within, withoutEpmd } from "./vitest.projects.ts"
import { posix } from "node:path"
import { defineConfig } from "vitest/config"

const alone = "*.alone.long.test.ts"

/** These tests start no process and open no socket. Like the quick tests, they share workers, which load effect and core only once. */
const inMemory = [
  "packages/core/test/**/protocol/**/!(frameDecoder).long.test.ts",
  "tests/core/test/**/!(alone).long.test.ts",
  "tests/sim/test/!(options).long.test.ts"
]

export default defineConfig({
  root,
  test: {
    ...common,
    ...within(240_000),
    name: "long",
    env: withoutEpmd,
    projects: [
      project("in memory", 2, {
        include: inMemory.filter((pattern) => posix.matchesGlob(pattern.split("/test/")[0] as string, folder)),
        isolate: false,
        maxWorkers: 4
      }),
      project("together", 2, {
        include: [`${folder}/test/**/*.long.test.{ts,mjs}`],
        exclude: [`**/${alone}`, ...inMemory],
        maxWorkers: 4
      }),
      // Each of these needs the whole machine.
      project("alone", 3, { include: [`${folder}/test/**/${alone}`], maxWorkers: 1 })
    ]
  }
})
