/** The packages of released commits. */
import { execFile } from "node:child_process"
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import { isFull } from "./size.ts"

/**
 * Every release that this commit has to work with, oldest first. `program` names its program in `tests/compat/src`. A release that
 * added no public name shares the program of the previous one.
 */
export const releases = {
  "0.0.1": { commit: "2452f11bf385e61ac61a08cb89bd6300d999b236", program: "main" },
  "0.0.2": { commit: "cf2a4879d977537b6adc6369db008f2c68671786", program: "main2" },
  "0.0.3": { commit: "7130eaee8a442cf226800d417047f0c5a8432718", program: "main3" },
  "0.1.0": { commit: "f3360b39c85808ac5db01439ad4d7a96394b2c2f", program: "main4" },
  "0.2.0": { commit: "4b90bb2b86f76837df70824d99ebdc2914d946f6", program: "main5" },
  "0.3.0": { commit: "7203f5456c2ef652bf33d3f7d07c0fd1dea43090", program: "main6" },
  "0.4.0": { commit: "245cd3c93256f5a5b53505caac92471c9695f2e7", program: "main7" },
  "0.4.1": { commit: "51ea1c3889f8c43b3246f4acd7b920e2cdb1d391", program: "main8" },
  "0.4.2": { commit: "77d7fbeff68c147582fe0bf140aaaea8a4f8cb8c", program: "main8" },
  "0.4.3": { commit: "98c12fca288aa66a7520e510d4fa08415437278e", program: "main8" },
  "0.4.4": { commit: "c1c704be3ecbe97e23a036412f205a7518f293c9", program: "main8" },
  "0.4.5": { commit: "51ae33da471dd68729489ed6147eae414f8eb439", program: "main8" },
  "0.4.6": { commit: "27678c146ae271d94b973e8730f483eded0cba0c", program: "main8" },
  "0.4.7": { commit: "649bb254c3f19c039b2e84607697cabb41d0a426", program: "main8" },
  "0.4.8": { commit: "717618755e92c4d9fbf287f196f7d2118158b234", program: "main8" },
  "0.4.9": { commit: "1cb00245051e4d26564920da4b600345aa752270", program: "main8" }
} as const

/** The version of a release. */
export type Release = keyof typeof releases

export const allReleases = Object.keys(releases) as ReadonlyArray<Release>

/** The releases that have a program of their own. */
export const releasesWithProgram: ReadonlyArray<Release> = allReleases.filter(
  (release) => release === allReleases.find((each) => releases[each].program === releases[release].program)
)

export const latest = allReleases.at(-1) as Release

/** The releases that a later one only repairs, and whose nodes are therefore left to the full size. */
const superseded: ReadonlySet<Release> = new Set([
  "0.4.0",
  "0.4.1",
  "0.4.2",
  "0.4.3",
  "0.4.4",
  "0.4.5",
  "0.4.6",
  "0.4.7",
  "0.4.8"
])

/** The releases whose nodes take part in the tests at the size of this run, oldest first. */
export const testedReleases: ReadonlyArray<Release> = allReleases.filter((each) => isFull || !superseded.has(each))

/** Returns the tested releases from this one onwards. */
export const since = (first: Release): ReadonlyArray<Release> =>
  testedReleases.filter((each) => allReleases.indexOf(each) >= allReleases.indexOf(first))

/** The releases that have no presence, and therefore let a program open its channels. */
export const releasesWithoutPresence: ReadonlyArray<Release> = ["0.0.1", "0.0.2"]

const root = fileURLToPath(new URL("../../../", import.meta.url))
const cache = fileURLToPath(new URL("../.released/", import.meta.url))

const run = promisify(execFile)

/** The folder with the packages of a release. Modules in it import `@gc/*` from there. */
export const folderOf = (release: Release): string => join(cache, release)

const unpack = async (release: Release, folder: string): Promise<void> => {
  const archive = join(folder, "packages.tar")
  try {
    await run("git", ["-C", root, "archive", `--output=${archive}`, releases[release].commit, "packages"])
  } catch (error) {
    const remedy = "fetch the whole history with git fetch --unshallow"
    throw new Error(`cannot read the packages of ${release}: ${(error as Error).message}: ${remedy}`, {
      cause: error
    })
  }
  await run("tar", ["-xf", archive, "-C", folder])
  rmSync(archive)
  mkdirSync(join(folder, "node_modules"))
  symlinkSync(join("..", "packages"), join(folder, "node_modules", "@gc"))
}

/** Unpacks the packages of a release from the history of this clone, once. Node runs their sources without a build. */
export const unpackReleased = async (release: Release): Promise<void> => {
  const folder = folderOf(release)
  if (existsSync(folder)) return
  mkdirSync(cache, { recursive: true })
  const draft = mkdtempSync(join(cache, "draft-"))
  try {
    await unpack(release, draft)
    renameSync(draft, folder)
  } catch (error) {
    // Another process may have unpacked them first.
    if (!existsSync(folder)) throw error
  } finally {
    rmSync(draft, { recursive: true, force: true })
  }
}
