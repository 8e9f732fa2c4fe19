import * as Effect from "effect/Effect"
import { spawn } from "node:child_process"

/** The variables that epmd needs. It outlives this process, whose other variables may contain secrets. */
const variables = ["PATH", "SystemRoot", "ERL_EPMD_RELAXED_COMMAND_CHECK"]

/** Under Node's permission model, `spawn` throws instead of emitting an error. Erlang then counts as not installed. */
const falseIfThrown = Effect.catchDefect(() => Effect.succeed(false))

/** Returns whether Erlang's epmd can be run. It only queries the port. */
export const isErlangInstalled = (port: number): Effect.Effect<boolean> =>
  Effect.callback<boolean>((resume) => {
    const epmd = spawn("epmd", ["-port", String(port), "-names"], { cwd: "/", stdio: "ignore", timeout: 2_000 })
    epmd.on("error", () => resume(Effect.succeed(false)))
    epmd.on("exit", () => resume(Effect.succeed(true)))
  }).pipe(falseIfThrown)

/**
 * Starts Erlang's epmd like `erl` does. It outlives this process, and may take a moment to listen. Returns false if it
 * is not installed. `addresses` limit it to these and loopback.
 */
export const startErlangEpmd = (port: number, addresses?: ReadonlyArray<string>): Effect.Effect<boolean> =>
  Effect.callback<boolean>((resume) => {
    const env = Object.fromEntries(variables.map((name) => [name, process.env[name]]))
    env["ERL_EPMD_ADDRESS"] = addresses?.join()
    const epmd = spawn("epmd", ["-daemon", "-port", String(port)], { cwd: "/", env, stdio: "ignore" })
    epmd.on("error", () => resume(Effect.succeed(false)))
    epmd.on("exit", (code) => resume(Effect.succeed(code === 0)))
    epmd.unref()
  }).pipe(falseIfThrown, Effect.timeoutOrElse({ duration: "2 seconds", orElse: () => Effect.succeed(false) }))
