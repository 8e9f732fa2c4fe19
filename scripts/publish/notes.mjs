/** Prints the release note of the current version. */
import manifest from "../../package.json" with { type: "json" }
import { repositoryOf } from "./address.mjs"
import { currentVersion, releaseNotes, shortened, unwrapped } from "./versions.mjs"

const version = currentVersion()
const note = releaseNotes().get(version)
if (note === undefined) throw new Error(`CHANGELOG.md has no section for ${version}`)
const changelog = `https://github.com/${repositoryOf(manifest)}/blob/v${version}/CHANGELOG.md#all-changes`
process.stdout.write(`${unwrapped(shortened(note, changelog))}\n`)
