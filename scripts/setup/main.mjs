/**
 * Installs the repository unless it is up to date. On Linux, that puts a newer Node in node_modules/.bin.
 *
 * Other scripts call this one through `npm run`. If they called `node` themselves, their shell would keep using the old one.
 */
import { root, say } from "../shared/bootstrap.mjs"
import { install } from "./install.mjs"

try {
  const hasPinnedNode = process.platform === "linux" && ["x64", "arm64"].includes(process.arch)
  if (!hasPinnedNode && process.versions.node.localeCompare("22.19", "en", { numeric: true }) < 0)
    throw new Error(`you need Node.js 22.19 or newer, and this is ${process.version}`)
  await install(root)
} catch (error) {
  say(`gc: ${error.message}`)
  process.exitCode = 1
}
