import { assert, describe, it, vi } from "@effect/vitest"
import { isGone, node } from "@gc/harness/Child"
import { start } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import type { Report } from "../src/messages.ts"
import type { Summary } from "../src/summary.ts"

const program = new URL("../src/main.ts", import.meta.url)

const run = (...args: ReadonlyArray<string>) => Effect.flatMap(start(node(program, ...args)), ({ ended }) => ended)

const parse = (lines: ReadonlyArray<string>) => lines.map((line) => JSON.parse(line) as Report | Summary)

const pidsOf = (records: ReadonlyArray<Report | Summary>) =>
  records.flatMap((record) => (record.event === "listening" && "pid" in record ? [record.pid as number] : []))

/** Starts the demo, and waits until its three nodes run. */
const running = Effect.gen(function* () {
  const demo = yield* start(node(program, "--json"))
  const pids = yield* demo.until("three nodes listen", ({ lines }) => {
    const pids = pidsOf(parse(lines))
    return pids.length === 3 && pids
  })
  return { demo, pids }
})

const allGone = (pids: ReadonlyArray<number>) =>
  Effect.promise(() => vi.waitUntil(() => pids.every(isGone), { timeout: 20_000 }))

describe("the demo", () => {
  it.live("shows the time of each step", () =>
    Effect.gen(function* () {
      const { code, stderr, stdout } = yield* run()
      assert.deepStrictEqual({ code, stderr }, { code: 0, stderr: "" }, stdout)
      const times = stdout.replaceAll(/ +\d+ ms| +\d+\.\d\d s/g, " TIME")
      assert.strictEqual(
        times,
        `  full mesh TIME   from the last node's start until all saw each other
  chat TIME   until the last of 6 messages was heard
  kill -9 n2 TIME   until the last of 2 noticed
  n2 rejoined TIME   until all saw it and it saw all
  n3 left TIME   until the last of 2 saw it
  All 3 nodes observed every step.
`
      )
    })
  )

  it.live("prints events and a summary as records, and leaves no process behind", () =>
    Effect.gen(function* () {
      const { code, stderr, stdout } = yield* run("--json", "--nodes", "4")
      assert.deepStrictEqual({ code, stderr }, { code: 0, stderr: "" }, stdout)
      const records = parse(stdout.trimEnd().split("\n"))
      assert.deepInclude(records.at(-1), { event: "summary", ok: true, nodes: 4, problems: [] })
      const pids = pidsOf(records)
      assert.lengthOf(pids, 5)
      assert.isTrue(pids.every(isGone))
    })
  )

  it.live("names a node that dies, and fails", () =>
    Effect.gen(function* () {
      const { demo, pids } = yield* running
      process.kill(pids.at(-1) as number, "SIGKILL")
      const { code, stdout } = yield* demo.ended
      assert.strictEqual(code, 1)
      assert.match(stdout, /"problems":\["n\d@127\.0\.0\.1 failed \(SIGKILL\)/)
      yield* allGone(pids)
    })
  )

  for (const [signals, code] of [
    [["SIGINT"], 130],
    [["SIGTERM"], 143],
    [["SIGINT", "SIGINT"], 130],
    [["SIGKILL"], null]
  ] as const) {
    it.live(`leaves no process behind after ${signals.join(" and ")}`, () =>
      Effect.gen(function* () {
        const { demo, pids } = yield* running
        for (const signal of signals) demo.child.signal(signal)
        assert.strictEqual((yield* demo.ended).code, code)
        yield* allGone(pids)
      })
    )
  }

  it.live("serves a live page with --ui, which shows the three faults of one node, and ends its processes", () =>
    Effect.gen(function* () {
      const demo = yield* start(node(program, "--ui", "--json", "--nodes", "2"))
      const line = yield* demo.until("it printed the address", ({ lines }) => lines[0])
      const { pids, url } = JSON.parse(line) as { readonly url: string; readonly pids: Record<string, number> }
      const faults = [
        '"overloaded","name":"web-1@',
        '"failing","name":"call.checkout"',
        '"dropping","name":"topics.chat"'
      ]
      const received = yield* Effect.promise(async (signal) => {
        const headers = { authorization: `Bearer ${new URL(url).hash.slice(1)}` }
        let text = ""
        for await (const bytes of (await fetch(new URL("events", url), { headers, signal })).body ?? []) {
          text += Buffer.from(bytes).toString()
          if (faults.every((fault) => text.includes(fault))) break
        }
        return text
      })
      for (const fault of faults) assert.include(received, fault)
      demo.child.signal("SIGINT")
      assert.strictEqual((yield* demo.ended).code, 130)
      yield* allGone(Object.values(pids))
    })
  )

  it.live("rejects a wrong option in one line", () =>
    Effect.gen(function* () {
      const { code, stderr, stdout } = yield* run("--nodes", "300")
      assert.deepStrictEqual({ code, stdout }, { code: 2, stdout: "" })
      assert.match(stderr, /^demo: option "--nodes" is 300: expected an integer from 2 to 30 .*\n$/)
    })
  )
})
