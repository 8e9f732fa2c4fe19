/**
 * Copies one of gc's discoveries under another name, as a third party would, and uses the copy with a core that lacks its private entry
 * points. The testkit and the transport still need those, so they get them under a name that the discovery can't know.
 */
import { cpSync, globSync, mkdirSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { root } from "../shared/bootstrap.mjs"
import { readManifest } from "../shared/sources.mjs"
import { run } from "./bounded.mjs"
import { threeNodes } from "./clusters.mjs"
import { tarballOf } from "./pack.mjs"

const projects = join(import.meta.dirname, "projects")

const rewrite = (folder, pattern, change) => {
  for (const file of globSync(pattern, { cwd: folder }).map((each) => join(folder, each)))
    writeFileSync(file, change(readFileSync(file, "utf8")))
}

const link = (target, path) => {
  mkdirSync(dirname(path), { recursive: true })
  symlinkSync(realpathSync(target), path)
}

/** Unpacks a package of gc, and renames the private entry points of core in it. */
const unpack = async (name, { env, modules, tarballs }) => {
  const at = join(modules, "@gc", name)
  mkdirSync(at, { recursive: true })
  const tarball = join(tarballs, tarballOf(readManifest(`packages/${name}`)))
  await run("tar", ["-xzf", tarball, "--strip-components=1"], { cwd: at, env, seconds: 60 })
  if (name === "core")
    rewrite(at, "package.json", (text) => text.replaceAll(/"\.\/(unstable\/|protocol")/g, '"./moved/$1'))
  else
    rewrite(at, "dist/**/*.{js,ts}", (text) =>
      text.replaceAll(/@gc\/core\/(unstable\/|protocol)/g, "@gc/core/moved/$1")
    )
}

/** Links what the copy and core need apart from the packed packages. */
const linkOthers = (original, modules) => {
  const { dependencies, devDependencies } = readManifest(original)
  const others = Object.keys({ ...dependencies, ...devDependencies }).filter((name) => !/^@gc\/(?!harness)/.test(name))
  for (const name of others) link(join(root, original, "node_modules", name), join(modules, name))
  for (const name of Object.keys(readManifest("packages/core").dependencies))
    link(join(root, "packages/core/node_modules", name), join(modules, name))
}

const writeCopy = (original, folder, name) => {
  const { name: originalName, publishConfig, type } = readManifest(original)
  for (const part of ["src", "test"]) cpSync(join(root, original, part), join(folder, part), { recursive: true })
  rewrite(folder, "{src,test}/**/*.ts", (text) => text.replaceAll(originalName, name))
  const { compilerOptions } = JSON.parse(readFileSync(join(root, "scripts/tsconfig.base.json"), "utf8"))
  const files = {
    "package.json": { name, version: "1.0.0", type, exports: publishConfig.exports },
    "tsconfig.json": { compilerOptions: { ...compilerOptions, emitDeclarationOnly: false }, include: ["src"] }
  }
  for (const [file, value] of Object.entries(files)) writeFileSync(join(folder, file), JSON.stringify(value))
}

/**
 * Builds a copy of the discovery `key` as `gc-discovery-copy`, runs its conformance suite, and forms a cluster with it. `seeds` is a
 * module whose `layer` takes the addresses of other nodes, as that of the static discovery does.
 */
export const useCopyOfDiscovery = async ({ compiler, env, folder, key, seeds, tarballs }) => {
  const [original, modules, name] = [`packages/discovery-${key}`, join(folder, "node_modules"), "gc-discovery-copy"]
  const inCopy = (...args) => run("node", args, { cwd: folder, env, seconds: 180 })
  for (const each of ["core", "testkit", "transport-tcp"]) await unpack(each, { env, modules, tarballs })
  linkOthers(original, modules)
  writeCopy(original, folder, name)
  await inCopy(compiler, "-p", ".")
  await inCopy(join(modules, "vitest/vitest.mjs"), "run", "test/suite.long.test.ts")

  const node = readFileSync(join(projects, "minimal/node.ts"), "utf8")
  writeFileSync(join(folder, "dist/minimal.ts"), node.replace("@gc/discovery-static", "./seeds.js"))
  writeFileSync(join(folder, "dist/node.js"), 'import "./minimal.ts"')
  cpSync(seeds, join(folder, "dist/seeds.js"))
  return threeNodes(folder, env)
}
