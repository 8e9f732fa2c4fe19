import { existsSync, readdirSync } from "node:fs"
import { dirname, join } from "node:path"
import { fileURLToPath } from "node:url"

export const root = join(dirname(fileURLToPath(import.meta.url)), "../..")

/** Prints progress to stderr, since stdout belongs to the program that a task runs. */
export const say = (line) => process.stderr.write(`${line}\n`)

/** The folders of packages/, apps/ and tests/ that have a manifest. */
export const workspaceFolders = (groups = ["packages", "apps", "tests"]) =>
  groups
    .flatMap((group) =>
      existsSync(join(root, group)) ? readdirSync(join(root, group)).map((name) => `${group}/${name}`) : []
    )
    .filter((folder) => existsSync(join(root, folder, "package.json")))
    .sort((a, b) => (a < b ? -1 : 1))
