/** Upgrades an app that has @gc/cli in place, with the one command that the manual gives. */
import { cpSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { lastRelease, releasedFolder, unpackReleased } from "../../tests/harness/src/lastRelease.ts"
import { run } from "./bounded.mjs"
import { tryTwice } from "./clusters.mjs"
import { pnpm, settings } from "./managers.mjs"

const names = ["cli", "core", "ui", "discovery-epmd", "transport-tcp"]

/** Packs the last release as `version`. It isn't built, because only the manifests decide whether packages can be replaced. */
const packLastRelease = async (version, folder, env) => {
  await unpackReleased()
  return Promise.all(
    names.map(async (name) => {
      const [from, to] = [join(releasedFolder, "packages", name), join(folder, name)]
      cpSync(join(from, "src"), join(to, "src"), { recursive: true })
      const manifest = readFileSync(join(from, "package.json"), "utf8")
      writeFileSync(join(to, "package.json"), manifest.replaceAll(`${lastRelease.version}"`, `${version}"`))
      await run("tar", ["-czf", `${name}.tgz`, name], { cwd: folder, env, seconds: 60 })
      return `${to}.tgz`
    })
  )
}

/** Installs the previous release with npm and with pnpm, installs the `packed` one over it, and forms a cluster with its gcluster. */
export const upgradeInPlace = async ({ env, folder, outside, packed, url }) => {
  const next = names.map((name) => packed.find((one) => one.name === `@gc/${name}`))
  const [{ peerDependencies, version }] = next
  // Until the version is raised, no ranges could conflict, so the last release gets a lower one.
  const previous = version === lastRelease.version ? "0.0.0" : lastRelease.version
  const stages = [
    [previous, [`effect@${peerDependencies.effect}`, ...(await packLastRelease(previous, folder, env))]],
    [version, next.map(({ tarball }) => tarball)]
  ]
  for (const [manager, command] of Object.entries({ npm: "npm", pnpm: await pnpm(outside) })) {
    const at = join(folder, manager)
    cpSync(new URL("projects/program", import.meta.url), at, { recursive: true })
    writeFileSync(join(at, "package.json"), JSON.stringify({ name: "project", private: true }))
    for (const [expected, specs] of stages) {
      const output = await run(command, ["add", ...specs], { cwd: at, env: { ...env, ...settings(url) }, seconds: 120 })
      if (output.includes("ERESOLVE")) throw new Error(`${manager} warned of a conflict in ${expected}:\n${output}`)
      for (const { name } of next) {
        const found = JSON.parse(readFileSync(join(at, "node_modules", name, "package.json"), "utf8")).version
        if (found !== expected) throw new Error(`${manager} installed ${name}@${found}: expected ${expected}`)
      }
    }
    await tryTwice(at, env)
  }
}
