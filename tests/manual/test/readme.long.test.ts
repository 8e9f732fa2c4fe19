import { assert, describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { folder, start } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { mkdirSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { machine, requireMachines } from "@gc/harness/offline"
import { codeOf } from "@gc/harness/markdown"

/** A folder next to src, where imports find the packages. */
const place = fileURLToPath(new URL("../.readme", import.meta.url))

const commandOf = (file: string) => `${node(join(place, file)).join(" ")} 2>&1`

/** Writes the README's chat and an Effect program, and runs two commands side by side. The first one's lines start with `first> `. */
const runBoth = Effect.fnUntraced(function* (files: readonly [string, string]) {
  yield* Effect.addFinalizer(() => Effect.sync(() => rmSync(place, { recursive: true, force: true })))
  mkdirSync(place, { recursive: true })
  writeFileSync(join(place, "chat.mjs"), codeOf("README.md", "js")[0] ?? "")
  writeFileSync(join(place, "members.ts"), codeOf("README.md", "ts")[0] ?? "")

  const script = `${commandOf(files[0])} | sed -u "s/^/first> /" & ${commandOf(files[1])} & echo "second $!"; wait`
  const both = yield* start([...machine, "sh", "-c", script], { env: { HOME: yield* folder }, ownGroup: true })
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
  ] as const)(
    "has an Effect program that only prints Up for both nodes, and $event after $signal",
    ({ event, signal }) =>
      Effect.gen(function* () {
        const { both, namesTwo, stopSecond } = yield* runBoth(["members.ts", "members.ts"])
        yield* namesTwo(/^first> Up: \S+$/gm)
        yield* namesTwo(/^Up: \S+$/gm)
        yield* stopSecond(signal, new RegExp(`^first> ${event}: node-\\w+@\\S+$`, "m"))
        const printed = both.child.stdout.match(/(?<=^first> )[^:\n]*/gm)
        assert.deepStrictEqual(printed, ["Up", "Up", event])
      })
  )

  it.live("has a chat that joins the cluster of its Effect program", () =>
    Effect.gen(function* () {
      const { namesTwo } = yield* runBoth(["chat.mjs", "members.ts"])
      yield* namesTwo(/^Up: \S+$/gm)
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
})
