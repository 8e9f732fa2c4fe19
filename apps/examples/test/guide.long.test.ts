import { assert, describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { freePort } from "@gc/harness/ports"
import { folder, start, type Started } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { mkdirSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { codeOf } from "./support/snippets.ts"

/** A folder next to src, where imports find the packages. */
const place = fileURLToPath(new URL("../.guide", import.meta.url))

const page = "docs/getting-started.md"

/** Starts the program three times, and waits until each node has seen the two others and their orders. */
const startThree = Effect.fnUntraced(function* (file: string, code: string) {
  yield* Effect.addFinalizer(() => Effect.sync(() => rmSync(place, { recursive: true, force: true })))
  mkdirSync(place, { recursive: true })
  writeFileSync(join(place, file), code)

  const env = { HOME: yield* folder, ERL_EPMD_PORT: String(yield* Effect.promise(freePort)) }
  const one = start(node(join(place, file)), { env })
  const nodes: readonly [Started, Started, Started] = yield* Effect.all([one, one, one])
  for (const each of nodes) {
    yield* each.until("two others were up", ({ stdout }) => stdout.match(/\S+ is up/g)?.length === 2)
    yield* each.until("two orders arrived", ({ stdout }) => stdout.match(/@127\.0\.0\.1: order 1/g)?.length === 2)
  }
  return nodes
})

describe("three nodes of the tutorial", () => {
  it.live("exchange messages and calls with @gc/node, and tell Ctrl-C from a kill", () =>
    Effect.gen(function* () {
      // Steps 2 to 4 each add a block to the same file.
      const [first, second, third] = yield* startThree("main.mjs", codeOf(page, "js").slice(0, 3).join("\n"))
      yield* third.matched(/(?:^node-\w+@127\.0\.0\.1 has been running for \d+ s\n){3}/m)
      first.child.signal("SIGINT")
      yield* third.matched(/^node-\w+@127\.0\.0\.1 has left$/m)
      second.child.signal("SIGKILL")
      yield* third.matched(/^node-\w+@127\.0\.0\.1 is down \(closed\)$/m)
    })
  )

  it.live("exchange messages with Effect, and leave at Ctrl-C", () =>
    Effect.gen(function* () {
      const [first, ...others] = yield* startThree("main.ts", codeOf(page, "ts")[0] ?? "")
      first.child.signal("SIGINT")
      assert.strictEqual((yield* first.ended).code, 0)
      for (const each of others) yield* each.matched(/node-\w+@127\.0\.0\.1 has left/)
    })
  )
})
