/** Finds versions in the npm registry. */
import { execFile } from "node:child_process"
import { promisify } from "node:util"
import { root } from "../shared/bootstrap.mjs"
import { packages, readManifest } from "../shared/sources.mjs"
import { invocationOf } from "../shared/spawn.mjs"

/** Runs a program, and returns its stdout: npm writes warnings to stderr. */
export const outputOf = async (command, args, env = process.env) => {
  const { file, shell, words } = invocationOf(command, args)
  const { stdout } = await promisify(execFile)(file, words, { cwd: root, env, shell })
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
  const version = await newestOf(name, { newest: "latest", oldest: oldestNode }[wanted] ?? wanted)
  return outputOf("npx", ["--yes", `--package=${name}@${version}`, "--", "node", "-p", "process.execPath"])
}

/** The packages that are released together with a library, and so have to follow its version. */
const companions = {
  effect: [
    "@effect/vitest",
    "@effect/platform-node",
    "@effect/platform-node-shared",
    "@effect/sql-pg",
    "@effect/sql-sqlite-node"
  ],
  "socket.io": ["socket.io-client"]
}

/** Returns the lowest version of a range such as `>=26` or `~4.1.0 || ~4.2.1`. `*` has none. */
export const lowerEndOf = (range) => {
  const [, major, minor = 0, patch = 0] = /(\d+)(?:\.(\d+))?(?:\.(\d+))?/.exec(range) ?? []
  return major === undefined ? undefined : `${major}.${minor}.${patch}`
}

/** The oldest Node that a published package accepts. */
export const oldestNode = packages()
  .map(({ manifest }) => lowerEndOf(manifest.engines.node))
  .sort(compare)[0]

const declared = packages().flatMap(({ folder, manifest }) =>
  Object.entries({ ...manifest.dependencies, ...manifest.peerDependencies })
    .filter(([name]) => !name.startsWith("@gc/") && !Object.values(companions).flat().includes(name))
    // The types of Node are accepted in any version, so that an app keeps those of the Node that it runs on.
    .map(([name, range]) => [name, { folder, oldest: name === "@types/node" ? oldestNode : lowerEndOf(range) }])
    .filter(([, { oldest }]) => oldest !== undefined)
)

/** The libraries that the published packages declare, each with the oldest version that one of them accepts, and that one's folder. */
export const libraries = Object.fromEntries(
  declared.sort(([one, a], [other, b]) => compare(one, other) || compare(b.oldest, a.oldest))
)

/** The libraries whose schemas `@gc/node` reads. No package declares them, so they have no oldest version. */
export const schemaLibraries = ["arktype", "joi", "valibot", "yup", "zod"]

export const installedVersion = (name) =>
  readManifest(`${libraries[name]?.folder ?? "tests/fuzz"}/node_modules/${name}`).version

/** Finds the version of a library for `oldest`, `newest`, a version or a range. */
export const versionOf = (name, wanted) => {
  if (wanted !== "oldest") return newestOf(name, wanted === "newest" ? "latest" : wanted)
  if (name in libraries) return libraries[name].oldest
  throw new Error(`no package declares an oldest version of ${name}: give a version or a range`)
}

/** A version of a library, and the nearest of each companion: not all have each patch. One without that minor version stays as it is. */
export const withCompanions = async (name, version) => {
  const nearest = async (one) => (await versionsIn(one, `~${version}`)).slice(0, 1).map((found) => [one, found])
  const found = (await Promise.all((companions[name] ?? []).map(nearest))).flat()
  // The testkit accepts an older helper for vitest than effect.
  const { "@effect/vitest": helper, effect } = readManifest("packages/testkit").peerDependencies
  if (name === "effect" && effect === `^${version}`) found.push(["@effect/vitest", helper.slice(1)])
  return Object.fromEntries([[name, version], ...found])
}
