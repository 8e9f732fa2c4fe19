/** The project `long`. It has a file of its own, because only then can `--project long` select both of its parts. */
import { common, folder, project, root, within, withoutEpmd } from "./vitest.projects.ts"
import { defineConfig } from "vitest/config"

const alone = "*.alone.long.test.ts"

export default defineConfig({
  root,
  test: {
    ...common,
    ...within(240_000),
    name: "long",
    env: withoutEpmd,
    projects: [
      project("together", 2, {
        include: [`${folder}/test/**/*.long.test.{ts,mjs}`],
        exclude: [`**/${alone}`],
        maxWorkers: 4
      }),
      // Each of these needs the whole machine.
      project("alone", 3, { include: [`${folder}/test/**/${alone}`], maxWorkers: 1 })
    ]
  }
})
