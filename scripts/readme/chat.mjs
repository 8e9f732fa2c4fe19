/**
 * Runs `members.ts` and `chat.mjs` in the current folder, and checks that they form a cluster and leave after Ctrl-C. The arguments are the
 * command that starts Node.
 */
import { spawn } from "node:child_process"
import { openSync, readFileSync } from "node:fs"
import { constants } from "node:os"
import { setTimeout } from "node:timers/promises"

const [command, ...args] = process.argv.slice(2)
const timeout = 120_000

/** On Windows, one process cannot press Ctrl-C for another. There, a line on stdin makes the program emit the signal itself. */
const isWindows = process.platform === "win32"
const ctrlC = 'data:text/javascript,process.stdin.on("data", () => process.emit("SIGINT", "SIGINT")).unref()'

const start = (file) => {
  // Under Wine, Node cannot write to a Unix pipe.
  const log = openSync(`${file}.log`, "w")
  const child = spawn(command, [...args, ...(isWindows ? ["--import", ctrlC] : []), file], {
    stdio: [isWindows ? "pipe" : "ignore", log, log]
  })
  return {
    file,
    child,
    output: () => readFileSync(`${file}.log`, "utf8"),
    interrupt: () => (isWindows ? child.stdin.write("\n") : child.kill("SIGINT")),
    /** The exit code as a shell reports it, or `undefined` while the program runs. */
    code: () => child.exitCode ?? (child.signalCode === null ? undefined : 128 + constants.signals[child.signalCode])
  }
}

const until = async (what, holds) => {
  const deadline = performance.now() + timeout
  while (!holds()) {
    if (performance.now() > deadline) throw new Error(`waited ${timeout / 1000} s for this in vain: ${what}`)
    await setTimeout(100)
  }
  process.stdout.write(`ok: ${what}\n`)
}

const programs = ["members.ts", "chat.mjs"].map(start)
const [withEffect, plain] = programs
try {
  await until("members.ts sees both nodes", () => new Set(withEffect.output().match(/^Up: \S+/gm)).size === 2)
  await until("chat.mjs receives its greeting", () => /^node-\S+: hello/m.test(plain.output()))
  withEffect.interrupt()
  await until("chat.mjs sees members.ts leave after Ctrl-C", () => / has left$/m.test(plain.output()))
  await until("members.ts exits with code 0", () => withEffect.code() === 0)
  plain.interrupt()
  await until("chat.mjs exits with code 130 after Ctrl-C", () => plain.code() === 130)
} finally {
  for (const { child, code, file, output } of programs) {
    process.stdout.write(`\n── ${file} (exit code ${code() ?? "none"})\n${output()}`)
    child.kill("SIGKILL")
  }
}
