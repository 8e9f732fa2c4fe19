/** Reads the versions of gc from the manifests, the changesets and the changelog. All packages share one version. */
import { existsSync, readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { root } from "../shared/bootstrap.mjs"

const read = (folder, file) => readFileSync(join(folder, file), "utf8")

export const currentVersion = (folder = root) => JSON.parse(read(folder, "packages/core/package.json")).version

const bumps = ["major", "minor", "patch"]

/** The changesets that haven't been released, each with its file's name, its text and the kinds of bump that it asks for. */
const pendingChanges = (folder = root) =>
  readdirSync(join(folder, ".changeset"))
    .filter((name) => name.endsWith(".md") && name !== "README.md")
    .sort((a, b) => (a < b ? -1 : 1))
    .map((name) => {
      const [, head, text] = /^---$(.*?)^---$(.*)/ms.exec(read(folder, `.changeset/${name}`)) ?? []
      if (head === undefined) throw new Error(`.changeset/${name} doesn't start with a list of packages between ---`)
      return { name, text: text.trim(), bumps: bumps.filter((bump) => new RegExp(`: *["']?${bump}\\b`).test(head)) }
    })

/** The version that the changesets lead to. Without any, this is the current version. */
export const nextVersion = (folder = root) => {
  const asked = pendingChanges(folder).flatMap((change) => change.bumps)
  const place = bumps.findIndex((bump) => asked.includes(bump))
  if (place === -1) return currentVersion(folder)
  return currentVersion(folder)
    .split(".")
    .map((number, index) => (index < place ? number : index === place ? Number(number) + 1 : 0))
    .join(".")
}

/** The word with which an entry of a changeset starts, and the heading that it gets in the changelog. */
const headings = {
  Breaking: "Before you upgrade",
  Added: "What's new",
  Changed: "What you may notice",
  Fixed: "Fixes"
}
const label = new RegExp(`^(${Object.keys(headings).join("|")}):\\s+`, "m")

/** Starts a sentence with a capital, unless its first word is a name such as gc or socket.io. */
const capitalised = (text) =>
  text.replace(/^(?!(?:gc|gcluster|epmd|npm|pnpm)\b)[a-z](?=[a-z'-]*[\s,])/, (letter) => letter.toUpperCase())

/** Splits a changeset into list items. Each line that starts with a label begins a new one. */
const entriesOf = ({ name, text }) => {
  const [before, ...parts] = text.split(label)
  if (before !== "")
    throw new Error(`.changeset/${name} has to start with one of "${Object.keys(headings).join(':", "')}:"`)
  return parts.flatMap((kind, index) =>
    index % 2 === 0 ? { kind, item: `- ${capitalised(parts[index + 1].trim()).replaceAll(/\n(?=.)/g, "\n  ")}` } : []
  )
}

const packageOf = (item) => /^- `(@gc\/[^`]+)`/.exec(item)?.[1] ?? ""
const isAboutManual = (item) => item.startsWith("- Manual:")

/** Sorts entries by their package, and puts corrections to the manual last. */
const byPackage = (one, other) =>
  Number(isAboutManual(one)) - Number(isAboutManual(other)) || packageOf(one).localeCompare(packageOf(other), "en")

/** The note for the next version. It groups the changesets by kind, below the text of `.changeset/summary.md` if there is one. */
export const nextNote = (folder = root) => {
  const changes = pendingChanges(folder).filter(({ text }) => text !== "")
  const summary = changes.find(({ name }) => name === "summary.md")
  const entries = changes.filter((change) => change !== summary).flatMap(entriesOf)
  const groups = Object.entries(headings).flatMap(([kind, heading]) => {
    const items = entries.filter((entry) => entry.kind === kind).map(({ item }) => item)
    return items.length === 0 ? [] : `### ${heading}\n\n${items.toSorted(byPackage).join("\n")}`
  })
  return (summary === undefined ? groups : [summary.text, ...groups]).join("\n\n")
}

/** Replaces the list of fixes with a link to the changelog, unless the note starts with that list. */
export const shortened = (note, changelog) =>
  note.replace(
    new RegExp(`(?<=\n### ${headings.Fixed}\n\n).*?(?=\n\n### |$)`, "s"),
    () => `The [changelog](${changelog}) lists all fixes.`
  )

const versionHeading = /^## (?=\d+\.\d+\.\d+$)/m

/** Adds a version's section to the text of the changelog, between its introduction and the earlier versions. */
export const withRelease = (changelog, version, note) => {
  const [introduction, ...earlier] = changelog.split(versionHeading)
  return `${[introduction, `${version}\n\n${note}`, ...earlier].map((part) => part.trimEnd()).join("\n\n## ")}\n`
}

/** The text under each version in CHANGELOG.md, starting with the newest. */
export const releaseNotes = (folder = root) => {
  const text = existsSync(join(folder, "CHANGELOG.md")) ? read(folder, "CHANGELOG.md") : ""
  const sections = text.split(versionHeading).slice(1)
  return new Map(sections.map((section) => [section.split("\n", 1)[0], section.replace(/^.*/, "").trim()]))
}

/** Joins the lines of each paragraph and list item, because GitHub shows every line break in the note of a release. */
export const unwrapped = (note) =>
  note.replaceAll(/^ *(?:```[^]*?```|#.*)\n?|(?<=\S)\n *(?=\S)(?![-*] |\d+\. |[#|>]|```)/gm, (found) =>
    found.startsWith("\n") ? " " : found
  )
