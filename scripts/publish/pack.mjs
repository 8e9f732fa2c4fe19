/** Packs the built packages into a folder: `npm run pack -- ~/gc-packages`. */
import { mkdirSync, readdirSync } from "node:fs"
import { resolve } from "node:path"
import { say } from "../shared/bootstrap.mjs"
import { pack, tarballOf } from "../release/pack.mjs"
import { packages } from "../shared/sources.mjs"

const [folder, ...rest] = process.argv.slice(2)
if (folder === undefined || rest.length > 0) {
  say("gc: expected one folder for the tarballs: npm run pack -- ~/gc-packages")
  process.exit(2)
}
// npm runs this script in the repository. INIT_CWD is the folder where the user called npm.
const destination = resolve(process.env.INIT_CWD ?? ".", folder)
mkdirSync(destination, { recursive: true })
const published = packages()
process.stdout.write(`${(await pack(published, destination)).join("\n")}\n`)

// The manual installs `gc-core-*.tgz`. If that matches two versions, npm silently installs either one.
const otherVersions = new Set()
for (const file of readdirSync(destination)) {
  const [version] = /(?<=-)\d+\.\d+\.\d+.*(?=\.tgz$)/.exec(file) ?? []
  if (version === undefined) continue
  const owner = published.find(({ manifest }) => tarballOf({ name: manifest.name, version }) === file)
  if (owner !== undefined && owner.manifest.version !== version) otherVersions.add(version)
}
if (otherVersions.size > 0)
  say(
    `gc: warning: ${destination} also contains tarballs of gc ${[...otherVersions].join(" and ")}, so npm could install ` +
      "the wrong version; delete those tarballs, or move them to another folder, before you install gc"
  )
