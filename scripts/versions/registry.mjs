/** Finds versions in the npm registry. */
import { execFile } from "node:child_process"
import { promisify } from "node:util"
import { root } from "../bootstrap.mjs"
import { readManifest } from "../sources.mjs"

/** Runs a program, and returns its stdout: npm writes warnings to stderr. */
export const outputOf = async (command, args, env = process.env) => {
  const { stdout } = await promisify(execFile)(command, args, { cwd: root, env, shell: process.platform === "win32" })
  return stdout.trim()
}

export const compare = (one, other) => one.localeCompare(other, "en", { numeric: true })

/** Finds the versions of a package in a range, or with a tag. */
const versionsIn = async (name, range) => {
  const found = await outputOf("npm", ["view", `${name}@${range}`, "version", "--json"]).catch((error) => {
    if (error.message.includes("E404")) return ""
    throw error
  })
  return found === "" ? [] : [JSON.parse(found)].flat().sort(compare)
}

const newestOf = async (name, range) => {
  const newest = (await versionsIn(name, range)).at(-1)
  if (newest === undefined)
    throw new Error(`the registry has no ${name}@${range}: "npm view ${name} versions" lists them`)
  return newest
}

/** Installs a version of Node with npx, and returns its path. */
export const nodeOf = async (wanted) => {
  const name = `node-${process.platform}-${process.arch}`
  const version = await newestOf(name, wanted === "newest" ? "latest" : wanted)
  return outputOf("npx", ["--yes", `--package=${name}@${version}`, "--", "node", "-p", "process.execPath"])
}

/**
 * The libraries that can be tried: the folder in which each is installed, its widest range, and the packages that are released
 * together with it.
 */
export const libraries = {
  effect: {
    folder: ".",
    range: () => readManifest("packages/core").peerDependencies.effect,
    companions: [
      "@effect/vitest",
      "@effect/platform-node",
      "@effect/platform-node-shared",
      "@effect/sql-pg",
      "@effect/sql-sqlite-node"
    ]
  },
  ws: {
    folder: "packages/transport-ws",
    range: () => readManifest("packages/transport-ws").dependencies.ws,
    companions: []
  },
  "socket.io": {
    folder: "packages/socket.io-adapter",
    range: () => readManifest("packages/socket.io-adapter").peerDependencies["socket.io"],
    companions: ["socket.io-client"]
  }
}

export const installedVersion = (name) => readManifest(`${libraries[name].folder}/node_modules/${name}`).version

/** Finds the version of a library for `oldest`, `newest`, a version or a range. */
export const versionOf = (name, wanted) => {
  if (wanted === "newest") return newestOf(name, "latest")
  if (wanted !== "oldest") return newestOf(name, wanted)
  return /\d+\.\d+\.\d+/.exec(libraries[name].range())[0]
}

/** A version of a library, and the nearest of each companion: not all have each patch. One without that minor version stays as it is. */
export const withCompanions = async (name, version) => {
  const nearest = async (one) => (await versionsIn(one, `~${version}`)).slice(0, 1).map((found) => [one, found])
  const found = (await Promise.all(libraries[name].companions.map(nearest))).flat()
  // The testkit accepts an older helper for vitest than effect.
  const { "@effect/vitest": helper, effect } = readManifest("packages/testkit").peerDependencies
  if (name === "effect" && effect === `^${version}`) found.push(["@effect/vitest", helper.slice(1)])
  return Object.fromEntries([[name, version], ...found])
}
