/** Publishes the external dependencies of the packages to the registry on loopback, from node_modules. */
import { execFileSync } from "node:child_process"
import { createHash } from "node:crypto"
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, realpathSync } from "node:fs"
import { dirname, join } from "node:path"
import { root, workspaceFolders } from "../shared/bootstrap.mjs"
import { packages, readManifest } from "../shared/sources.mjs"
import { run } from "./bounded.mjs"

const read = (folder) => JSON.parse(readFileSync(join(folder, "package.json"), "utf8"))

/** Resolves a package from a folder, like Node. */
const locate = (folder, name) => {
  for (let at = folder; at !== dirname(at); at = dirname(at)) {
    const found = join(at, "node_modules", name)
    if (existsSync(join(found, "package.json"))) return realpathSync(found)
  }
  throw new Error(`${name} is not installed, but ${folder} needs it`)
}

/** An old version of Node's types that apps still have, and the package that it depends on. */
export const oldNodeTypes = "@types/node@18"
const oldTypes = [oldNodeTypes, "undici-types@~5.26.4"]

const isOptional = (manifest, name) => manifest.peerDependenciesMeta?.[name]?.optional === true

/** The dependencies and peers of a package, except optional ones. */
const requirementsOf = (manifest) =>
  Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies }).filter((name) => !isOptional(manifest, name))

/** The folders of all direct and indirect external dependencies of these packages, by `name@version`. */
const externalPackages = (dependents) => {
  const found = new Map()
  const own = new Set(workspaceFolders().map((folder) => readManifest(folder).name))
  const visit = (folder, manifest) => {
    for (const name of requirementsOf(manifest)) {
      if (own.has(name)) continue
      const at = locate(folder, name)
      const of = read(at)
      const id = `${of.name}@${of.version}`
      if (found.has(id)) continue
      found.set(id, at)
      visit(at, of)
    }
  }
  for (const { folder, manifest } of dependents) visit(join(root, folder), manifest)
  return found
}

/** The manifest in a tarball. Its top folder is usually `package`, but has another name in the packages of `@types`. */
const manifestIn = (tarball) => {
  const tar = (...args) => execFileSync("tar", args, { encoding: "utf8" })
  const [top] = tar("-tzf", tarball).split("/", 1)
  return JSON.parse(tar("-xzOf", tarball, `${top}/package.json`))
}

/** Publishes a tarball like `npm publish`, whose start alone takes longer. */
const publish = async ({ manifest, tarball }, tag, url) => {
  const data = readFileSync(tarball)
  const { name, version } = manifest
  const file = `${name}-${version}.tgz`
  const digest = (algorithm, encoding) => createHash(algorithm).update(data).digest(encoding)
  const dist = {
    integrity: `sha512-${digest("sha512", "base64")}`,
    shasum: digest("sha1", "hex"),
    tarball: `${url}${name}/-/${file}`
  }
  const body = {
    _id: name,
    name,
    "dist-tags": { [tag]: version },
    versions: { [version]: { ...manifest, _id: `${name}@${version}`, dist } },
    _attachments: {
      [file]: { content_type: "application/octet-stream", data: data.toString("base64"), length: data.length }
    }
  }
  const fail = (reason) => {
    throw new Error(`cannot publish ${name}@${version} to the registry on loopback: ${reason}`)
  }
  const answer = await fetch(`${url}${encodeURIComponent(name)}`, {
    method: "PUT",
    // A busy registry can close an idle connection although the next request is already waiting on it.
    headers: { "content-type": "application/json", authorization: "Bearer anybody", connection: "close" },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(600_000)
  }).catch((error) => fail(error.cause ?? error))
  if (!answer.ok) fail(await answer.text())
}

/** Downloads the newest version in a range from the usual registry. */
const download = async ({ folder, spec, env }) => {
  mkdirSync(folder, { recursive: true })
  await run("npm", ["pack", spec], { cwd: folder, env, seconds: 120 })
  const tarball = join(folder, readdirSync(folder)[0])
  const manifest = manifestIn(tarball)
  return { id: `${manifest.name}@${manifest.version}`, manifest, tarball }
}

/**
 * Publishes the dependencies to the registry at `url`, with the oldest and the newest effect that core allows, `oldNodeTypes`, and the
 * dependencies of the `programs` in these folders.
 *
 * Returns the `name@version` of the packages' dependencies, the newest effect first. `env` is an environment with the usual registry.
 */
export const seed = async ({ folder, programs, url, env }) => {
  const required = externalPackages(packages())
  const others = externalPackages(programs.map((one) => ({ folder: one, manifest: readManifest(one) })))
  const { effect: range } = read(join(root, "packages", "core")).peerDependencies
  const oldest = await download({ folder: join(folder, "oldest"), spec: `effect@${range.replace("^", "")}`, env })
  const newest = await download({ folder: join(folder, "newest"), spec: `effect@${range}`, env })
  // Packing effect again would take longer than all the others together.
  const all = [...new Map([...required, ...others])].filter(([id]) => id !== oldest.id && id !== newest.id)
  for (const [index, [, from]] of all.entries()) {
    const place = join(folder, String(index))
    mkdirSync(place, { recursive: true })
    const inside = join(from, "node_modules")
    cpSync(from, join(place, "package"), {
      recursive: true,
      filter: (path) => path !== inside && !path.startsWith(`${inside}/`)
    })
    await run("tar", ["-czf", "seed.tgz", "package"], { cwd: place, env, seconds: 60 })
    await publish({ manifest: read(from), tarball: join(place, "seed.tgz") }, "latest", url)
  }
  for (const [index, spec] of oldTypes.entries()) {
    await publish(await download({ folder: join(folder, `types-${index}`), spec, env }), "oldest", url)
  }
  if (oldest.id !== newest.id) await publish(oldest, "oldest", url)
  await publish(newest, "latest", url)
  const external = [...required.keys()].filter((id) => !id.startsWith("effect@")).sort((a, b) => (a < b ? -1 : 1))
  return { external: [newest.id, ...external], oldestEffect: oldest.id }
}
