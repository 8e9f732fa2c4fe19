/** Reads the versions of gc from the manifests, the changesets and the changelog. All packages share one version. */
import { existsSync, readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { root } from "../bootstrap.mjs"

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

const aboveList = "\n\n### All changes\n\n"

/** The note for the next version. It lists the changesets, below the text of `.changeset/summary.md` if there is one. */
export const nextNote = (folder = root) => {
  const changes = pendingChanges(folder).filter(({ text }) => text !== "")
  const summary = changes.find(({ name }) => name === "summary.md")
  // Sorting groups the entries by their first word, such as "Added:" or "Fixed:".
  const list = changes
    .filter((change) => change !== summary)
    .map(({ text }) => `- ${text.replaceAll(/\n(?=.)/g, "\n  ")}`)
    .sort((a, b) => (a < b ? -1 : 1))
    .join("\n")
  return summary === undefined ? list : summary.text + aboveList + list
}

/** Replaces the list below a summary with a link to the changelog, so that the note fits on one screen. */
export const shortened = (note, changelog) =>
  note.includes(aboveList) ? `${note.split(aboveList, 1)[0]}\n\nThe [changelog](${changelog}) lists all changes.` : note

/** The text under each version in CHANGELOG.md, starting with the newest. */
export const releaseNotes = (folder = root) => {
  const text = existsSync(join(folder, "CHANGELOG.md")) ? read(folder, "CHANGELOG.md") : ""
  const sections = text.split(/^## (?=\d+\.\d+\.\d+$)/m).slice(1)
  return new Map(sections.map((section) => [section.split("\n", 1)[0], section.replace(/^.*/, "").trim()]))
}

/** Joins the lines of each paragraph and list item, because GitHub shows every line break in the note of a release. */
export const unwrapped = (note) =>
  note.replaceAll(/^ *(?:```[^]*?```|#.*)\n?|(?<=\S)\n *(?=\S)(?![-*] |\d+\. |[#|>]|```)/gm, (found) =>
    found.startsWith("\n") ? " " : found
  )
