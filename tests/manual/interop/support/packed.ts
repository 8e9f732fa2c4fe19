import { root } from "@gc/harness/markdown"
import { installPacked } from "@gc/harness/packed"
import { folder } from "@gc/harness/start"
import { Effect } from "effect"
import { readFileSync } from "node:fs"
import { join } from "node:path"

const { version } = JSON.parse(readFileSync(join(root, "tests/manual/node_modules/express/package.json"), "utf8"))

/** Installs the packed `@gc/node` and Express outside the repository, and returns that `node_modules` folder. */
export const install = Effect.flatMap(folder, (project) =>
  Effect.promise(() => installPacked(project, ["@gc/node", `express@${version}`]))
)
