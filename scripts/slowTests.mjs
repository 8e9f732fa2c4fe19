/** Says which folders have slow tests, and which package runs them as a task of turbo. */
import { existsSync, readdirSync } from "node:fs"
import { join } from "node:path"
import { root, workspaceFolders } from "./bootstrap.mjs"

/** For each task, the folder of its tests in a package, and the end of their names. */
export const slowTasks = {
  "test:long": { folder: "test", name: /\.long\.test\.(ts|mjs)$/ },
  "test:interop": { folder: "interop", name: /\.test\.ts$/ }
}

const foldersIn = (group) => readdirSync(join(root, group)).map((name) => `${group}/${name}`)

/** The folders with tests of this task that belong to a package. The root, `.`, stands in for all folders without a manifest. */
export const testFoldersOf = (owner, task) => {
  const { folder, name } = slowTasks[task]
  const packages = workspaceFolders()
  const others = ["scripts", ...["packages", "apps", "tests"].flatMap(foldersIn)].filter(
    (one) => !packages.includes(one)
  )
  return (owner === "." ? others : [owner])
    .map((one) => `${one}/${folder}/`)
    .filter((path) => existsSync(join(root, path)))
    .filter((path) => readdirSync(join(root, path), { recursive: true }).some((file) => name.test(file)))
}
