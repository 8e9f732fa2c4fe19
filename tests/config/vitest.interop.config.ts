/** The project `interop`. It has a file of its own, because only then can `--project interop` select both of its parts. */
import { sized } from "../harness/src/size.ts"
import { common, folder, inFolder, project, root, within } from "./vitest.projects.ts"
import { join } from "node:path"
import { defineConfig } from "vitest/config"

/** These keep every core busy, so that the tests beside them would time out. */
const alone = [
  "tests/processes/interop/nemesis.test.ts",
  "packages/discovery-postgres/interop/many.test.ts",
  "packages/discovery-redis/interop/many.test.ts",
  ...sized(
    [],
    [
      "tests/processes/interop/rollout.test.ts",
      "apps/entities/interop/faults.test.ts",
      "tests/host/interop/host.test.ts"
    ]
  )
]

const globalSetup = join(root, "scripts/interop/programs.mjs")

export default defineConfig({
  root,
  test: {
    ...common,
    ...within(120_000),
    name: "interop",
    projects: [
      project("together", 4, {
        include: [`${folder}/interop/**/*.test.ts`],
        exclude: alone,
        globalSetup,
        maxWorkers: 4
      }),
      project("alone", 5, { include: inFolder(alone), globalSetup, maxWorkers: 1 })
    ]
  }
})
