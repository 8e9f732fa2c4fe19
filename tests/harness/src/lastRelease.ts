/** The packages of the last release, which this commit has to work with. */
import { execFile } from "node:child_process"
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"

export const lastRelease = { version: "0.8.0", commit: "9b57cfdb3683f4d8b853b6268e082b7b62145d7e" } as const

const root = fileURLToPath(new URL("../../../", import.meta.url))
const cache = fileURLToPath(new URL("../.released/", import.meta.url))

const run = promisify(execFile)

/** The folder with the packages of the last release. Modules in it import `@gc/*` from there. */
export const releasedFolder: string = join(cache, lastRelease.version)

const unpack = async (folder: string): Promise<void> => {
  const { commit, version } = lastRelease
  const archive = join(folder, "packages.tar")
  try {
    await run("git", ["-C", root, "archive", `--output=${archive}`, commit, "packages"])
  } catch (error) {
    const fix = "fetch the whole history with git fetch --unshallow"
    throw new Error(`cannot read the packages of ${version}: ${(error as Error).message}: ${fix}`, {
      cause: error
    })
  }
  await run("tar", ["-xf", archive, "-C", folder])
  rmSync(archive)
  mkdirSync(join(folder, "node_modules"))
  symlinkSync(join("..", "packages"), join(folder, "node_modules", "@gc"))
}

/** Unpacks the packages of the last release from the history of this clone into `releasedFolder`, once. Node runs their sources without a build. */
export const unpackReleased = async (): Promise<void> => {
  if (existsSync(releasedFolder)) return
  mkdirSync(cache, { recursive: true })
  const draft = mkdtempSync(join(cache, "draft-"))
  try {
    await unpack(draft)
    renameSync(draft, releasedFolder)
  } catch (error) {
    // Another process may have unpacked them first.
    if (!existsSync(releasedFolder)) throw error
  } finally {
    rmSync(draft, { recursive: true, force: true })
  }
}

/** Changes a command that starts with Node's executable, so that its program uses the last release. Call `unpackReleased` first. */
export const asReleased = (command: ReadonlyArray<string>): ReadonlyArray<string> =>
  command.toSpliced(1, 0, `--import=${new URL("withLastRelease.ts", import.meta.url).href}`)
