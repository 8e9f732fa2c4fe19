import { assert, describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { folder, start } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { mkdirSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { machine, requireMachines } from "./support/machine.ts"
import { chatWithDns, codeOf } from "./support/snippets.ts"

/** A folder next to src, where imports find the packages. */
const place = fileURLToPath(new URL("../.readme", import.meta.url))

const commandOf = (file: string) => `${node(join(place, file)).join(" ")} 2>&1`

/** Runs the README's `chat.mjs`, with these environment variables, next to an Effect program. */
const chatWith = Effect.fnUntraced(function* (program: string, env: Readonly<Record<string, string>> = {}) {
  yield* Effect.addFinalizer(() => Effect.sync(() => rmSync(place, { recursive: true, force: true })))
  mkdirSync(place, { recursive: true })
  writeFileSync(join(place, "chat.mjs"), codeOf("README.md", "js")[0] ?? "")
  writeFileSync(join(place, "chat.ts"), program)

  const plain = `${commandOf("chat.mjs")} | sed -u "s/^/plain> /" &`
  const both = yield* start([...machine, "sh", "-c", `${plain} ${commandOf("chat.ts")} & echo "second $!"; wait`], {
    env: { HOME: yield* folder, ...env },
    ownGroup: true
  })
  const [, second] = yield* both.matched(/^second (\d+)$/m)
  for (const greeting of [/(?<=^plain> )node-\w+(?=@\S+: hello)/gm, /(?<=^\[.* )node-\w+(?=@\S+: hello)/gm])
    yield* both.until("both nodes had greeted it", ({ stdout }) => new Set(stdout.match(greeting)).size === 2)
  process.kill(Number(second), "SIGINT")
  yield* both.matched(/^plain> node-\w+@\S+ has left$/m)
  assert.notMatch(both.child.stdout, /\bERROR\b|Uncaught/)
  return both
})

describe("the two programs of the README", () => {
  requireMachines()

  it.live("greet each other, and the first one reports that the other has left", () =>
    chatWith(codeOf("README.md", "ts")[0] ?? "")
  )

  it.live("still greet each other after the README's diff, which makes the Effect program use port 4370 and DNS", () =>
    Effect.gen(function* () {
      // The machine has no DNS server, so chat.mjs is told where the other node listens.
      const both = yield* chatWith(chatWithDns(), { GC_DISCOVERY_STATIC_NODES: "127.0.0.1:4370" })
      assert.include(both.child.stdout, "web.internal")
    })
  )
})
