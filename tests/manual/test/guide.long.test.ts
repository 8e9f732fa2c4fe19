import { assert, describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { freePort } from "@gc/harness/ports"
import { folder, start, type Started } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { mkdirSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { codeOf, patched } from "@gc/harness/markdown"

/** A folder in this package, where imports find the packages. */
const place = fileURLToPath(new URL("../.guide", import.meta.url))

const page = "docs/getting-started.md"

/** How many different nodes are named right before these words. */
const nodesIn = (output: string, words: string): number =>
  new Set(output.match(new RegExp(String.raw`node-\w+@127\.0\.0\.1${words}`, "g"))).size

/** Starts the program three times, and waits until each node has seen the two others and their orders. */
const startThree = Effect.fnUntraced(function* (file: string, files: Readonly<Record<string, string>>) {
  yield* Effect.addFinalizer(() => Effect.sync(() => rmSync(place, { recursive: true, force: true })))
  mkdirSync(place, { recursive: true })
  for (const [name, code] of Object.entries(files)) writeFileSync(join(place, name), code)

  const env = { HOME: yield* folder, ERL_EPMD_PORT: String(yield* Effect.promise(freePort)) }
  const one = start(node(join(place, file)), { env })
  const nodes: readonly [Started, Started, Started] = yield* Effect.all([one, one, one])
  for (const each of nodes) {
    yield* each.until("two others were up", ({ stdout }) => stdout.match(/\S+ is up/g)?.length === 2)
    yield* each.until("the orders of all three arrived", ({ stdout }) => nodesIn(stdout, ": order ") === 3)
  }
  return nodes
})

/** The files of the tutorial for Effect. Steps 3 and 4 each add a file, and change `main.ts` with a diff. */
const effectFiles = () => {
  const [start = "", orders = "", uptime = ""] = codeOf(page, "ts")
  const main = codeOf(page, "diff").reduce(
    (code, diff) => `${/^\+(import .*)/.exec(diff)?.[1]}\n${patched(code, diff)}`,
    start
  )
  return { "main.ts": main, "orders.ts": orders, "uptime.ts": uptime }
}

describe("three nodes of the tutorial", () => {
  const apis = [
    ["Effect", "main.ts", effectFiles()],
    // Steps 2 to 4 each add a block to the same file.
    ["@gc/node", "main.mjs", { "main.mjs": codeOf(page, "js").join("\n") }]
  ] as const

  it.live.each(apis)("exchange messages and calls with %s, and tell Ctrl-C from a kill", ([, main, files]) =>
    Effect.gen(function* () {
      const [first, second, third] = yield* startThree(main, files)
      yield* third.until("three nodes answered", ({ stdout }) => nodesIn(stdout, " has been running for ") === 3)
      first.child.signal("SIGINT")
      yield* third.matched(/node-\w+@127\.0\.0\.1 has left/)
      const { code } = yield* first.ended
      if (main === "main.ts") assert.strictEqual(code, 0)
      const from = third.child.stdout.length
      second.child.signal("SIGKILL")
      yield* third.matched(/node-\w+@127\.0\.0\.1 is down.*closed/)
      yield* third.until("it reported a gap", ({ stdout }) => stdout.includes("may have missed orders from", from))
    })
  )
})
