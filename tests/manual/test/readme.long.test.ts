import { assert, describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { folder, start } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { mkdirSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { machine, requireMachines } from "@gc/harness/offline"
import { membersWithDns, codeOf } from "@gc/harness/markdown"

/** A folder next to src, where imports find the packages. */
const place = fileURLToPath(new URL("../.readme", import.meta.url))

const commandOf = (file: string) => `${node(join(place, file)).join(" ")} 2>&1`

/** Writes the README's chat and an Effect program, and runs two commands side by side. The first one's lines start with `first> `. */
const runBoth = Effect.fnUntraced(function* (
  files: readonly [string, string],
  program: string = codeOf("README.md", "ts")[0] ?? "",
  env: Readonly<Record<string, string>> = {}
) {
  yield* Effect.addFinalizer(() => Effect.sync(() => rmSync(place, { recursive: true, force: true })))
  mkdirSync(place, { recursive: true })
  writeFileSync(join(place, "chat.mjs"), codeOf("README.md", "js")[0] ?? "")
  writeFileSync(join(place, "members.ts"), program)

  const script = `${commandOf(files[0])} | sed -u "s/^/first> /" & ${commandOf(files[1])} & echo "second $!"; wait`
  const both = yield* start([...machine, "sh", "-c", script], { env: { HOME: yield* folder, ...env }, ownGroup: true })
  const [, second] = yield* both.matched(/^second (\d+)$/m)
  const namesTwo = (line: RegExp) =>
    both.until(`${line} had matched two nodes`, ({ stdout }) => new Set(stdout.match(line)).size === 2)
  const stopSecond = Effect.fnUntraced(function* (signal: NodeJS.Signals, report: RegExp) {
    process.kill(Number(second), signal)
    yield* both.matched(report)
    assert.notMatch(both.child.stdout, /\bERROR\b|Uncaught/)
  })
  return { both, namesTwo, stopSecond }
})

const hasLeft = /^first> node-\w+@\S+ has left$/m

describe("the README", () => {
  requireMachines()

  it.live.each([
    { signal: "SIGINT", event: "Left" },
    { signal: "SIGKILL", event: "Down" }
  ] as const)("has an Effect program that prints Up for both nodes, and $event after $signal", ({ event, signal }) =>
    Effect.gen(function* () {
      const { namesTwo, stopSecond } = yield* runBoth(["members.ts", "members.ts"])
      yield* namesTwo(/^first> Up: \S+$/gm)
      yield* namesTwo(/^Up: \S+$/gm)
      yield* stopSecond(signal, new RegExp(`^first> ${event}: node-\\w+@\\S+$`, "m"))
    })
  )

  it.live("has a chat whose processes greet each other, and report a leave", () =>
    Effect.gen(function* () {
      const { namesTwo, stopSecond } = yield* runBoth(["chat.mjs", "chat.mjs"])
      yield* namesTwo(/^first> \S+: hello$/gm)
      yield* namesTwo(/^\S+: hello$/gm)
      yield* stopSecond("SIGINT", hasLeft)
    })
  )

  it.live("has a diff for port 4370 and DNS, after which its two programs still form a cluster", () =>
    Effect.gen(function* () {
      // The machine has no DNS server, so chat.mjs is told where the other node listens.
      const env = { GC_DISCOVERY_STATIC_NODES: "127.0.0.1:4370" }
      const { both, namesTwo, stopSecond } = yield* runBoth(["chat.mjs", "members.ts"], membersWithDns(), env)
      yield* namesTwo(/^Up: \S+$/gm)
      yield* both.matched(/web\.internal/)
      // The chat only listens for "left" once `join()` has resolved.
      yield* both.matched(/^first> \S+: hello$/m)
      yield* stopSecond("SIGINT", hasLeft)
    })
  )
})
