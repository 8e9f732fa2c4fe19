/** Gives tests the packages of gc as users get them. All test files share one build, which is renewed whenever a source has changed. */
import { execFile } from "node:child_process"
import { cpSync, existsSync, readdirSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { promisify } from "node:util"

const scripts = join(import.meta.dirname, "../../../scripts")

const run = promisify(execFile)

/** Returns the path of each tarball by the name of its package without the scope, such as `core`. Don't change these files. */
export const tarballs = async (): Promise<Readonly<Record<string, string>>> => {
  const { stdout: folder } = await run(process.execPath, [join(scripts, "build/packOnce.mjs")])
  return Object.fromEntries(
    readdirSync(folder).map((file) => [file.replaceAll(/^gc-|-\d+\.\d+\.\d+.*$/g, ""), join(folder, file)])
  )
}

/**
 * Installs packages with npm in a folder outside the repository, and returns its `node_modules`. A name such as `@gc/node` stands for
 * its tarball, and every other name comes from the registry. Peers are only installed if you name them.
 */
export const installPacked = async (project: string, names: ReadonlyArray<string>): Promise<string> => {
  const packed = await tarballs()
  const manifest = join(project, "package.json")
  if (!existsSync(manifest)) writeFileSync(manifest, JSON.stringify({ private: true }))
  const wanted = names.map((name) => (name.startsWith("@gc/") ? packed[name.slice("@gc/".length)] : undefined) ?? name)
  // Without the first flag, npm would ask the registry for the optional peers of `@gc/node`.
  await run("npm", ["--prefix", project, "install", "--legacy-peer-deps", "--no-audit", "--no-fund", ...wanted])
  return join(project, "node_modules")
}

/** Installs `@gc/node` beside the Next.js of `scripts/tools/nextjs`, and returns the project's `node_modules`. */
export const installWithNext = async (project: string): Promise<string> => {
  const { ensureTools } = (await import(join(scripts, "setup/install.mjs"))) as {
    readonly ensureTools: (name: string) => Promise<string>
  }
  const [tools, modules] = await Promise.all([ensureTools("nextjs"), installPacked(project, ["@gc/node"])])
  // Next.js doesn't follow a link out of its project.
  cpSync(join(tools, "node_modules"), modules, { recursive: true, verbatimSymlinks: true })
  return modules
}
