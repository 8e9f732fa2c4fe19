/** Takes the steps from the tarballs to an image out of the manual, and follows them. */
import { cpSync } from "node:fs"
import { join, matchesGlob, relative } from "node:path"
import { blocksIn, read, sectionIn } from "../../../tests/harness/src/markdown.ts"
import { readDockerfile } from "../../k8s/test/support/dockerfile.ts"
import { run } from "./commands.ts"

type Api = "Effect" | "plain Node"
type Manager = "npm" | "pnpm"

/** Returns a section of a page, without the parts for the other API. */
export const sectionOf = (page: string, heading: string, api: Api = "Effect") => {
  const section = sectionIn(read(`docs/${page}`), `## ${heading}`)
  return section.replaceAll(new RegExp(`<summary>With (?!${api}).*?</details>`, "gs"), "")
}

/** Returns the code of each block in a section. */
export const blocksOf = (section: string) => blocksIn(section).map(({ code }) => code)

/** Runs commands of the manual in a project. The `tarballs` folder stands for `~/gc-packages`. */
export const follow = (project: string, tarballs: string, commands: string, manager: Manager = "npm") => {
  const install = manager === "npm" ? "npm install" : "pnpm add --store-dir ../store"
  const script = commands.replaceAll("~/gc-packages", `"${tarballs}"`).replaceAll(/^npm install/gm, install)
  return run(project, 180, "bash", "-ec", script)
}

/** Follows the manual's Dockerfile without Docker. `root` stands for the root folder of the image. */
export const buildImage = async (project: string, root: string, manager: Manager) => {
  const section = sectionOf("deploy/platforms.md", "Build an image")
  const [forNpm = "", dockerignore = ""] = blocksOf(section)
  // The test uses the repository's pnpm, instead of installing the newest one on this machine.
  const pnpmStep = /`(RUN .*?)`/.exec(section)?.[1]?.replace(/npm install .*? && /, "") ?? ""
  const [stage] = readDockerfile(manager === "npm" ? forNpm : forNpm.replace(/^RUN .*/m, pnpmStep))
  const ignored = dockerignore.trimEnd().split("\n")
  const isKept = (path: string) => !ignored.some((pattern) => matchesGlob(relative(project, path), pattern))
  // The caches have to be empty, or they would supply a tarball that the image lacks.
  const env = [`npm_config_cache=${join(root, "cache")}`, `pnpm_config_store_dir=${join(root, "store")}`]
  const image = { workdir: root, user: "root", env, command: [] as ReadonlyArray<string> }
  for (const { instruction, value } of stage?.steps ?? []) {
    if (instruction === "ENV") env.push(value)
    if (instruction === "WORKDIR") image.workdir = join(root, value)
    if (instruction === "USER") image.user = value
    if (instruction === "CMD") image.command = JSON.parse(value)
    if (instruction === "RUN") await run(image.workdir, 180, "env", ...env, "sh", "-c", value)
    if (instruction === "COPY") {
      const [source = "", target = ""] = value.split(" ")
      cpSync(join(project, source), join(image.workdir, target), { recursive: true, filter: isKept })
    }
  }
  return image
}
