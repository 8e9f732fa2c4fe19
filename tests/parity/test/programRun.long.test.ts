import { assert, describe, it } from "@effect/vitest"
import { start } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { fileURLToPath } from "node:url"

const imports = `
import * as Program from "@gc/core/Program"
import * as Effect from "effect/Effect"
const say = (text) => Effect.sync(() => console.log(text))
`

const run = (code: string, behind: ReadonlyArray<string> = []) =>
  start([...behind, process.execPath, "--input-type=module", "--eval", imports + code], {
    name: "the program",
    cwd: fileURLToPath(new URL("..", import.meta.url))
  })

const alone = {
  cluster: "tests",
  cookie: `hex:${"5a".repeat(32)}`,
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { static: { nodes: [] } }
}

describe("Program.run", () => {
  it.live("closes the scope of the program, and ends the process despite open handles", () =>
    Effect.gen(function* () {
      const { code, stdout } = yield* (yield* run(`
        setInterval(() => {}, 1_000)
        Program.run(Effect.andThen(Effect.addFinalizer(() => say("closed")), say("done")))
      `)).ended
      assert.deepStrictEqual([code, stdout], [0, "done\nclosed\n"])
    })
  )

  it.live("logs the messages of errors, and the stack of a defect", () =>
    Effect.gen(function* () {
      const failed = yield* (yield* run(`Program.run(Effect.fail(new Error("no way")))`)).ended
      assert.match(failed.stdout, /^\[.*\] FATAL \(#\d+\): no way\n$/)
      const caused = `new Error("no way", { cause: new Error("outer", { cause: new Error("the road is closed") }) })`
      const { stdout } = yield* (yield* run(`Program.run(Effect.fail(${caused}))`)).ended
      assert.match(stdout, /FATAL \(#\d+\): no way: the road is closed\n$/)
      const died = yield* (yield* run(`Program.run(Effect.die(new Error("a mistake")))`)).ended
      assert.match(died.stdout, /a mistake\n +at /)
      assert.deepStrictEqual([failed.code, died.code], [1, 1])
    })
  )

  it.live("continues when it cannot write to stdout, and reports that once", ({ skip }) =>
    Effect.gen(function* () {
      skip(process.platform !== "linux", "only Linux has /dev/full")
      const program = yield* run(
        `Program.run(Effect.forever(Effect.andThen(say("lost"), Effect.sleep("1 millis"))).pipe(
          Effect.timeoutOption("100 millis"),
          Effect.andThen(Effect.sync(() => console.error("done")))
        ))`,
        ["sh", "-c", 'exec "$0" "$@" > /dev/full']
      )
      const { code, stderr } = yield* program.ended
      const sentence = "the disk is full (ENOSPC): free up some space"
      const told = `cannot write to stdout: ${sentence}; the app keeps running without that output\n`
      assert.deepStrictEqual([code, stderr], [0, `${told}done\n`])
    })
  )

  it.live("explains the cause and the fix when the program fails because it has run out of file descriptors", () =>
    Effect.gen(function* () {
      const program = yield* run(
        `import { openSync } from "node:fs"
        Program.run(Effect.sync(() => { for (;;) openSync("/dev/null") }))`,
        ["sh", "-c", 'ulimit -n 64 && exec "$0" "$@"']
      )
      const { code, stdout } = yield* program.ended
      assert.match(stdout, /FATAL \(#\d+\): this process has run out of file descriptors \(EMFILE\): raise the limit/)
      assert.strictEqual(code, 1)
    })
  )

  it.live("uses the logger of the program", () =>
    Effect.gen(function* () {
      const { code, stdout } = yield* (yield* run(`
        import * as Logger from "effect/Logger"
        Program.run(Effect.fail(new Error("no way")), { logger: Logger.layer([Logger.consoleJson]) })
      `)).ended
      const { level, message } = JSON.parse(stdout)
      assert.deepStrictEqual([code, level, message], [1, "FATAL", "no way"])
    })
  )

  it.live(
    "treats two signals in quick succession as one, because npm forwards a signal that the terminal also sends",
    () =>
      Effect.gen(function* () {
        const program = yield* run(`
        const leave = Effect.andThen(Effect.sleep("100 millis"), say("left"))
        Program.run(Effect.addFinalizer(() => leave).pipe(Effect.andThen(say("ready")), Effect.andThen(Effect.never)))
      `)
        yield* program.said("ready")
        program.child.signal("SIGINT")
        program.child.signal("SIGINT")
        const { code, stdout } = yield* program.ended
        assert.deepStrictEqual([code, stdout], [0, "ready\nleft\n"])
      })
  )

  it.live("leaves on SIGHUP, unless the program listens to it", () =>
    Effect.gen(function* () {
      const main = `Program.run(Effect.addFinalizer(() => say("left")).pipe(Effect.andThen(say("ready")), Effect.andThen(Effect.never)))`
      const plain = yield* run(main)
      const listening = yield* run(`process.on("SIGHUP", () => console.log("reloaded")); ${main}`)
      for (const program of [plain, listening]) {
        yield* program.said("ready")
        program.child.signal("SIGHUP")
      }
      const { code, stdout } = yield* plain.ended
      assert.deepStrictEqual([code, stdout], [0, "ready\nleft\n"])
      yield* listening.said("reloaded")
      listening.child.signal("SIGTERM")
      assert.strictEqual((yield* listening.ended).stdout, "ready\nreloaded\nleft\n")
    })
  )

  it.live("runs its finalizers on SIGHUP, even with signal-exit", () =>
    Effect.gen(function* () {
      const program = yield* run(`
        import { createRequire } from "node:module"
        createRequire(import.meta.resolve("@gc/node"))("signal-exit").onExit(() => {})
        const leave = Effect.andThen(Effect.sleep("10 millis"), say("left"))
        Program.run(Effect.addFinalizer(() => leave).pipe(Effect.andThen(say("ready")), Effect.andThen(Effect.never)))
      `)
      yield* program.said("ready")
      program.child.signal("SIGHUP")
      const { code, stdout } = yield* program.ended
      assert.deepStrictEqual([code, stdout], [0, "ready\nleft\n"])
    })
  )

  it.live("runs its finalizers on SIGHUP, even with a node of @gc/node", () =>
    Effect.gen(function* () {
      const program = yield* run(`
        import { join } from "@gc/node"
        const cluster = await join(${JSON.stringify(alone)}, { log: () => {} })
        const leave = Effect.andThen(Effect.promise(() => cluster.leave()), say("left"))
        Program.run(Effect.addFinalizer(() => leave).pipe(Effect.andThen(say("ready")), Effect.andThen(Effect.never)))
      `)
      yield* program.said("ready")
      program.child.signal("SIGHUP")
      const { code, stdout } = yield* program.ended
      assert.deepStrictEqual([code, stdout], [0, "ready\nleft\n"])
    })
  )

  it.live("isn't needed for a node to stop on SIGUSR2, and the hooks of signal-exit still run", () =>
    Effect.gen(function* () {
      const program = yield* run(`
        import { join } from "@gc/node"
        import { createRequire } from "node:module"
        createRequire(import.meta.resolve("@gc/node"))("signal-exit").onExit(() => console.log("exits"))
        process.on("SIGTERM", () => {})
        setInterval(() => {}, 1_000)
        const cluster = await join(${JSON.stringify(alone)}, { log: () => {}, signals: false })
        cluster.draining.addEventListener("abort", () => console.log("draining"))
        process.kill(process.pid, "SIGUSR2")
      `)
      const { code, stdout } = yield* program.ended
      assert.deepStrictEqual([code, stdout], [0, "draining\nexits\n"])
    })
  )

  it.live("says what to do if it gets a layer or a function instead of an effect", () =>
    Effect.gen(function* () {
      for (const given of ["Layer.empty", '() => say("hello")']) {
        const { code, stderr } = yield* (yield* run(`import * as Layer from "effect/Layer"; Program.run(${given})`))
          .ended
        assert.match(stderr, /TypeError: .*Layer\.launch/)
        assert.strictEqual(code, 1)
      }
    })
  )

  it.live("ends the process at a second signal if the program hangs", () =>
    Effect.gen(function* () {
      const stuck = yield* run(`
        Program.run(Effect.addFinalizer(() => Effect.never).pipe(Effect.andThen(say("ready")), Effect.andThen(Effect.never)))
      `)
      yield* stuck.said("ready")
      while (stuck.child.outcome === undefined) {
        stuck.child.signal("SIGTERM")
        yield* Effect.sleep("50 millis")
      }
      assert.strictEqual((yield* stuck.ended).code, 143)
    })
  )
})
