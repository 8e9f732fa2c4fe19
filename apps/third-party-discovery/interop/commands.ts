import { type ChildProcess, spawn } from "node:child_process"
import { once } from "node:events"

/** The environment without the variables of vitest, npm and gc. */
const environment = (): NodeJS.ProcessEnv => ({
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(VITEST|TEST$|NODE_(ENV|OPTIONS|PATH)$|GC_|npm_(package|lifecycle|config_local))/.test(name)
    )
  ),
  NO_COLOR: "1",
  npm_config_audit: "false",
  npm_config_fund: "false",
  npm_config_prefer_offline: "true"
})

const isRunning = (child: ChildProcess) => child.exitCode === null && child.signalCode === null

/** Runs a command, and returns its output. Throws with the output if it fails, or after the timeout in seconds. */
export const run = async (cwd: string, seconds: number, command: string, ...args: ReadonlyArray<string>) => {
  // A process group of its own, so that the scripts of npm can be killed with it.
  const child = spawn(command, args, { cwd, env: environment(), stdio: ["ignore", "pipe", "pipe"], detached: true })
  let output = ""
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (output += String(chunk)))
  let isTimedOut = false
  const timer = setTimeout(() => {
    isTimedOut = true
    if (child.pid !== undefined) process.kill(-child.pid, "SIGKILL")
  }, seconds * 1_000)
  const [code] = (await once(child, "close").finally(() => clearTimeout(timer))) as [number | null]
  if (code === 0) return output
  throw new Error(`${command} ${args.join(" ")}: ${isTimedOut ? `not within ${seconds} s` : `exit ${code}`}\n${output}`)
}

/** A running program. */
export interface Program {
  /** Waits until its output matches a pattern, and returns the matching text. */
  readonly prints: (pattern: RegExp) => Promise<string>
  /** Sends a signal, and returns the exit code. */
  readonly end: (signal: NodeJS.Signals) => Promise<number | null>
}

const printTimeout = 30_000

/** Starts a program, and adds it to `started`, so that a test can end it after a failure. */
export const start = (
  started: Array<Program>,
  cwd: string,
  command: string,
  args: ReadonlyArray<string>,
  env: Readonly<Record<string, string>> = {}
): Program => {
  const child = spawn(command, args, { cwd, env: { ...environment(), ...env }, stdio: ["ignore", "pipe", "pipe"] })
  let output = ""
  child.on("error", (error) => (output += error.message))
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (output += String(chunk)))
  const program: Program = {
    prints: async (pattern) => {
      const until = Date.now() + printTimeout
      while (!pattern.test(output)) {
        if (Date.now() > until || !isRunning(child))
          throw new Error(`${args.join(" ")} did not print ${pattern}\n${output}`)
        await new Promise((resolve) => setTimeout(resolve, 20))
      }
      return pattern.exec(output)?.[0] ?? ""
    },
    end: async (signal) => {
      if (isRunning(child)) {
        const closed = once(child, "exit")
        child.kill(signal)
        await closed
      }
      return child.exitCode
    }
  }
  started.push(program)
  return program
}
