/**
 * Compares the names that the last release documented with those of this commit. Most tables of the reference are generated from the
 * source, and `pnpm check` fails if they are out of date, so a name that leaves the code also leaves its page.
 */
import { Child, node, patience } from "@gc/harness/Child"
import { lastRelease, releasedFolder, unpackReleased } from "@gc/harness/lastRelease"
import { execFileSync } from "node:child_process"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { assert, it } from "vitest"

/**
 * The names that have been removed or changed on purpose since the last release, by page. Each needs a changeset with its upgrade step.
 * An entry fails the test once it is no difference any more, so empty this when you pin a release.
 */
const intendedBreaks: Readonly<Record<string, ReadonlyArray<string>>> = {}

const root = fileURLToPath(new URL("../../../", import.meta.url))

/** Returns the names in the first column of a page's tables, without any parameters, and the numbers there, which are exit codes. */
const namesIn = (page: string): ReadonlySet<string> => {
  const cells = page.match(/(?<=^\| ).*?(?= \|)/gm) ?? []
  return new Set(
    cells.flatMap(
      (cell) => cell.match(/^[\d, ]+$/.test(cell) ? /\d+/g : /(?<=(?:^|[ [])`)[^`( ,]+(?:\("\w+"\))?/g) ?? []
    )
  )
}

it.for([
  ["effect", "Leader.layerSchedule"],
  ["node", 'channel.on("message")'],
  ["errors", "ListenFailed"],
  ["metrics", "gc_ws_listener_errors_total"],
  ["cli", "143"]
])("the reference page %s.md still has every name of the last release, such as %s", ([page = "", example]) => {
  const path = `docs/reference/${page}.md`
  const before = namesIn(
    execFileSync("git", ["show", `${lastRelease.commit}:${path}`], { cwd: root, encoding: "utf8" })
  )
  const now = namesIn(readFileSync(join(root, path), "utf8"))
  assert.include([...before], example)
  assert.sameMembers(
    [...before].filter((name) => !now.has(name)),
    [...(intendedBreaks[page] ?? [])]
  )
})

interface Key {
  readonly key: string
  readonly environment?: string
  readonly required: boolean
  readonly default?: string
}

/** Asks the `gcluster` of a checkout for the keys of a configuration. It finds the plugins from its working directory. */
const keysOf = async (checkout: string): Promise<ReadonlyArray<Key>> => {
  const child = new Child(node(join(checkout, "packages/cli/src/bin.ts"), "config", "reference", "--json"), {
    cwd: checkout
  })
  if ((await child.endWithin(patience)).code !== 0) throw child.problem("failed")
  return child.lines.map((line) => JSON.parse(line) as Key)
}

/** Whether a default is a value, and not a description whose wording may change. */
const isValue = (text: string): boolean => /^(\S+|\d+ \w+|\{.*\})$/.test(text)

it("a configuration still has every key of the last release, with the same environment variable and default", async () => {
  await unpackReleased()
  const [before, now] = await Promise.all([keysOf(releasedFolder), keysOf(root)])
  const isKept = (old: Key): boolean => {
    const current = now.find(({ key }) => key === old.key)
    if (current === undefined || current.environment !== old.environment) return false
    if (current.required && !old.required) return false
    return old.default === undefined || !isValue(old.default) || current.default === old.default
  }
  assert.includeMembers(
    before.map(({ key }) => key),
    ["drainTimeout", "transport.ws.path", "discovery.redis.lease"]
  )
  assert.sameMembers(
    before.filter((old) => !isKept(old)).map(({ key }) => key),
    [...(intendedBreaks["configuration"] ?? [])]
  )
})
