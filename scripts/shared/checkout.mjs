import { execFileSync } from "node:child_process"
import { cpSync, existsSync, mkdirSync } from "node:fs"
import { dirname, join } from "node:path"
import { root } from "./bootstrap.mjs"

/** The files of this checkout, except those that git ignores. */
export const checkoutFiles = () => {
  const args = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"]
  const listed = execFileSync("git", args, { cwd: root, encoding: "utf8", maxBuffer: 1 << 26 })
  return listed.split("\0").filter((name) => name !== "" && existsSync(join(root, name)))
}

/** Copies those files to a folder. */
export const copyCheckout = (destination) => {
  for (const file of checkoutFiles()) {
    mkdirSync(dirname(join(destination, file)), { recursive: true })
    cpSync(join(root, file), join(destination, file), { verbatimSymlinks: true })
  }
}
