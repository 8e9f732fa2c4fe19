/** Prints the release note of the current version. */
import manifest from "../../package.json" with { type: "json" }
import { repositoryOf } from "./address.mjs"
import { currentVersion, releaseNotes, shortened, unwrapped } from "./versions.mjs"

const version = currentVersion()
const note = releaseNotes().get(version)
if (note === undefined) throw new Error(`CHANGELOG.md has no section for ${version}`)
const changelog = `https://github.com/${repositoryOf(manifest)}/blob/v${version}/CHANGELOG.md`
// The headings of a release on GitHub have no anchors, so links to them lead to the changelog.
const text = shortened(note, "#fixes").replaceAll("](#", `](${changelog}#`)
process.stdout.write(`${unwrapped(text)}\n`)
