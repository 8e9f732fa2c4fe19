import * as Client from "@gc/discovery-epmd/unstable/Client"
import { start } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"

/** Starts Erlang's epmd on a port. */
export const startEpmd = Effect.fnUntraced(function* (port: number) {
  yield* start(["epmd", "-port", String(port), "-address", "127.0.0.1"])
  yield* until("epmd responds", () => Effect.isSuccess(Client.names("127.0.0.1", { port })))
})

/** Starts an Erlang runtime that uses the epmd on this port. */
export const erl = (port: number, args: ReadonlyArray<string>) =>
  Effect.map(
    start(["erl", "-noshell", "-start_epmd", "false", "-setcookie", "gc", ...args], {
      env: { HOME: process.env["HOME"], ERL_EPMD_PORT: String(port) },
      ownGroup: true
    }),
    ({ child }) => child
  )

/** Returns the value of an Erlang expression. */
export const evaluate = Effect.fnUntraced(function* (
  port: number,
  expression: string,
  args: ReadonlyArray<string> = []
) {
  const child = yield* erl(port, [...args, "-eval", `io:format("=~0p=~n", [begin ${expression} end]), halt()`])
  const { stderr, stdout } = yield* Effect.promise(() => child.ended)
  return /=(.*)=/.exec(stdout)?.[1] ?? stdout + stderr
})
