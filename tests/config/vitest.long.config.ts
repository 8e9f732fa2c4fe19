/** The project `long`. It has a file of its own, because only then can `--project long` select all of its parts. */
import { sized } from "../harness/src/size.ts"
import { common, folder, inFolder, project, root, within, withoutEpmd } from "./vitest.projects.ts"
import { defineConfig } from "vitest/config"

/** Each of these needs the whole machine. */
const alone = [
  `${folder}/test/**/*.alone.long.test.ts`,
  ...inFolder(sized([], ["apps/entities/test/faults.long.test.ts"]))
]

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
        include: inFolder(inMemory),
        exclude: alone,
        isolate: false,
        maxWorkers: 4
      }),
      project("together", 2, {
        include: [`${folder}/test/**/*.long.test.{ts,mjs}`],
        exclude: [...alone, ...inMemory],
        maxWorkers: 4
      }),
      project("alone", 3, { include: alone, maxWorkers: 1 })
    ]
  }
})
