import { assert, describe, it } from "@effect/vitest"
import { execFile } from "node:child_process"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"

/** Runs in a process of its own, which is trimmed only once. It prints the seconds of virtual time at which a collection is requested. */
const program = (before: string): string => `
import * as Effect from "effect/Effect"
import * as TestClock from "effect/testing/TestClock"
import { Session } from "node:inspector"
import { trimMemory } from "../../../../src/cluster/internal/node/trimMemory.ts"
${before}
let second = 0
const { post } = Session.prototype
Session.prototype.post = function (method, done) {
  console.log(second)
  const timer = setInterval(() => {}, 1000)
  post.call(this, method, (error) => (console.log(error ?? "collected"), clearInterval(timer), done()))
}
await Effect.runPromise(Effect.gen(function* () {
  for (let node = 0; node < 2; node++) yield* Effect.forkChild(trimMemory(() => Math.min(second, 7)), { startImmediately: true })
  while (second++ < 30) yield* TestClock.adjust("1 second")
}).pipe(Effect.provide(TestClock.layer())))`

const run = async (before: string, ...flags: ReadonlyArray<string>): Promise<string> => {
  const args = [...flags, "--input-type=module", "--eval", program(before)]
  const cwd = fileURLToPath(new URL(".", import.meta.url))
  return (await promisify(execFile)(process.execPath, args, { cwd })).stdout
}

describe("trimMemory", () => {
  it("collects garbage once per process, after the number of members has stopped changing", async () => {
    assert.strictEqual(await run(""), "15\ncollected\n")
  })

  it("does not pause a process with a large heap", async () => {
    assert.strictEqual(await run("globalThis.kept = new Array(10_000_000).fill(0.5)"), "")
  })

  it("logs the cause if the process may not use the inspector", async () => {
    const output = await run("", "--permission", "--allow-fs-read=*")
    assert.match(output, /option "trimMemory" has no effect.*restricted/)
  })

  it("logs the cause if the process cannot measure its memory", async () => {
    const output = await run('process.memoryUsage = () => { throw new Error("ENOENT: uv_resident_set_memory") }')
    assert.match(output, /INFO.*"trimMemory".*ENOENT/)
  })
})
