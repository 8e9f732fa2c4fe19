/** Compiles files against the packages of a release: `node compileAgainst.ts VERSION FILE…`. */
import { allReleases, folderOf, unpackReleased } from "@gc/harness/released"
import { spawnSync } from "node:child_process"
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { basename, join } from "node:path"
import { fileURLToPath } from "node:url"

const inRepository = (path: string): string => fileURLToPath(new URL(`../../../../${path}`, import.meta.url))

const [version, ...files] = process.argv.slice(2)
const release = allReleases.find((each) => each === version)
if (release === undefined || files.length === 0) {
  throw new Error(`expected one of the versions ${allReleases.join(", ")}, followed by the files to compile`)
}

await unpackReleased(release)
const project = mkdtempSync(join(folderOf(release), "project-"))
try {
  for (const file of files) copyFileSync(file, join(project, basename(file)))
  const compilerOptions = {
    composite: false,
    incremental: false,
    noEmit: true,
    noUnusedLocals: false,
    rootDir: "..",
    tsBuildInfoFile: null,
    lib: ["es2024"]
  }
  const config = { extends: inRepository("scripts/tsconfig.base.json"), compilerOptions }
  writeFileSync(join(project, "tsconfig.json"), JSON.stringify(config))
  writeFileSync(join(project, "package.json"), JSON.stringify({ type: "module" }))
  const compiler = inRepository("node_modules/typescript/bin/tsc")
  process.exitCode = spawnSync(process.execPath, [compiler], { cwd: project, stdio: "inherit" }).status ?? 1
} finally {
  rmSync(project, { recursive: true })
}
