import { join } from "node:path"
import { Child, isGone, node } from "@gc/harness/Child"
import { afterEach, assert, describe, it, vi } from "vitest"

const children: Array<Child> = []
const start = (code: string, options?: ConstructorParameters<typeof Child>[1]): Child => {
  const child = new Child([process.execPath, "-e", code], { name: "the child", ...options })
  children.push(child)
  return child
}
afterEach(() => Promise.all(children.splice(0).map((child) => child.kill())))

/** The arguments of a Node process that does nothing, as code. */
const idling = JSON.stringify(["--eval", "setTimeout(() => {}, 1_000_000)"])

describe("a child process of the test harness", () => {
  it("lets a program wait for its output, write to stdin, and read all output at the end", async () => {
    const child = start(`
      console.log("ready 17")
      process.stdin.on("data", (line) => console.error("got " + line)).on("end", () => process.exit(3))`)
    const [, number] = await child.matched(/ready (\d+)/)
    assert.strictEqual(number, "17")
    assert.deepStrictEqual(child.lines, ["ready 17"])
    child.type("hello")
    await child.until("hello", () => child.stderr.includes("got hello"))
    child.closeInput()
    assert.deepStrictEqual(await child.ended, { code: 3, signal: null, stdout: "ready 17\n", stderr: "got hello\n\n" })
  })

  it("rejects a wait, quoting its output, if it ends first or the timeout passes", async () => {
    const failure = (wait: Promise<unknown>): Promise<string> =>
      wait.then(
        () => "it did not fail",
        (error: Error) => error.message
      )
    const ended = start('console.error("no port"); process.exitCode = 1')
    assert.strictEqual(
      await failure(ended.said("listening")),
      'the child ended before it wrote "listening" (exit code 1)\nno port'
    )
    const silent = start("setInterval(() => {}, 1000)")
    assert.strictEqual(
      await failure(silent.until("a word", () => false, 50)),
      "the child timed out after 0.05 s, before a word"
    )
    const endless = start("setInterval(() => {}, 1000)")
    assert.strictEqual(await failure(endless.endWithin(50)), "the child did not end within 0.05 s (SIGKILL)")
    const absent = new Child(["/nonexistent/program"])
    assert.match(await failure(absent.said("anything")), /ENOENT/)
  })

  it("is killed when it ignores a signal", async () => {
    const stubborn = start(
      'process.on("SIGTERM", () => console.log("no")); setInterval(() => {}, 1000); console.log("up")'
    )
    await stubborn.said("up")
    assert.deepInclude(await stubborn.stop("SIGTERM", 100), { code: null, signal: "SIGKILL" })
    const obedient = start("setInterval(() => {}, 1000)")
    assert.deepInclude(await obedient.stop(), { signal: "SIGTERM" })
  })

  it("is killed with its own children when it has a process group", async () => {
    const child = start(`console.log(require("child_process").spawn(process.execPath, ${idling}).pid)`, {
      ownGroup: true
    })
    const [pid] = await child.matched(/\d+/)
    await child.kill()
    await vi.waitUntil(() => isGone(Number(pid)), 20_000)
  })

  it("is killed when its parent exits", async () => {
    const module = JSON.stringify(new URL("../src/Child.ts", import.meta.url).href)
    const starter = start(`
      import(${module}).then(({ Child }) => {
        console.log(new Child([process.execPath, ...${idling}]).pid)
        setImmediate(() => process.exit(0))
      })`)
    const { stdout } = await starter.ended
    assert.isAbove(Number(stdout), 0)
    await vi.waitUntil(() => isGone(Number(stdout)), 20_000)
  })

  it("runs a Node program by its URL", async () => {
    const { code, stderr } = await new Child(node(new URL("missing.ts", import.meta.url), "a")).ended
    assert.strictEqual(code, 1)
    assert.include(stderr, join(import.meta.dirname, "missing.ts"))
  })
})
