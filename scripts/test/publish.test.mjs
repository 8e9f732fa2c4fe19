import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { dirname, join } from "node:path"
import { describe, expect, it, onTestFinished } from "vitest"
import { repositoryOf, strayRepositories, withRepository } from "../publish/address.mjs"
import { nextNote, nextVersion, releaseNotes, shortened, unwrapped, withRelease } from "../publish/versions.mjs"

const checkoutWith = (files) => {
  const folder = mkdtempSync(join(tmpdir(), "gc-versions-"))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const all = { "packages/core/package.json": '{ "version": "0.9.9" }', ".changeset/config.json": "{}", ...files }
  for (const [file, text] of Object.entries(all)) {
    mkdirSync(dirname(join(folder, file)), { recursive: true })
    writeFileSync(join(folder, file), text)
  }
  return folder
}

describe("the next version", () => {
  it.each([
    [[], "0.9.9"],
    [["patch", "patch"], "0.9.10"],
    [["patch", "minor"], "0.10.0"],
    [["major", "minor"], "1.0.0"]
  ])("follows 0.9.9 and the changesets %j as %s", (bumps, expected) => {
    const files = bumps.map((bump, index) => [
      `.changeset/${index}.md`,
      `---\n"@gc/node": ${bump}\n---\n\nFixed: major outages.\n`
    ])
    expect(nextVersion(checkoutWith(Object.fromEntries(files)))).toBe(expected)
  })
})

describe("the release notes", () => {
  const changeset = (text) => `---\n"@gc/node": patch\n---\n\n${text}\n`

  it("group the entries of the changesets by kind, below the summary if there is one", () => {
    const changes = {
      ".changeset/a.md": changeset("Fixed: a call\nends.\n\nChanged: gc warns."),
      ".changeset/b.md": changeset("Fixed: socket.io works.\n\n- It starts."),
      ".changeset/y.md": changeset("Breaking: rename it."),
      ".changeset/z.md": changeset("Added: `sparse` exists.")
    }
    const groups = [
      "### Before you upgrade\n\n- Rename it.",
      "### What's new\n\n- `sparse` exists.",
      "### What you may notice\n\n- gc warns.",
      "### Fixes\n\n- A call\n  ends.\n- socket.io works.\n\n  - It starts."
    ].join("\n\n")
    expect(nextNote(checkoutWith(changes))).toBe(groups)
    expect(nextNote(checkoutWith({ ...changes, ".changeset/summary.md": changeset("Read\nthis.") }))).toBe(
      `Read\nthis.\n\n${groups}`
    )
  })

  it("keep the entries of a package together, in their own order", () => {
    const text = "Fixed: `@gc/rpc`: Unions.\n\nFixed: `@gc/core`: Links.\n\nFixed: `@gc/rpc`: Bytes."
    expect(nextNote(checkoutWith({ ".changeset/a.md": changeset(text) }))).toBe(
      "### Fixes\n\n- `@gc/core`: Links.\n- `@gc/rpc`: Unions.\n- `@gc/rpc`: Bytes."
    )
  })

  it("list corrections to the manual after the entries of the packages", () => {
    const text = "Fixed: Manual: Copy it again.\n\nFixed: `@gc/ui`: Tokens."
    expect(nextNote(checkoutWith({ ".changeset/a.md": changeset(text) }))).toBe(
      "### Fixes\n\n- `@gc/ui`: Tokens.\n- Manual: Copy it again."
    )
  })

  it.each([
    ["an earlier version", "\n## 0.1.0\n\nFirst.\n"],
    ["no version", ""]
  ])("go below the introduction of a changelog with %s, and don't include that introduction", (_, earlier) => {
    const changelog = withRelease(`# Changelog\n\nRead this.\n${earlier}`, "0.2.0", "Second.")
    expect(changelog).toBe(`# Changelog\n\nRead this.\n\n## 0.2.0\n\nSecond.\n${earlier}`)
    expect(releaseNotes(checkoutWith({ "CHANGELOG.md": changelog })).get("0.2.0")).toBe("Second.")
  })

  it("leave out empty groups, and reject a changeset that belongs to none", () => {
    const noteOf = (text) => nextNote(checkoutWith({ ".changeset/a.md": changeset(text) }))
    expect(noteOf("Fixed: It ends.")).toBe("### Fixes\n\n- It ends.")
    expect(() => noteOf("Fix: It ends.")).toThrow(".changeset/a.md has to start with")
  })

  it("are the sections of the changelog, with their own headings", () => {
    const changelog = "# Changelog\n\n## 0.2.0\n\n- Added: a\n\n## 0.1.0\n\nFirst.\n\n### Limits\n\nSome.\n"
    expect([...releaseNotes(checkoutWith({ "CHANGELOG.md": changelog }))]).toEqual([
      ["0.2.0", "- Added: a"],
      ["0.1.0", "First.\n\n### Limits\n\nSome."]
    ])
  })

  it("link to the fixes on GitHub, unless there is nothing else", () => {
    for (const rest of ["", "\n\n### Steps\n\n- c"])
      expect(shortened(`Read this.\n\n### Fixes\n\n- a\n- b${rest}`, "URL")).toBe(
        `Read this.\n\n### Fixes\n\nThe [changelog](URL) lists all fixes.${rest}`
      )
    expect(shortened("### Fixes\n\n- a", "URL")).toBe("### Fixes\n\n- a")
  })

  it("have one line for each paragraph and list item on GitHub", () => {
    const kept = "### Limits\nSome:\n```js\na()\nb()\n```\n"
    expect(unwrapped(`${kept}Use\n\`gc\` to:\n\n- send and\n  call\n- share`)).toBe(
      `${kept}Use \`gc\` to:\n\n- send and call\n- share`
    )
  })
})

describe("the address of the repository", () => {
  const textWith = (repository) =>
    [
      `git clone https://github.com/${repository}.git`,
      `git@github.com:${repository}.git`,
      `See https://github.com/${repository}.`,
      `[Limits](https://github.com/${repository}/blob/main/docs/reference/limits.md)`,
      `if: github.repository == '${repository}'`,
      `The site is at https://${repository.toLowerCase().replace("/", ".github.io/")}/api/.`,
      "https://typicode.github.io/husky/",
      "https://github.com/websockets/ws and https://github.com/old/gc-discovery-example"
    ].join("\n")

  it.each([
    ["old/gc", ["new/gc.js"]],
    ["old/cluster.js", ["new/mesh", "old/cluster.js"]],
    ["fork/mesh", ["new/mesh"]],
    ["old/gc", ["New-Owner/gc"]]
  ])("replaces %s in every form, and leaves other repositories alone", (stray, known) => {
    const text = textWith(stray)
    expect(strayRepositories(text, known)).toEqual([stray])
    expect(withRepository(text, [stray], known[0])).toBe(textWith(known[0]))
    expect(strayRepositories(textWith(known[0]), known)).toEqual([])
  })

  it("has to be in the form that npm compares with the provenance", () => {
    expect(repositoryOf({ repository: { url: "git+https://github.com/new/mesh.js.git" } })).toBe("new/mesh.js")
    expect(() => repositoryOf({ repository: { url: "https://github.com/new/mesh" } })).toThrow("expected git+https")
  })
})
