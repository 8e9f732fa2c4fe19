import { execFileSync } from "node:child_process"
import { describe, expect, it } from "vitest"
import { lastRelease } from "../../tests/harness/src/lastRelease.ts"
import { readManifest } from "../shared/sources.mjs"
import { admits } from "../versions/ranges.mjs"

const template = readManifest("apps/third-party-discovery/template")

/** The packages of gc that the author of a discovery installs. */
const installed = ["core", "node", "testkit"].map((name) => readManifest(`packages/${name}`))

const releasedTemplate = () => {
  const file = `${lastRelease.commit}:apps/third-party-discovery/template/package.json`
  return JSON.parse(execFileSync("git", ["show", file], { cwd: import.meta.dirname, encoding: "utf8" }))
}

/** The versions that each template pins. Copies of a released template keep theirs. */
const pinned = {
  "the template of the last release": releasedTemplate().devDependencies,
  "the current template": template.devDependencies
}

describe("a discovery package that is made from the template", () => {
  it("depends on nothing at run time, so that an app can install it beside any release", () => {
    expect({ ...template.dependencies, ...template.peerDependencies }).toEqual({})
  })

  it("can be developed with later releases", () => {
    const ranges = Object.entries(template.devDependencies).filter(([name]) => name.startsWith("@gc/"))
    expect(ranges).toEqual(installed.map(({ name, version }) => [name, `${version.split(".")[0]}.x`]))
  })

  it.each(Object.entries(pinned))("satisfies the peer dependencies of gc with the versions in %s", (_, versions) => {
    const conflicts = installed.flatMap(({ name, peerDependencies }) =>
      Object.entries(peerDependencies)
        .filter(([peer, range]) => !peer.startsWith("@gc/") && !admits(range, versions[peer] ?? "none"))
        .map(([peer, range]) => `${name} requires ${peer} ${range}, but the template has ${versions[peer]}`)
    )
    expect(conflicts).toEqual([])
  })
})
