/** Runs programs of the system, such as `ip`. */
import * as Effect from "effect/Effect"
import { execFile } from "node:child_process"
import { HarnessError } from "./slots.ts"

/** Runs a program with `input` as its stdin, and returns its stdout. An interruption kills it. */
export const run = (command: string, args: ReadonlyArray<string>, input = ""): Effect.Effect<string, HarnessError> =>
  Effect.callback((resume) => {
    const child = execFile(command, [...args], (error, stdout, stderr) => {
      if (error === null) return resume(Effect.succeed(stdout))
      const reason = (stderr.trim() || error.message).split("\n")[0]
      resume(Effect.fail(new HarnessError({ what: `${[command, ...args].join(" ")}: ${reason}` })))
    })
    child.stdin?.on("error", () => {})
    child.stdin?.end(input)
    return Effect.sync(() => child.kill("SIGKILL"))
  })
